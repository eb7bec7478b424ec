package org.quorate.qdisk.disk;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.Precedence;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;

/**
 * A status block as it is stored, with figures that are only displayed.
 *
 * @param status       the block
 * @param written      wall-clock time of the write
 * @param lastCycle    duration of the writer's previous cycle
 * @param averageCycle average duration of its cycles
 */
public record StoredBlock(StatusBlock status, Instant written, Duration lastCycle, Duration averageCycle) {
    /** "QUORATES" in ASCII. */
    private static final long SIGNATURE = 0x51554F5241544553L;
    private static final int PRECEDENCE_OFFSET = 232;
    private static final List<NodeId> NODES = NodeSet.ALL.ids();

    /** A block without figures. */
    public static StoredBlock of(StatusBlock status) {
        return new StoredBlock(status, Instant.EPOCH, Duration.ZERO, Duration.ZERO);
    }

    /** The newest of a block's copies that is intact and belongs to this disk and node. */
    public static Optional<StoredBlock> newest(List<ByteBuffer> copies, long diskId, NodeId node) {
        return copies.stream().flatMap(copy -> decode(copy, diskId, node).stream())
                .max(Comparator.comparingLong(stored -> stored.status.counter()));
    }

    static Optional<StoredBlock> decode(ByteBuffer block, long diskId, NodeId node) {
        var in = block.slice();
        if (in.getLong() != SIGNATURE || in.getLong() != diskId || in.getInt() != node.number()
                || !DiskLayout.isIntact(block)) {
            return Optional.empty();
        }
        int state = in.getInt();
        if (state < 0 || state >= DiskState.values().length) {
            return Optional.empty();
        }
        var status = new StatusBlock(node, in.getLong(), in.getLong(), Duration.ofSeconds(in.getInt()),
                DiskState.values()[state], in.getInt() != 0, in.getInt(), in.getInt(),
                new NetworkView(in.getLong(), new NodeSet(in.getInt()), new NodeSet(in.getInt()), in.getInt()),
                new NodeSet(in.getInt()), evictions(in), precedence(block.slice().position(PRECEDENCE_OFFSET)));
        return Optional.of(new StoredBlock(status, DiskHeader.time(in), Duration.ofNanos(in.getLong()),
                Duration.ofNanos(in.getLong())));
    }

    private static SortedMap<NodeId, Long> evictions(ByteBuffer in) {
        var evictions = new TreeMap<NodeId, Long>();
        for (var node : NODES) {
            long incarnation = in.getLong();
            if (incarnation != 0) {
                evictions.put(node, incarnation);
            }
        }
        return evictions;
    }

    private static Optional<Precedence> precedence(ByteBuffer in) {
        return in.getInt() == 0 ? Optional.empty()
                : Optional.of(new Precedence(in.getInt(), in.getInt(), in.getInt() != 0));
    }

    /** The bytes of the block with its record area, on the disk with this id. */
    public ByteBuffer encode(long diskId, RecordArea area) {
        var network = status.network();
        var out = ByteBuffer.allocate(DiskLayout.BLOCK_BYTES).putLong(SIGNATURE).putLong(diskId)
                .putInt(status.node().number()).putInt(status.state().ordinal())
                .putLong(status.incarnation()).putLong(status.counter()).putInt((int) status.timeout().toSeconds())
                .putInt(status.claims() ? 1 : 0).putInt(status.score()).putInt(status.maxScore())
                .putLong(network.incarnation()).putInt(network.partition().bits()).putInt(network.quorate().bits())
                .putInt(network.quorum()).putInt(status.granted().bits());
        NODES.forEach(node -> out.putLong(status.evictions().getOrDefault(node, 0L)));
        out.putLong(written.getEpochSecond()).putLong(lastCycle.toNanos()).putLong(averageCycle.toNanos());
        status.precedence().ifPresent(one -> out.position(PRECEDENCE_OFFSET).putInt(1).putInt(one.services())
                .putInt(one.failedTurn()).putInt(one.watchdog() ? 1 : 0));
        StoredArea.encode(area, out, diskId, status.node());
        return DiskLayout.seal(out);
    }
}
