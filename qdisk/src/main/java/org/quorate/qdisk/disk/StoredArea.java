package org.quorate.qdisk.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.PackedText;
import org.quorate.qdisk.core.RecordArea;

/** The bytes of a {@link RecordArea}. It has a checksum of its own, so it outlasts a torn write of the status part. */
public final class StoredArea {
    /** Its position in a status block. */
    public static final int OFFSET = 512;
    private static final int BYTES = DiskLayout.BLOCK_BYTES - OFFSET;
    private static final int FORMAT = 1;
    /** Release 0.2.0 left zeros here. */
    private static final int NO_FORMAT = 0;

    private StoredArea() {}

    /** The area in one copy of a block, if it is intact and belongs to this disk and node. */
    public static Optional<RecordArea> decode(ByteBuffer block, long diskId, NodeId node) {
        var in = block.slice(OFFSET, BYTES);
        int checksum = in.getInt();
        int format = in.getInt();
        if (format == NO_FORMAT) {
            // Such a qdiskd may have overwritten a text, after a downgrade.
            return StoredBlock.decode(block, diskId, node).map(StoredBlock::status)
                    .map(status -> status.counter() == 0 ? RecordArea.EMPTY : RecordArea.lost(status.incarnation()));
        }
        long loss = in.getLong();
        long sequence = in.getLong();
        int losses = in.getChar();
        int length = in.getChar();
        if (format != FORMAT || losses > QuorumDiskConfig.MAX_NODES || length > PackedText.MAX_BYTES) {
            return Optional.empty();
        }
        List<Long> supersedes = new ArrayList<>();
        while (supersedes.size() < losses) {
            supersedes.add(in.getLong());
        }
        var area = new RecordArea(loss, sequence, supersedes, PackedText.read(in, length));
        return checksum == checksum(in, diskId, node) ? Optional.of(area) : Optional.empty();
    }

    static void encode(RecordArea area, ByteBuffer block, long diskId, NodeId node) {
        var text = area.text().bytes();
        var out = block.slice(OFFSET, BYTES).position(Integer.BYTES).putInt(FORMAT).putLong(area.loss())
                .putLong(area.sequence()).putChar((char) area.supersedes().size()).putChar((char) text.remaining());
        area.supersedes().forEach(out::putLong);
        out.put(text).putInt(0, checksum(out, diskId, node));
    }

    /** Covers the area's place, and its bytes from behind the checksum up to the buffer's position. */
    private static int checksum(ByteBuffer area, long diskId, NodeId node) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(diskId).putInt(node.number()).flip());
        crc.update(area.slice(Integer.BYTES, area.position() - Integer.BYTES));
        return (int) crc.getValue();
    }
}
