package org.quorate.event.incident;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;

/**
 * An event of the merged history.
 *
 * @param atMillis by the clock of the node that has asked
 * @param nodes    the nodes that have recorded it, sorted; only a common event has several
 */
public record HistoryEvent(long atMillis, List<String> nodes, ClusterEvent event) {
    public HistoryEvent {
        nodes = List.copyOf(nodes);
    }

    /** The nodes that this event shows to be members, if it tells of a join or of quorum. */
    public List<String> members() {
        return switch (event) {
            case ClusterEvent.NodeJoined(var node, _) -> Stream.concat(Stream.of(node), nodes.stream()).distinct()
                    .toList();
            case ClusterEvent.QuorumChanged quorum when quorum.quorate() -> quorum.members();
            default -> List.of();
        };
    }
}
