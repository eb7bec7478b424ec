package org.quorate.fenced.core;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.Remember;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * The nodes that this node has heard since it started. Of two nodes that cannot hear each other, the one that was cut
 * off starts alone: without this it would cut off the one that runs the services, and so on for as long as
 * that lasts.
 */
final class HeardNodes {
    private final NodeId self;
    /** Nodes that were members together with this one; only grows. */
    private final SortedSet<NodeId> met = new TreeSet<>();
    /** How often this node has cut off one that it had not heard, over its starts; 0 again once it hears one. */
    private int cutUnheard;

    HeardNodes(NodeId self) {
        this.self = self;
    }

    /** What was remembered before this start. */
    void recalled(int times) {
        cutUnheard = times;
    }

    void install(Epoch epoch, List<FenceEffect> todo) {
        // cmand knows also whom it has met before this fenced was started.
        met.addAll(epoch.met());
        epoch.members().stream().map(Member::id).filter(id -> !id.equals(self)).forEach(met::add);
        if (epoch.members().size() > 1 && cutUnheard > 0) {
            cutUnheard = 0;
            todo.add(new Remember(0));
        }
    }

    /** The wait for a victim that may be running the services without this node; empty for any other. */
    Optional<StrangerWait> waitFor(DomainView view, NodeId victim, Moment now) {
        boolean twoNode = view.policy().twoNode();
        if (view.waitsForOff()) {
            return Optional.of(twoNode && view.epoch().victims().size() == 1 && !view.policy().sparesPowered()
                    ? StrangerWait.limited(cutUnheard, now) : StrangerWait.endless(now));
        }
        return twoNode && view.isRace() && !met.contains(victim)
                ? Optional.of(StrangerWait.limited(cutUnheard, now)) : Optional.empty();
    }

    /** One that was never heard is being cut off; said before it happens, as this node may be next. */
    void cutting(List<FenceEffect> todo) {
        cutUnheard++;
        todo.add(new Remember(cutUnheard));
    }
}
