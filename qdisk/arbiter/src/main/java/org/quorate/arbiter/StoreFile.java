package org.quorate.arbiter;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.Refusal;

/**
 * The file of one cluster; docs/dev/arbiter.md describes the format. The key is in the same file as the blocks, so that
 * the two are kept or lost together.
 */
final class StoreFile implements Closeable {
    private static final int COPIES = 2;
    /** "QUORATEA" in ASCII. */
    private static final long SIGNATURE = 0x51554F5241544541L;
    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES + ArbiterKey.SECRET_BYTES;
    /** In a sector of its own, so that writing it cannot tear the header. */
    private static final int OUTDATED_OFFSET = 512;
    private static final int PAGE_BYTES = 4096;
    private static final int SLOT_HEAD_BYTES = Integer.BYTES + Long.BYTES + Character.BYTES;
    /** Whole pages: a power cut can tear all of a page that is being written. */
    private static final int SLOT_BYTES = 2 * PAGE_BYTES;

    private final Path path;
    private final String cluster;
    private final long inode;
    private final FileChannel channel;

    /** A node's block, and how often it has been written. */
    record Slot(long writes, ByteBuffer block) {
        static final Slot UNUSED = new Slot(0, ByteBuffer.allocate(0));
    }

    /** Opens the file of a cluster for reading, and with {@code writable} for writing too. */
    StoreFile(Path path, String cluster, boolean writable) throws IOException {
        this(path, cluster, writable ? Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE)
                : Set.of(StandardOpenOption.READ));
    }

    private StoreFile(Path path, String cluster, Set<? extends OpenOption> options) throws IOException {
        this.path = path;
        this.cluster = cluster;
        // In this order: if the file is replaced in between, it counts as gone.
        inode = inodeOf(path);
        channel = FileChannel.open(path, options);
    }

    /** Writes a new file in full, so that a disk that fills up later does not stop the cluster's writes. */
    static void create(Path path, ArbiterKey key) throws IOException {
        Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var file = new StoreFile(path, key.cluster(), true)) {
            var bytes = ByteBuffer.allocate(offset(COPIES, 1));
            bytes.putLong(SIGNATURE).putInt(FORMAT).putLong(file.inode).put(key.secret());
            bytes.putInt(checksum(bytes.slice(0, HEADER_BYTES)));
            for (int copy = 0; copy < COPIES; copy++) {
                for (int node = 1; node <= Messages.NODES; node++) {
                    bytes.position(offset(copy, node)).put(encode(node, Slot.UNUSED));
                }
            }
            file.writeDurably(bytes.clear(), 0);
        }
    }

    /**
     * The cluster's key.
     *
     * @throws Refusal if the file must not be served
     */
    ArbiterKey key() throws IOException {
        var header = read(0, OUTDATED_OFFSET + 1);
        if (header.getLong() != SIGNATURE) {
            throw unusable(Refusal.Reason.STORE_FAILED, "is damaged");
        }
        int format = header.getInt();
        if (format > FORMAT) {
            throw new Refusal(Refusal.Reason.STORE_FAILED, path + " has format " + format
                    + " of a newer release; upgrade quorate-arbiter");
        }
        if (header.getInt(HEADER_BYTES) != checksum(header.slice(0, HEADER_BYTES))) {
            throw unusable(Refusal.Reason.STORE_FAILED, "is damaged");
        }
        if (header.getLong() != inode) {
            throw unusable(Refusal.Reason.STORE_OUTDATED, "is a copy, or restored from a backup");
        }
        if (header.get(OUTDATED_OFFSET) != 0) {
            throw outdated();
        }
        var secret = new byte[ArbiterKey.SECRET_BYTES];
        header.get(secret);
        return new ArbiterKey(cluster, secret);
    }

    /** The newest intact copy of a node's slot. */
    Slot newest(int node) throws IOException {
        var first = readSlot(0, node);
        var second = readSlot(1, node);
        if (first.isEmpty() && second.isEmpty()) {
            throw unusable(Refusal.Reason.STORE_FAILED, "has lost the block of node " + node);
        }
        return second.isEmpty() || first.isPresent() && first.get().writes >= second.get().writes ? first.get()
                : second.get();
    }

    /** Completes what a crash has interrupted, so that no reader sees a block that a power cut could still undo. */
    Slot repair(int node) throws IOException {
        var newest = newest(node);
        for (int copy = 0; copy < COPIES; copy++) {
            var found = readSlot(copy, node);
            if (found.isEmpty() || found.get().writes != newest.writes) {
                writeDurably(encode(node, newest), offset(copy, node));
            }
        }
        return newest;
    }

    /** Writes one copy after the other, so that one of them is always whole. */
    void write(int node, Slot slot) throws IOException {
        var bytes = encode(node, slot);
        for (int copy = 0; copy < COPIES; copy++) {
            writeDurably(bytes.duplicate(), offset(copy, node));
        }
    }

    /** Marks the file for good: a node that has restarted could not tell what it lacks. */
    Refusal markOutdated() throws IOException {
        writeDurably(ByteBuffer.wrap(new byte[] {1}), OUTDATED_OFFSET);
        return outdated();
    }

    /** Makes this process the only one that serves the file, and flushes what the last one may have left in memory. */
    void claim() throws IOException {
        boolean claimed;
        try {
            claimed = channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            claimed = false;
        }
        if (!claimed) {
            throw new Refusal(Refusal.Reason.STORE_FAILED, "another quorate-arbiter serves " + path + "; stop one");
        }
        channel.force(false);
    }

    /** Whether the file is still open, and has been neither removed nor replaced. */
    boolean isInPlace() throws IOException {
        try {
            return channel.isOpen() && inodeOf(path) == inode;
        } catch (NoSuchFileException removed) {
            return false;
        }
    }

    private Optional<Slot> readSlot(int copy, int node) throws IOException {
        var head = read(offset(copy, node), SLOT_HEAD_BYTES);
        long writes = head.getLong(Integer.BYTES);
        int length = Math.min(head.getChar(Integer.BYTES + Long.BYTES), Messages.BLOCK_BYTES);
        var slot = new Slot(writes, read(offset(copy, node) + SLOT_HEAD_BYTES, length));
        return encode(node, slot).slice(0, SLOT_HEAD_BYTES).equals(head) ? Optional.of(slot) : Optional.empty();
    }

    private static ByteBuffer encode(int node, Slot slot) {
        int length = slot.block.remaining();
        var out = ByteBuffer.allocate(SLOT_HEAD_BYTES + length).putInt(node).putLong(slot.writes)
                .putChar((char) length).put(slot.block.duplicate()).flip();
        // The checksum covers the node id, and then takes its place.
        return out.putInt(0, checksum(out.duplicate()));
    }

    /** Whatever lies beyond the end of the file reads as zeros, which no checksum accepts. */
    private ByteBuffer read(int offset, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length);
        int count = 0;
        while (bytes.hasRemaining() && count >= 0) {
            count = channel.read(bytes, offset + (long) bytes.position());
        }
        return bytes.clear();
    }

    private void writeDurably(ByteBuffer bytes, int offset) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + (long) bytes.position());
        }
        channel.force(false);
    }

    private Refusal outdated() {
        return unusable(Refusal.Reason.STORE_OUTDATED, "lacks a completed write: it is a snapshot or a clone");
    }

    private Refusal unusable(Refusal.Reason reason, String what) {
        return new Refusal(reason, path + " " + what + "; remove cluster " + cluster
                + " and add it again, see quorate-arbiter(8)");
    }

    private static int offset(int copy, int node) {
        return PAGE_BYTES + (copy * Messages.NODES + node - 1) * SLOT_BYTES;
    }

    private static int checksum(ByteBuffer bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static long inodeOf(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
