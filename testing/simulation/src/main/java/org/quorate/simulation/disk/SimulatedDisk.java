package org.quorate.simulation.disk;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.qdisk.disk.DiskLayout;
import org.quorate.qdisk.disk.StoredArea;
import org.quorate.qdisk.disk.StoredBlock;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/**
 * A quorum disk with a path to each node. Each copy of a block is written, and each copy of all blocks read, at a
 * moment of its own, so the cycles of different nodes interleave.
 */
public final class SimulatedDisk {
    private static final long DISK_ID = 1;
    /** A stale read goes back by up to so many writes of a block; qdiskd tolerates fewer than master_wait. */
    private static final int STALE_WRITES = 2;
    /** A torn write stops within the data of the status part, or within a record area that it changes. */
    private static final int TORN_WITHIN_BYTES = 256;
    private static final int IN_AREA_PERMILLE = 500;
    private static final int AFFECTED_PERMILLE = 400;
    private static final Duration FAST = Duration.ofMillis(3);
    private static final Duration SLOW = Duration.ofMillis(1500);
    private static final Duration RETRY = Duration.ofMillis(200);

    private final World world;
    private final Chance chance;
    /** For each copy and node, the last contents of the block, newest first. */
    private final List<SortedMap<NodeId, List<Content>>> copies = new ArrayList<>();
    private final List<PathDefect> defects = new ArrayList<>();

    /** The ways in which a node's path to the disk can be broken. */
    public enum Defect {
        SLOW, TORN_READS, TORN_WRITES, STALE_READS, LOST_WRITES, FAILING_READS, FAILING_WRITES, HANGING_READS,
        HANGING_WRITES
    }

    private record PathDefect(NodeId node, Defect defect) {}

    /** The bytes of a block, and what the real decoder makes of them. */
    private record Content(ByteBuffer bytes, Optional<StatusBlock> block, Optional<RecordArea> area) {
        static Content of(NodeId node, ByteBuffer bytes) {
            return new Content(bytes, StoredBlock.newest(List.of(bytes), DISK_ID, node).map(StoredBlock::status),
                    StoredArea.decode(bytes, DISK_ID, node));
        }

        static Content of(StatusBlock block, RecordArea area) {
            return of(block.node(), StoredBlock.of(block).encode(DISK_ID, area));
        }
    }

    /** A freshly initialized disk. */
    public SimulatedDisk(World world) {
        this.world = world;
        chance = world.chance().branch();
        for (int copy = 0; copy < DiskLayout.COPIES; copy++) {
            copies.add(new TreeMap<>());
            for (var node : NodeSet.ALL.ids()) {
                var unused = Content.of(StatusBlock.unused(node), RecordArea.EMPTY);
                copies.getLast().put(node, new ArrayList<>(Collections.nCopies(1 + STALE_WRITES, unused)));
            }
        }
    }

    /** Breaks a node's path, and returns the action that repairs it. */
    public Runnable breakPath(NodeId node, Defect defect) {
        var broken = new PathDefect(node, defect);
        defects.add(broken);
        return () -> defects.remove(broken);
    }

    /** Carries out a cycle. A write that is under way still arrives after its process has ended. */
    public void cycle(SimulatedProcess process, Optional<StatusBlock> write, RecordArea area,
            Consumer<QdiskEvent> ended) {
        var cycle = new Cycle(process, write.isEmpty(), ended);
        write.ifPresentOrElse(block -> cycle.write(0, Content.of(block, area)), () -> cycle.read(0));
    }

    private Content torn(NodeId node, Content newer, Content older) {
        var bytes = ByteBuffer.wrap(older.bytes().array().clone());
        int end = DiskLayout.BLOCK_BYTES;
        boolean inArea = !newer.area().equals(older.area()) && chance.permille(IN_AREA_PERMILLE);
        while (inArea && end > StoredArea.OFFSET + 1 && newer.bytes().get(end - 1) == bytes.get(end - 1)) {
            end--;
        }
        int length = inArea ? chance.between(StoredArea.OFFSET, end) : chance.between(1, TORN_WITHIN_BYTES);
        return Content.of(node, bytes.put(0, newer.bytes(), 0, length));
    }

    private final class Cycle {
        private final SimulatedProcess process;
        private final NodeId node;
        private final boolean first;
        private final Consumer<QdiskEvent> ended;
        private final SortedMap<NodeId, StatusBlock> blocks = new TreeMap<>();
        private final SortedMap<NodeId, List<RecordArea>> areas = new TreeMap<>();

        Cycle(SimulatedProcess process, boolean first, Consumer<QdiskEvent> ended) {
            this.process = process;
            this.first = first;
            this.ended = ended;
            node = process.machine().id();
        }

        void write(int copy, Content content) {
            whenServed(Defect.HANGING_WRITES, () -> {
                boolean tears = sometimes(Defect.TORN_WRITES);
                if (!has(Defect.FAILING_WRITES) && !has(Defect.LOST_WRITES)) {
                    var history = copies.get(copy).get(node);
                    history.addFirst(tears ? torn(node, content, history.getFirst()) : content);
                    history.removeLast();
                    history.getFirst().block().ifPresent(block -> block.evictions().values().forEach(incarnation ->
                            world.happened(new WorldEvent.Evicted(node, incarnation, world.time().now()))));
                }
                if (tears || has(Defect.FAILING_WRITES)) {
                    then(() -> ended.accept(new QdiskEvent.DiskFailed("write error")));
                } else {
                    then(copy + 1 < DiskLayout.COPIES ? () -> write(copy + 1, content) : () -> read(0));
                }
            });
        }

        void read(int copy) {
            whenServed(Defect.HANGING_READS, () -> {
                if (!has(Defect.FAILING_READS)) {
                    copies.get(copy).forEach((owner, history) -> collect(owner, asRead(owner, history)));
                }
                then(copy + 1 < DiskLayout.COPIES ? () -> read(copy + 1) : () -> ended.accept(blocks.isEmpty()
                        ? new QdiskEvent.DiskFailed("read error") : new QdiskEvent.DiskRead(blocks, areas)));
            });
        }

        private void collect(NodeId owner, Content content) {
            content.block().ifPresent(block ->
                    blocks.merge(owner, block, (one, other) -> one.counter() < other.counter() ? other : one));
            content.area().ifPresent(area -> areas.computeIfAbsent(owner, _ -> new ArrayList<>()).add(area));
        }

        private Content asRead(NodeId owner, List<Content> history) {
            // The storage must show a restarted qdiskd the text that its node has written and read back.
            if (first && owner.equals(node) && !history.getFirst().area().equals(history.getLast().area())) {
                return history.getFirst();
            }
            if (sometimes(Defect.TORN_READS)) {
                return torn(owner, history.get(0), history.get(1));
            }
            return history.get(sometimes(Defect.STALE_READS) ? chance.between(1, STALE_WRITES) : 0);
        }

        private void whenServed(Defect hanging, Runnable access) {
            world.time().after(has(hanging) ? RETRY : latency(), () -> {
                if (has(hanging)) {
                    whenServed(hanging, access);
                } else {
                    access.run();
                }
            });
        }

        private void then(Runnable step) {
            process.at(world.time().now().plus(latency().dividedBy(2)), step);
        }

        private Duration latency() {
            return chance.between(Duration.ZERO, has(Defect.SLOW) ? SLOW : FAST);
        }

        private boolean has(Defect defect) {
            return !defects.isEmpty() && defects.contains(new PathDefect(node, defect));
        }

        private boolean sometimes(Defect defect) {
            return has(defect) && chance.permille(AFFECTED_PERMILLE);
        }
    }
}
