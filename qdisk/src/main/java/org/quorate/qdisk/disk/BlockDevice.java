package org.quorate.qdisk.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.api.cman.NodeId;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.StatusBlock;

/** A block device or file, read and written past the page cache. For one thread; any call may hang. */
public final class BlockDevice implements Closeable {
    private static final int TYPE_MASK = 0170000;
    private static final int TYPE_BLOCK = 0060000;

    private final Path path;
    private final FileChannel channel;
    /** Room for both copies, aligned as direct I/O requires. */
    private final ByteBuffer buffer = ByteBuffer
            .allocateDirect(DiskLayout.COPIES * DiskLayout.COPY_BYTES + DiskLayout.BLOCK_BYTES)
            .alignedSlice(DiskLayout.BLOCK_BYTES);

    private BlockDevice(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Opens a device.
     *
     * @throws IOException with one line for the administrator, if it cannot hold a quorum disk
     */
    public static BlockDevice open(Path path, boolean writable) throws IOException {
        if (Files.notExists(path)) {
            throw new IOException(path + " does not exist; check the path, and that this node sees the shared storage");
        }
        var channel = channel(path, writable);
        long size = channel.size();
        if (size < DiskLayout.MIN_BYTES) {
            channel.close();
            throw new IOException(path + " is too small: it has " + size + " bytes; use a device of at least 1 MiB");
        }
        return new BlockDevice(path, channel);
    }

    private static FileChannel channel(Path path, boolean writable) throws IOException {
        try {
            if (!Files.isRegularFile(path) && !isBlockDevice(path)) {
                throw new IOException(path + " is not a block device or a file; name a disk that all nodes share");
            }
            return writable
                    ? FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE,
                            StandardOpenOption.DSYNC, direct())
                    : FileChannel.open(path, StandardOpenOption.READ, direct());
        } catch (AccessDeniedException denied) {
            throw new IOException(path + ": permission denied; run as root", denied);
        } catch (FileSystemException | UnsupportedOperationException refused) {
            throw new IOException("cannot open " + path + " for direct I/O (" + refused.getMessage()
                    + "); use a writable block device", refused);
        }
    }

    /** O_DIRECT. By reflection, because the compiler's warning about this module cannot be suppressed. */
    private static OpenOption direct() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
        } catch (ReflectiveOperationException missing) {
            throw new UnsupportedOperationException("this Java lacks the module jdk.unsupported", missing);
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
                if (channel.read(bytes, DiskLayout.offset(copy, 0)) == DiskLayout.COPY_BYTES) {
                    copies.put(copy, bytes.clear());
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
            return channel.read(block, 0) == DiskLayout.BLOCK_BYTES
                    && DiskHeader.decode(block.clear()).equals(Optional.of(header));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Makes the device an empty quorum disk. The header comes last, so an interrupted run leaves no valid disk. */
    public void format(DiskHeader header, Consumer<NodeId> progress) throws IOException {
        writeBoth(0, ByteBuffer.allocate(DiskLayout.BLOCK_BYTES));
        for (var node : NodeSet.ALL.ids()) {
            progress.accept(node);
            writeBoth(node.number(), StoredBlock.of(StatusBlock.unused(node)).encode(header.id()));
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
            while (aligned.hasRemaining()) {
                channel.write(aligned, DiskLayout.offset(copy, block) + aligned.position());
            }
        } catch (IOException failed) {
            throw new IOException("cannot write " + path + ": " + failed.getMessage() + "; check the storage", failed);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
