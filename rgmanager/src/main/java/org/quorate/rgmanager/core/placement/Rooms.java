package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.SightingRules;

/** The search for a node with room for a service, if need be in place of less important ones. */
public record Rooms(ClusterState cluster, MemberChoice choice) {
    /** A node, and the services that have to leave it first. */
    public record Room(int node, List<ServiceName> occupants) {
        /** The occupants that have not begun to stop. */
        public List<ServiceName> toStop(ClusterState cluster) {
            return occupants.stream().filter(other -> cluster.record(other).is(STARTED)).toList();
        }
    }

    /**
     * The best free member, or else the one that is cheapest to free. Those with a failed start come after both. One
     * that is not ready is the last resort, and nothing is stopped there.
     */
    Optional<Room> find(ServiceName service) {
        var seen = new SightingRules(cluster, service);
        var online = cluster.online().stream().filter(node -> cluster.lack(service, node).isEmpty()).toList();
        var unfailed = online.stream().filter(node -> seen.demerit(node).isEmpty()).toList();
        return find(service, unfailed).or(() -> unfailed.equals(online) ? Optional.empty() : find(service, online))
                .or(() -> online.equals(cluster.online()) ? Optional.empty() : free(service, cluster.online()));
    }

    private Optional<Room> find(ServiceName service, List<Integer> nodes) {
        return free(service, nodes).or(() -> toFree(service, nodes));
    }

    private Optional<Room> free(ServiceName service, List<Integer> nodes) {
        return choice.ranking(service, nodes).free().findFirst().map(node -> new Room(node, List.of()));
    }

    /** Whether a service has a node only if less important ones give way. */
    public boolean isTaken(ServiceName service) {
        return cluster.configuration().importance().leading().contains(service)
                && find(service).filter(room -> !room.occupants().isEmpty()).isPresent();
    }

    /** Of these members, the one on which the least important services, and the fewest, have to stop. */
    public Optional<Room> toFree(ServiceName service, List<Integer> nodes) {
        var importance = cluster.configuration().importance();
        if (!importance.leading().contains(service)) {
            return Optional.empty();
        }
        var weaker = cluster.declared().stream().filter(other -> importance.outranks(service, other))
                .filter(other -> cluster.record(other).is(STARTED, STARTING, STOPPING)
                        && !cluster.record(other).frozen()).sorted(importance.order()).toList();
        var emptied = without(new TreeSet<>(weaker));
        return emptied.choice.ranking(service, nodes).free()
                .map(node -> new Room(node, occupants(service, node, weaker)))
                .filter(room -> !room.occupants().isEmpty())
                .min(Comparator.<Room, ServiceName>comparing(room -> room.occupants().getFirst(),
                        importance.order().reversed()).thenComparing(room -> room.toStop(cluster).size()));
    }

    /** The weaker services that must leave a node. Each may stay if it can, the most important first. */
    private List<ServiceName> occupants(ServiceName service, int node, List<ServiceName> weaker) {
        var there = weaker.stream().filter(other -> cluster.record(other).owner() == node).toList();
        var leaving = new LinkedHashSet<>(there);
        // One that is stopping already is the last to be spared.
        for (var other : there.stream().sorted(Comparator.comparing(one -> cluster.record(one).is(STOPPING)))
                .toList()) {
            leaving.remove(other);
            if (without(leaving).choice.startRule(service).againstNode(node).isPresent()) {
                leaving.add(other);
            }
        }
        return there.stream().filter(leaving::contains).toList();
    }

    private Rooms without(Set<ServiceName> gone) {
        return new Rooms(cluster, choice.supposing(other -> gone.contains(other) ? 0 : null, _ -> 0));
    }

    /** The same search, after some services have taken these nodes. */
    Rooms after(SortedMap<ServiceName, Integer> taken) {
        return taken.isEmpty() ? this : new Rooms(cluster, choice.supposing(taken::get, _ -> 0));
    }
}
