package org.quorate.tools.admin.node;

import java.util.List;
import org.quorate.health.ClusterStatus;
import org.quorate.tools.admin.change.Effect;

/** A node that has dropped out of the cluster and is not fenced yet. It may be alive, and run its services. */
final class LostNode {
    private LostNode() {}

    /** The effect of fencing a node that is no member; none if the node has left in order or is fenced. */
    static Effect effectOfFencing(ClusterStatus status, String node, boolean twoNode) {
        if (status.nodes().stream().noneMatch(one -> one.name().equals(node) && one.lost())) {
            return Effect.NONE;
        }
        var services = status.services().stream().filter(one -> one.owner().equals(node))
                .map(one -> new Effect.Service(one.name(), true, false,
                        List.of(one.name() + " is interrupted, if it still runs on " + node))).toList();
        var effect = new Effect(List.of(), services, List.of());
        return twoNode ? effect.noting("Note: this command does not wait for its turn in the fence race. If " + node
                + " is alive and is fencing this node, both can go off.") : effect;
    }
}
