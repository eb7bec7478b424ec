package org.quorate.dlm.sysfs;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.system.DirectFile;

/** Reads a GFS2 past the page cache and without a lock. The offsets are those of {@code linux/gfs2_ondisk.h}. */
final class Gfs2Disk {
    private static final int SUPERBLOCK = 65536;
    private static final int MAGIC = 0x01161970;
    private static final int SB_BSIZE = 36;
    private static final int SB_MASTER_DIR_ADDR = 56;
    private static final int DI_SIZE = 56;
    private static final int DI_FLAGS = 128;
    private static final int DI_ENTRIES = 148;
    private static final int DINODE_BYTES = 232;
    private static final int DIF_EXHASH = 2;
    private static final int LEAF_BYTES = 104;
    private static final int DE_ADDR = 8;
    private static final int DE_REC_LEN = 20;
    private static final int DE_NAME_LEN = 22;
    private static final int DIRENT_BYTES = 40;
    /** Direct reads are aligned to pages, and this is a multiple of each size of those. */
    private static final int CHUNK = 65536;
    /** The entries "." and "..". */
    private static final int DOTS = 2;

    private final DirectFile device;
    private final Arena arena;
    private final ByteBuffer superblock;

    private Gfs2Disk(DirectFile device, Arena arena) throws IOException {
        this.device = device;
        this.arena = arena;
        superblock = read(SUPERBLOCK, SB_MASTER_DIR_ADDR + Long.BYTES);
    }

    /** The number of journals on a device. It blocks for as long as the device hangs. */
    static int journals(Path path) throws IOException {
        try (var device = DirectFile.open(path, false); var arena = Arena.ofConfined()) {
            var disk = new Gfs2Disk(device, arena);
            return disk.block(disk.journalIndex()).getInt(DI_ENTRIES) - DOTS;
        } catch (IndexOutOfBoundsException | IllegalArgumentException damaged) {
            throw new IOException(path + " has a damaged GFS2", damaged);
        }
    }

    /** With blocks of 512 bytes, the entries of the master directory are in leaves. */
    private long journalIndex() throws IOException {
        var master = block(superblock.getLong(SB_MASTER_DIR_ADDR));
        var found = Optional.<Long>empty();
        if ((master.getInt(DI_FLAGS) & DIF_EXHASH) == 0) {
            found = journalIndexIn(master, DINODE_BYTES);
        } else {
            for (int at = 0; found.isEmpty() && at < master.getLong(DI_SIZE); at += Long.BYTES) {
                found = journalIndexIn(block(master.getLong(DINODE_BYTES + at)), LEAF_BYTES);
            }
        }
        return found.orElseThrow(() -> new IOException("the GFS2 has no index of journals"));
    }

    private static Optional<Long> journalIndexIn(ByteBuffer entries, int first) {
        for (int at = first; at < entries.limit(); at += Math.max(DIRENT_BYTES, entries.getChar(at + DE_REC_LEN))) {
            var name = US_ASCII.decode(entries.slice(at + DIRENT_BYTES, entries.getChar(at + DE_NAME_LEN)));
            if (name.toString().equals("jindex") && entries.getLong(at + DE_ADDR) != 0) {
                return Optional.of(entries.getLong(at + DE_ADDR));
            }
        }
        return Optional.empty();
    }

    private ByteBuffer block(long number) throws IOException {
        int size = superblock.getInt(SB_BSIZE);
        return read(number * size, size);
    }

    private ByteBuffer read(long position, int length) throws IOException {
        int within = (int) (position % CHUNK);
        var chunk = arena.allocate(CHUNK, CHUNK).asByteBuffer();
        if (device.read(chunk, position - within) < within + length || chunk.getInt(within) != MAGIC) {
            throw new IOException("no block of GFS2 is at byte " + position);
        }
        return chunk.slice(within, length);
    }
}
