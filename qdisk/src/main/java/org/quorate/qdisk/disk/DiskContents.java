package org.quorate.qdisk.disk;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.RecordArea;

/**
 * The result of reading both copies of a device.
 *
 * @param header       empty if the device is no quorum disk
 * @param staleHeaders the copies whose header was read and is damaged or different
 * @param blocks       the newest valid copy of each status block
 * @param areas        the valid copies of each record area
 * @param foreignData  what the device holds instead of a quorum disk, if that is recognized
 */
public record DiskContents(Optional<DiskHeader> header, List<Integer> staleHeaders,
        SortedMap<NodeId, StoredBlock> blocks, SortedMap<NodeId, List<RecordArea>> areas,
        Optional<String> foreignData) {
    /** Decodes the copies that could be read, given by their numbers. */
    static DiskContents decode(SortedMap<Integer, ByteBuffer> copies) {
        var found = copies.values().stream().flatMap(copy -> headerOf(copy).stream()).findFirst();
        var first = copies.get(0);
        if (first != null && headerOf(first).isEmpty()) {
            // The second copy can survive mkfs. Repairing from it would then destroy somebody's data.
            var foreign = ForeignData.describe(first);
            if (foreign.isPresent() || blocks(List.of(first), found).size() <= QuorumDiskConfig.MAX_NODES / 2) {
                return new DiskContents(Optional.empty(), List.of(), new TreeMap<>(), new TreeMap<>(), foreign);
            }
        }
        var stale = copies.keySet().stream().filter(copy -> !headerOf(copies.get(copy)).equals(found)).toList();
        return new DiskContents(found, stale, blocks(copies.values(), found), areas(copies.values(), found),
                Optional.empty());
    }

    private static Optional<DiskHeader> headerOf(ByteBuffer copy) {
        return DiskHeader.decode(DiskLayout.block(copy, 0));
    }

    private static SortedMap<NodeId, StoredBlock> blocks(Collection<ByteBuffer> copies, Optional<DiskHeader> header) {
        var blocks = new TreeMap<NodeId, StoredBlock>();
        if (header.isPresent() && header.get().version() == DiskHeader.VERSION) {
            for (var node : NodeSet.ALL.ids()) {
                var candidates = copies.stream().map(copy -> DiskLayout.block(copy, node.number())).toList();
                StoredBlock.newest(candidates, header.get().id(), node).ifPresent(block -> blocks.put(node, block));
            }
        }
        return blocks;
    }

    private static SortedMap<NodeId, List<RecordArea>> areas(Collection<ByteBuffer> copies,
            Optional<DiskHeader> header) {
        var areas = new TreeMap<NodeId, List<RecordArea>>();
        if (header.isPresent() && header.get().version() == DiskHeader.VERSION) {
            for (var node : NodeSet.ALL.ids()) {
                areas.put(node, copies.stream().map(copy -> DiskLayout.block(copy, node.number()))
                        .flatMap(block -> StoredArea.decode(block, header.get().id(), node).stream()).toList());
            }
        }
        return areas;
    }
}
