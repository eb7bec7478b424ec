package org.quorate.qdisk.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The first block of a quorum disk.
 *
 * @param version     of the format: {@link #VERSION}, or {@link #RHCS} for a disk that Red Hat's mkqdisk wrote
 * @param id          random number that tells this disk from any other, and from itself before it was initialized again
 * @param created     when mkqdisk ran
 * @param sectorBytes the device's sector size at that time
 * @param label       by which cluster.conf names the disk
 * @param host        where mkqdisk ran
 * @param cluster     name of the cluster that owns the disk; empty until that is known
 */
public record DiskHeader(int version, long id, Instant created, int sectorBytes, String label, String host,
        String cluster) {
    /** The format that this release reads and writes. */
    public static final int VERSION = 1;
    /** Stands for the format of Red Hat Cluster Suite, of which only the header is read. */
    public static final int RHCS = 0;
    /** The number that {@code mkqdisk -L} shows; the same in both formats. */
    public static final int MAGIC = 0xEB7A62C2;
    /** The longest label, in bytes of UTF-8. */
    public static final int MAX_TEXT_BYTES = 127;
    /** "QUORATEH" in ASCII. */
    private static final long SIGNATURE = 0x51554F5241544548L;
    private static final int TEXT_BYTES = MAX_TEXT_BYTES + 1;
    private static final int RHCS_RECORD_MAGIC = 0x1EBBDE00;
    private static final int RHCS_DATA_OFFSET = 32;
    private static final int RHCS_LABEL_BYTES = 120;

    static Optional<DiskHeader> decode(ByteBuffer block) {
        var in = block.slice();
        if (in.getInt(0) == RHCS_RECORD_MAGIC && in.getInt(RHCS_DATA_OFFSET) == MAGIC) {
            var created = time(in.position(RHCS_DATA_OFFSET + 2 * Integer.BYTES));
            var host = text(in, TEXT_BYTES);
            var label = text(in, RHCS_LABEL_BYTES);
            return Optional.of(new DiskHeader(RHCS, 0, created, in.getInt(), label, host, ""));
        }
        if (in.getLong() != SIGNATURE || in.getInt() != MAGIC || !DiskLayout.isIntact(block)) {
            return Optional.empty();
        }
        return Optional.of(new DiskHeader(in.getInt(), in.getLong(), time(in), in.getInt(), text(in, TEXT_BYTES),
                text(in, TEXT_BYTES), text(in, TEXT_BYTES)));
    }

    ByteBuffer encode() {
        var out = ByteBuffer.allocate(DiskLayout.BLOCK_BYTES).putLong(SIGNATURE).putInt(MAGIC).putInt(version)
                .putLong(id).putLong(created.getEpochSecond()).putInt(sectorBytes);
        for (var text : List.of(label, host, cluster)) {
            out.put(Arrays.copyOf(text.getBytes(UTF_8), MAX_TEXT_BYTES)).put((byte) 0);
        }
        return DiskLayout.seal(out);
    }

    DiskHeader ownedBy(String owner) {
        return new DiskHeader(version, id, created, sectorBytes, label, host, owner);
    }

    /** Whether the disk belongs to a cluster other than this one. */
    public boolean isForeignTo(String clusterName) {
        return !cluster.isEmpty() && !cluster.equals(clusterName);
    }

    static Instant time(ByteBuffer in) {
        return Instant.ofEpochMilli(TimeUnit.SECONDS.toMillis(in.getLong()));
    }

    private static String text(ByteBuffer in, int fieldBytes) {
        var bytes = new byte[fieldBytes];
        in.get(bytes);
        int length = 0;
        while (length < fieldBytes && bytes[length] != 0) {
            length++;
        }
        return new String(bytes, 0, length, UTF_8);
    }
}
