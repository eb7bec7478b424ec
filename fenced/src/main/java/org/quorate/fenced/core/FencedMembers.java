package org.quorate.fenced.core;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fencing.HoldOff;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/**
 * Members that fence_node(8) on this node fences before they fail. Their failure is noticed after the fencing began, so
 * by its epoch alone it would count as a new one, and the node would be power-cycled again while it boots.
 *
 * <p>A fencing covers that one failure if it hit the very start of the node that failed. Any doubt drops the record,
 * which costs a second fencing and nothing else. A member can outlive a successful fencing, if only its storage was cut
 * off or the plug was wrong. It then answers at once, so that its later failure is not covered.
 */
final class FencedMembers {
    /** Detection takes up to one and a quarter token timeouts; the rest is for the exchange. */
    private static final int TOKENS_UNTIL_NOTICED = 2;

    /** Fencings of nodes that were members when they began; kept only while no epoch is missed and nobody joins. */
    private final SortedMap<NodeId, Fencing> fencings = new TreeMap<>();

    /**
     * One run of fence_node; it is forgotten once it has both succeeded and seen the failure.
     *
     * @param succeeded when its agents did
     * @param failedAt  the epoch that removed the node; 0 while it is a member
     */
    private record Fencing(Optional<Moment> succeeded, long failedAt) {}

    /** Follows the members into the view's new epoch, and returns the victims that are fenced already. */
    List<Victim> install(Epoch previous, DomainView view, Moment now) {
        var epoch = view.epoch();
        // Otherwise a victim's record may tell of a later start, which others saw fail.
        if (!view.inDomain() || epoch.number() != previous.number() + 1 || !epoch.joined().isEmpty()) {
            fencings.clear();
        }
        epoch.left().stream().map(Departure::id).forEach(node ->
                fencings.computeIfPresent(node, (_, fencing) -> new Fencing(fencing.succeeded(), epoch.number())));
        var limit = view.policy().token().multipliedBy(TOKENS_UNTIL_NOTICED);
        var covered = epoch.victims().stream().filter(victim -> Optional.ofNullable(fencings.get(victim.id()))
                .filter(fencing -> fencing.failedAt() == victim.failedAt()).flatMap(Fencing::succeeded)
                .filter(succeeded -> now.isBefore(succeeded.plus(limit))).isPresent()).toList();
        fencings.values().removeIf(fencing -> fencing.succeeded().isPresent());
        // A node that fence_node has rebooted is not held off.
        return HoldOff.of(epoch) == HoldOff.NO ? covered : List.of();
    }

    /** A member said something, so it has outlived a fencing that has ended. */
    void heard(NodeId from) {
        fencings.computeIfPresent(from, (_, fencing) -> fencing.succeeded().isPresent() ? null : fencing);
    }

    /** The agents start after this, and so after the present start of a member, which must be able to answer. */
    void begin(DomainView view, NodeId node) {
        if (view.hasSpoken(node)) {
            fencings.put(node, new Fencing(Optional.empty(), 0));
        }
    }

    /** The agents have ended; returns the epoch of a failure meanwhile that their success covers, or 0. */
    long end(NodeId node, boolean success, Moment now) {
        var fencing = fencings.remove(node);
        if (fencing == null || !success) {
            return 0;
        }
        if (fencing.failedAt() == 0) {
            fencings.put(node, new Fencing(Optional.of(now), 0));
        }
        return fencing.failedAt();
    }
}
