package org.quorate.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster as the daemons of one node see it.
 *
 * @param node          this node's name; empty unless it is a member
 * @param servicesKnown whether rgmanager answers and has the state of the services
 * @param locked        whether starts are locked
 */
public record ClusterStatus(String cluster, String node, int configVersion, Quorum quorum, List<Node> nodes,
        boolean servicesKnown, boolean locked, List<Service> services, List<Instance> instances, Evidence evidence) {
    /** The status of a node that is not a member, and whose cluster.conf has these nodes. */
    public static ClusterStatus stopped(List<String> configured) {
        return stopped(configured, Optional.empty());
    }

    /** The same with the reason that cmand gave for staying out. */
    public static ClusterStatus stopped(List<String> configured, Optional<String> why) {
        return new ClusterStatus("", "", 0, new Quorum(0, false, 0, 0, 0, 0), List.of(), false, false, List.of(),
                List.of(), new Evidence(configured, why.map(text -> Map.of("", text)).orElse(Map.of()), List.of()));
    }

    /** The votes of an epoch. */
    public record Quorum(long epoch, boolean quorate, int votes, int needed, int expected, int deviceVotes) {}

    /** A node. Its state is {@code member}, {@code lost} (not fenced yet) or {@code offline}. */
    public record Node(String name, int id, int votes, String state, boolean rgmanager, boolean maintenance,
            int configVersion, long joinedAtMs, long fencedAtMs, List<String> addresses) {
        boolean member() {
            return state.equals("member");
        }
    }

    /** A service, in the words of clustat. */
    public record Service(String name, String state, String owner, String lastOwner, int restarts, long sinceMs,
            boolean frozen, boolean partial) {}

    /** The instance of a service on a node, in the words of clustat. */
    public record Instance(String service, String node, String state, String score, String note) {}

    /** Whether this node is a member. */
    public boolean member() {
        return !node.isEmpty();
    }

    /** Whether the node of this name is a member. */
    public boolean has(String name) {
        return nodes.stream().anyMatch(one -> one.name().equals(name) && one.member());
    }

    /** A service's state, or {@code unknown} if its owner is gone: its record still says "started" then. */
    public String stateOf(Service service) {
        return servicesKnown && (service.owner().isEmpty() || has(service.owner())) ? service.state() : "unknown";
    }
}
