package org.quorate.fenced.core;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage.Fenced;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/** The last fencing of each node; members tell it to each other, so that also a new one knows. */
final class FenceHistory {
    /** So many members tell it. It grows with the cluster, and is only for display. */
    private static final int TELLERS = 3;

    /** For each node the fencing that covers the most epochs; entries are never removed. */
    private final SortedMap<NodeId, Fenced> last = new TreeMap<>();
    /** Whether this member tells it in the present epoch. */
    private boolean tells;

    /** Takes over what covers more epochs than what is known. */
    void learn(Fenced fenced) {
        var known = last.get(fenced.node());
        if (known == null || known.through() < fenced.through()) {
            last.put(fenced.node(), fenced);
        }
    }

    Optional<Fenced> of(NodeId node) {
        return Optional.ofNullable(last.get(node));
    }

    /** A member tells it unless enough members before it were in the domain in the last epoch too. */
    void install(Epoch previous, NodeId self, Epoch present) {
        var before = previous.groupMembers(DomainView.GROUP);
        tells = present.groupMembers(DomainView.GROUP).stream()
                .filter(id -> id.compareTo(self) < 0 && before.contains(id)).count() < TELLERS;
    }

    /** What this member tells the others in the present epoch. */
    List<Fenced> toTell() {
        return tells ? List.copyOf(last.values()) : List.of();
    }
}
