package org.quorate.conga.luci;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Task;

/**
 * The reports of a cluster's agents, merged for the pages.
 *
 * @param status the view of the best informed member
 * @param agents for each connected node, why its ricci does not answer; empty if it does
 */
record ClusterState(String name, NodeStatus status, Map<String, String> agents, List<NodeTask> tasks,
        List<Timeline.Event> events) {
    /** Later is better: a quorate view, the newer epoch, and one that knows the services. */
    static final Comparator<NodeStatus> INFORMED = Comparator.comparing(NodeStatus::member)
            .thenComparing(status -> status.quorum().quorate()).thenComparingLong(status -> status.quorum().epoch())
            .thenComparing(NodeStatus::servicesKnown);

    record NodeTask(String node, Task task) {}
}
