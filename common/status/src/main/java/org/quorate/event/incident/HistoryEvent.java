package org.quorate.event.incident;

import java.util.List;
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
}
