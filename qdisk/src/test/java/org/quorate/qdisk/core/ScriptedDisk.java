package org.quorate.qdisk.core;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/** A disk as a read returns it, which a test may change. */
record ScriptedDisk(SortedMap<NodeId, StatusBlock> blocks, SortedMap<NodeId, List<RecordArea>> areas) {
    /** A disk after mkqdisk. */
    ScriptedDisk() {
        this(new TreeMap<>(), new TreeMap<>());
        NodeSet.ALL.ids().forEach(node -> write(StatusBlock.unused(node), RecordArea.EMPTY));
    }

    void write(StatusBlock block, RecordArea area) {
        blocks.put(block.node(), block);
        areas.put(block.node(), List.of(area, area));
    }

    /** Leaves no valid copy of a block. */
    void destroy(int node) {
        blocks.remove(new NodeId(node));
        areas.remove(new NodeId(node));
    }

    QdiskEvent read() {
        return new QdiskEvent.DiskRead(new TreeMap<>(blocks), new TreeMap<>(areas));
    }
}
