package org.quorate.conga.node;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The cluster as one node sees it.
 *
 * @param node          this node's name; empty unless it is a member
 * @param servicesKnown whether rgmanager answers and has the state of the services
 * @param locked        whether starts are locked
 */
public record NodeStatus(String cluster, String node, int configVersion, Quorum quorum, List<Node> nodes,
        boolean servicesKnown, boolean locked, List<Service> services, List<Task> tasks) {
    /** The status of a node that is not a member. */
    public static NodeStatus stopped(List<Task> tasks) {
        return new NodeStatus("", "", 0, new Quorum(0, false, 0, 0, 0, 0), List.of(), false, false, List.of(), tasks);
    }

    /** The votes of an epoch. */
    public record Quorum(long epoch, boolean quorate, int votes, int needed, int expected, int deviceVotes) {}

    /** A node. Its state is {@code member}, {@code lost} (not fenced yet) or {@code offline}. */
    public record Node(String name, int id, int votes, String state, boolean rgmanager, boolean maintenance,
            int configVersion, long joinedAtMs, long fencedAtMs, List<String> addresses) {}

    /** A service, in the words of clustat. */
    public record Service(String name, String state, String owner, String lastOwner, int restarts, long sinceMs,
            boolean frozen, boolean partial) {}

    /**
     * The answer to a long poll. It holds the status only if the caller had another tag.
     *
     * @param patch whether the status has only the services that changed since the caller's tag
     */
    public record Poll(String tag, List<NodeStatus> changed, boolean patch) {}

    /** A service's state, or {@code unknown} if its owner is gone: its record still says "started" then. */
    public String stateOf(Service service) {
        boolean ownerPresent = service.owner().isEmpty()
                || nodes.stream().anyMatch(one -> one.name().equals(service.owner()) && one.state().equals("member"));
        return servicesKnown && ownerPresent ? service.state() : "unknown";
    }

    public NodeStatus withServices(List<Service> some) {
        return new NodeStatus(cluster, node, configVersion, quorum, nodes, servicesKnown, locked, some, tasks);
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
