package org.quorate.qdisk.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.system.DirectFile;
import org.quorate.system.SystemCalls;

/** A block device or file, read and written past the page cache. For one thread; any call may hang. */
public final class BlockDevice implements Closeable {
    private static final int TYPE_MASK = 0170000;
    private static final int TYPE_BLOCK = 0060000;
    /** EPERM and EACCES. */
    private static final Set<Integer> DENIED = Set.of(1, 13);
    /** ENOENT, ENXIO, ENODEV and ENOMEDIUM: a device that has just gone, or a drive without a medium. */
    private static final Set<Integer> ABSENT = Set.of(2, 6, 19, 123);

    private final Path path;
    private final DirectFile file;
    /** Room for both copies, aligned as direct I/O requires. */
    private final ByteBuffer buffer = ByteBuffer
            .allocateDirect(DiskLayout.COPIES * DiskLayout.COPY_BYTES + DiskLayout.BLOCK_BYTES)
            .alignedSlice(DiskLayout.BLOCK_BYTES);

    /** A path that is absent, too small or closed to this user, as is normal for some of a machine's devices. */
    static final class Unsuitable extends IOException {
        private static final long serialVersionUID = 1;

        Unsuitable(String message) {
            super(message);
        }
    }

    private BlockDevice(Path path, DirectFile file) {
        this.path = path;
        this.file = file;
    }

    /**
     * Opens a device.
     *
     * @throws IOException with one line for the administrator, if it cannot hold a quorum disk
     */
    public static BlockDevice open(Path path, boolean writable) throws IOException {
        if (Files.notExists(path)) {
            throw new Unsuitable(path + " does not exist; check the path, and that this node sees the shared storage");
        }
        var file = openFile(path, writable);
        try {
            long size = file.size();
            if (size < DiskLayout.MIN_BYTES) {
                throw new Unsuitable(path + " is too small: it has " + size + " bytes; use a device of at least 1 MiB");
            }
            return new BlockDevice(path, file);
        } catch (IOException unusable) {
            file.close();
            throw unusable;
        }
    }

    private static DirectFile openFile(Path path, boolean writable) throws IOException {
        String denied = path + ": permission denied; run as root";
        try {
            if (!Files.isRegularFile(path) && !isBlockDevice(path)) {
                throw new Unsuitable(path + " is not a block device or a file; name a disk that all nodes share");
            }
            return DirectFile.open(path, writable);
        } catch (AccessDeniedException _) {
            throw new Unsuitable(denied);
        } catch (SystemCalls.Failure refused) {
            if (DENIED.contains(refused.errno())) {
                throw new Unsuitable(denied);
            }
            String why = "cannot open " + path + " for direct I/O (" + refused.getMessage()
                    + "); use a writable block device";
            throw ABSENT.contains(refused.errno()) ? new Unsuitable(why) : new IOException(why, refused);
        }
    }

    static boolean isBlockDevice(Path path) throws IOException {
        return ((int) Files.getAttribute(path, "unix:mode") & TYPE_MASK) == TYPE_BLOCK;
    }

    /** Reads both copies; fails only if neither can be read. */
    public DiskContents read() throws IOException {
        var copies = new TreeMap<Integer, ByteBuffer>();
        var problem = "the device has shrunk";
        for (int copy = 0; copy < DiskLayout.COPIES; copy++) {
            var bytes = buffer.slice(copy * DiskLayout.COPY_BYTES, DiskLayout.COPY_BYTES);
            try {
                if (file.read(bytes, DiskLayout.offset(copy, 0)) == DiskLayout.COPY_BYTES) {
                    copies.put(copy, bytes);
                }
            } catch (IOException failed) {
                problem = failed.getMessage();
            }
        }
        if (copies.isEmpty()) {
            throw new IOException("cannot read " + path + ": " + problem + "; check the storage");
        }
        return DiskContents.decode(copies);
    }

    /** Whether the first block can be read and is this header. */
    boolean startsWith(DiskHeader header) {
        var block = DiskLayout.block(buffer, 0);
        try {
            return file.read(block, 0) == DiskLayout.BLOCK_BYTES
                    && DiskHeader.decode(block).equals(Optional.of(header));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Makes the device an empty quorum disk. The header comes last, so an interrupted run leaves no valid disk. */
    public void format(DiskHeader header, Consumer<NodeId> progress) throws IOException {
        writeBoth(0, ByteBuffer.allocate(DiskLayout.BLOCK_BYTES));
        for (var node : NodeSet.ALL.ids()) {
            progress.accept(node);
            writeBoth(node.number(), StoredBlock.of(StatusBlock.unused(node)).encode(header.id(), RecordArea.EMPTY));
        }
        writeBoth(0, header.encode());
    }

    /** Writes one copy after the other. Both must succeed, since a reader may be able to read only one. */
    void writeBoth(int block, ByteBuffer bytes) throws IOException {
        for (int copy = 0; copy < DiskLayout.COPIES; copy++) {
            write(copy, block, bytes);
        }
    }

    void write(int copy, int block, ByteBuffer bytes) throws IOException {
        var aligned = DiskLayout.block(buffer, 0).put(bytes.duplicate()).flip();
        try {
            if (file.write(aligned, DiskLayout.offset(copy, block)) != aligned.remaining()) {
                throw new IOException("only a part of the block was written");
            }
        } catch (IOException failed) {
            throw new IOException("cannot write " + path + ": " + failed.getMessage() + "; check the storage", failed);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
