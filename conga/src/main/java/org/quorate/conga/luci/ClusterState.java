package org.quorate.conga.luci;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.quorate.conga.activity.Timeline;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Task;
import org.quorate.health.HealthProblem;
import org.quorate.health.Severity;

/**
 * The reports of a cluster's agents, merged for the pages.
 *
 * @param status the view of the best informed member
 * @param agents for each connected node, why its ricci does not answer; empty if it does
 * @param atMs   when luci sent it
 */
record ClusterState(String name, NodeStatus status, Map<String, String> agents, List<NodeTask> tasks,
        List<Timeline.Event> events, String verdict, List<HealthProblem> problems, long atMs) {
    /** Later is better: a quorate view, the newer epoch, and one that knows the services. */
    static final Comparator<NodeStatus> INFORMED = Comparator.comparing(NodeStatus::member)
            .thenComparing(status -> status.quorum().quorate()).thenComparingLong(status -> status.quorum().epoch())
            .thenComparing(NodeStatus::servicesKnown);

    record NodeTask(String node, Task task) {}

    /** The state before any agent has reported. */
    static ClusterState unknown(String name) {
        return new ClusterState(name, NodeStatus.stopped(List.of()), Map.of(), List.of(), List.of(),
                Severity.UNKNOWN.verdict(), List.of(), 0);
    }

    ClusterState withStatus(NodeStatus other) {
        return new ClusterState(name, other, agents, tasks, events, verdict, problems, atMs);
    }

    ClusterState withoutOutput() {
        return new ClusterState(name, status.withoutOutput(), agents,
                tasks.stream().map(one -> new NodeTask(one.node(), one.task().withoutOutput())).toList(), events,
                verdict, problems.stream().map(HealthProblem::withoutOutput).toList(), atMs);
    }

    ClusterState at(long ms) {
        return new ClusterState(name, status, agents, tasks, events, verdict, problems, ms);
    }
}
