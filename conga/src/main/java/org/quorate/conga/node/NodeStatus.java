package org.quorate.conga.node;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.health.ClusterStatus;
import org.quorate.health.ClusterStatus.Instance;
import org.quorate.health.ClusterStatus.Node;
import org.quorate.health.ClusterStatus.Quorum;
import org.quorate.health.ClusterStatus.Service;
import org.quorate.health.Evidence;

/** A {@link ClusterStatus} and the node's tasks, as ricci sends them. */
public record NodeStatus(String cluster, String node, int configVersion, Quorum quorum, List<Node> nodes,
        boolean servicesKnown, boolean locked, List<Service> services, List<Task> tasks, List<Instance> instances,
        Evidence evidence) {
    static NodeStatus of(ClusterStatus view, List<Task> tasks) {
        return new NodeStatus(view.cluster(), view.node(), view.configVersion(), view.quorum(), view.nodes(),
                view.servicesKnown(), view.locked(), view.services(), tasks, view.instances(), view.evidence());
    }

    /** The status of a node that is not a member. */
    public static NodeStatus stopped(List<Task> tasks) {
        return of(ClusterStatus.stopped(List.of()), tasks);
    }

    /** Without the tasks. */
    public ClusterStatus view() {
        return new ClusterStatus(cluster, node, configVersion, quorum, nodes, servicesKnown, locked, services,
                instances, evidence);
    }

    /**
     * The answer to a long poll. It holds the status only if the caller had another tag.
     *
     * @param patch whether the status has only the services that changed since the caller's tag
     */
    public record Poll(String tag, List<NodeStatus> changed, boolean patch) {}

    /** As {@link ClusterStatus#stateOf}. */
    public String stateOf(Service service) {
        return view().stateOf(service);
    }

    /** This status without the texts that may quote an agent. */
    public NodeStatus withoutOutput() {
        return of(view().withoutOutput(), tasks.stream().map(Task::withoutOutput).toList());
    }

    public NodeStatus withServices(List<Service> some) {
        return new NodeStatus(cluster, node, configVersion, quorum, nodes, servicesKnown, locked, some, tasks,
                instances, evidence);
    }

    /** This status with only the services that differ from an earlier one's; empty if any was added or removed. */
    public Optional<NodeStatus> patchFrom(NodeStatus earlier) {
        if (!serviceNames().equals(earlier.serviceNames())) {
            return Optional.empty();
        }
        return Optional.of(withServices(IntStream.range(0, services.size())
                .filter(i -> !services.get(i).equals(earlier.services.get(i))).mapToObj(services::get).toList()));
    }

    /** The inverse of {@link #patchFrom}. */
    public NodeStatus patchedBy(NodeStatus patch) {
        var changed = new HashMap<String, Service>();
        patch.services.forEach(one -> changed.put(one.name(), one));
        return patch.withServices(services.stream().map(one -> changed.getOrDefault(one.name(), one)).toList());
    }

    private List<String> serviceNames() {
        return services.stream().map(Service::name).toList();
    }

    public boolean member() {
        return !node.isEmpty();
    }
}
