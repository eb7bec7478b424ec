package org.quorate.qdisk.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Other uses of a device, known by a signature in its first block. */
enum ForeignData {
    EXT("an ext file system", 1080, "53ef"),
    XFS("an XFS file system", 0, "58465342"),
    LUKS("a LUKS volume", 0, "4c554b53babe"),
    LVM("an LVM physical volume", 512, "4c4142454c4f4e45"),
    SWAP("swap space", 4086, "53574150535041434532"),
    SBD("the header of Pacemaker's sbd", 0, "5342445f5342445f"),
    BOOT_SECTOR("a partition table or boot sector", 510, "55aa"),
    CLUSTER_MANAGER("a Red Hat Cluster Manager 1.2.x header", 32, "39119fcd");

    private final String description;
    private final int offset;
    private final byte[] signature;

    ForeignData(String description, int offset, String signature) {
        this.description = description;
        this.offset = offset;
        this.signature = HexFormat.of().parseHex(signature);
    }

    static Optional<String> describe(ByteBuffer firstBlock) {
        return Arrays.stream(values())
                .filter(kind -> firstBlock.slice(kind.offset, kind.signature.length)
                        .equals(ByteBuffer.wrap(kind.signature)))
                .map(kind -> kind.description).findFirst();
    }
}
