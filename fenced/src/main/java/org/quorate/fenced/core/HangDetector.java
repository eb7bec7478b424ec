package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * Notices a member of the domain whose fenced hangs while somebody has to be fenced: until that is done all members say
 * again and again that they are there.
 *
 * <p>Silence is counted in this node's own words that came back, not in time: when this node itself stood still, it has
 * not read yet what the others said meanwhile.
 */
final class HangDetector {
    /** So many of this node's words without one of another member's are a silence. */
    private static final int MOST_MISSED = 4;
    /** How many words of this node came back since the last one of each member that has spoken. */
    private final SortedMap<NodeId, Integer> missed = new TreeMap<>();
    /** The earliest moment for this node's next Present message; never moves back. */
    private Moment next = Moment.START;

    /** A new epoch: all say that they are there anyway. */
    void install(FencePolicy policy, Moment now) {
        missed.clear();
        next = now.plus(policy.silence());
    }

    /** The least time that those words take. */
    static Duration silence(FencePolicy policy) {
        return policy.silence().multipliedBy(MOST_MISSED - 1);
    }

    /** Whether this node has to say that it is there. */
    boolean isDue(DomainView view, Moment now) {
        boolean needed = view.inDomain() && !view.epoch().victims().isEmpty()
                && view.epoch().groupMembers(DomainView.GROUP).size() > 1;
        if (!needed || now.isBefore(next)) {
            return false;
        }
        next = now.plus(view.policy().silence());
        return true;
    }

    Moment next() {
        return next;
    }

    /** A member said something. */
    void heard(NodeId from) {
        missed.put(from, 0);
    }

    /** This node's own word came back; gives the members that are silent from now on. */
    List<NodeId> ownWordCame(NodeId self) {
        var silent = new ArrayList<NodeId>();
        missed.replaceAll((_, words) -> words + 1);
        missed.forEach((id, words) -> {
            if (!id.equals(self) && words == MOST_MISSED) {
                silent.add(id);
            }
        });
        return silent;
    }
}
