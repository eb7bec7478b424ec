package org.quorate.qdisk.disk;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.quorate.config.QuorumDiskConfig;

/** The positions and checksums of the blocks of a quorum disk; docs/dev/quorum-disk.md describes the format. */
public final class DiskLayout {
    /** The size of the header and of each status block. */
    public static final int BLOCK_BYTES = 4096;
    /** How often everything is stored. */
    public static final int COPIES = 2;
    /** One copy: the header, then the status block of each node. */
    static final int COPY_BYTES = (1 + QuorumDiskConfig.MAX_NODES) * BLOCK_BYTES;
    /** The copies lie apart so that local damage does not reach both. */
    static final int COPY_DISTANCE = 512 * 1024;
    /** The smallest usable device. */
    public static final int MIN_BYTES = COPIES * COPY_DISTANCE;
    /** The status and the checksum share the first 512-byte sector, which a disk writes whole. */
    private static final int CHECKSUM_OFFSET = 508;

    private DiskLayout() {}

    /** The position on the device of block 0 (the header) or of a node's block. */
    static long offset(int copy, int block) {
        return (long) copy * COPY_DISTANCE + (long) block * BLOCK_BYTES;
    }

    static ByteBuffer block(ByteBuffer copy, int block) {
        return copy.slice(block * BLOCK_BYTES, BLOCK_BYTES);
    }

    static ByteBuffer seal(ByteBuffer block) {
        return block.putInt(CHECKSUM_OFFSET, checksum(block)).clear();
    }

    static boolean isIntact(ByteBuffer block) {
        return block.getInt(CHECKSUM_OFFSET) == checksum(block);
    }

    private static int checksum(ByteBuffer block) {
        var crc = new CRC32C();
        int rest = CHECKSUM_OFFSET + Integer.BYTES;
        crc.update(block.slice(0, CHECKSUM_OFFSET));
        crc.update(block.slice(rest, BLOCK_BYTES - rest));
        return (int) crc.getValue();
    }
}
