package org.quorate.qdisk.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.qdisk.disk.DiskCycles;
import org.quorate.qdisk.disk.DiskLayout;
import org.quorate.qdisk.disk.StoredArea;
import org.quorate.qdisk.disk.StoredBlock;
import org.quorate.time.Moment;

/** The cycles on an arbiter. Its blocks are those of a disk, without the zeros at their end. */
public final class ArbiterDisk implements DiskCycles {
    /** The key already tells one store from another. */
    private static final long DISK_ID = 0;

    private final ArbiterLink link;

    /** Takes over a link. */
    public ArbiterDisk(ArbiterLink link) {
        this.link = link;
    }

    @Override
    public String name() {
        return link.address().toString();
    }

    @Override
    public QdiskEvent.DiskRead cycle(Optional<StatusBlock> write, RecordArea area, Moment now) throws IOException {
        var all = write.isPresent() ? link.write(trimmed(StoredBlock.of(write.get()).encode(DISK_ID, area)))
                : link.read();
        var blocks = new TreeMap<NodeId, StatusBlock>();
        var areas = new TreeMap<NodeId, List<RecordArea>>();
        for (var node : NodeSet.ALL.ids()) {
            var bytes = all.get(node.number() - 1);
            var found = Optional.of(RecordArea.EMPTY);
            if (bytes.hasRemaining()) {
                var block = ByteBuffer.allocate(DiskLayout.BLOCK_BYTES).put(bytes).clear();
                StoredBlock.newest(List.of(block), DISK_ID, node).ifPresent(one -> blocks.put(node, one.status()));
                found = StoredArea.decode(block, DISK_ID, node);
            } else {
                blocks.put(node, StatusBlock.unused(node));
            }
            // The arbiter shows a block only when both of its copies hold it.
            areas.put(node, found.map(one -> Collections.nCopies(DiskLayout.COPIES, one)).orElse(List.of()));
        }
        return new QdiskEvent.DiskRead(blocks, areas);
    }

    private static ByteBuffer trimmed(ByteBuffer block) {
        int length = block.limit();
        while (block.get(length - 1) == 0) {
            length--;
        }
        return block.limit(length);
    }
}
