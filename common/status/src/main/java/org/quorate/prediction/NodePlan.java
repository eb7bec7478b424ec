package org.quorate.prediction;

import java.util.List;

/**
 * A change of the nodes on which the daemons run. The machines stay on.
 *
 * @param stopping the nodes whose daemons stop first, all at one moment
 * @param between  the orders that follow, and then the update
 * @param starting the nodes whose daemons start last, by their names in that update
 * @param cold     whether no rgmanager runs, so that only this node's files tell of the cluster
 */
public record NodePlan(List<String> stopping, Plan between, List<String> starting, boolean cold) {
    private static final Plan NOTHING = Plan.update(new byte[0]);

    public NodePlan {
        stopping = List.copyOf(stopping);
        starting = List.copyOf(starting);
    }

    /** The daemons of these nodes stop. */
    public static NodePlan stop(List<String> nodes) {
        return new NodePlan(nodes, NOTHING, List.of(), false);
    }

    /** The daemons of these nodes start. */
    public static NodePlan start(List<String> nodes, boolean cold) {
        return new NodePlan(List.of(), NOTHING, nodes, cold);
    }
}
