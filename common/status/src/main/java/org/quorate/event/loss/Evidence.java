package org.quorate.event.loss;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.quorate.event.ClusterEvent.HostProbed;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.ClusterEvent.PowerAsked;
import org.quorate.event.incident.HistoryEvent;

/** Shortens the events of a loss for a reader. */
final class Evidence {
    private Evidence() {}

    /** What several nodes have seen stands once, and of a trouble that has grown only its last state. */
    static List<HistoryEvent> of(List<HistoryEvent> events) {
        var seen = new HashSet<Object>();
        var evidence = new ArrayList<HistoryEvent>();
        for (var one : events) {
            if (one.event() instanceof Noticed later) {
                evidence.removeIf(old -> old.event() instanceof Noticed earlier && earlier.trace() == later.trace()
                        && earlier.amount() > 0 && earlier.amount() <= later.amount()
                        && (earlier.lasting() || earlier.equals(later)));
            }
            if (seen.add(switch (one.event()) {
                case NodeSuspected sign -> List.of(sign.node(), sign.sign());
                case HostProbed probed -> probed.answer();
                case PowerAsked asked -> asked;
                default -> one;
            })) {
                evidence.add(one);
            }
        }
        return evidence;
    }
}
