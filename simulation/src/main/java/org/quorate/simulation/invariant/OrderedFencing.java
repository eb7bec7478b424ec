package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Victim;
import org.quorate.simulation.world.WorldEvent;

/**
 * The fencing that an administrator orders by making a partition quorate with {@code cman_tool expected} or
 * {@code votes}: that of the victims of its first quorate epoch, each until it is settled. Later failures are not
 * covered, and neither is what other partitions do.
 */
final class OrderedFencing {
    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The inquorate epoch in which a node's partition accepted a command, until that node installs the next. */
    private final SortedMap<NodeId, Epoch> commanded = new TreeMap<>();
    /** The victims that each start was ordered to fence, and that are not settled there yet. */
    private final Map<Start, Set<Victim>> orders = new HashMap<>();

    void on(WorldEvent happening) {
        if (happening instanceof WorldEvent.QuorumOverruled(var node)) {
            var epoch = present.getOrDefault(node, Epoch.NONE);
            epoch.members().forEach(member -> commanded.put(member.id(), epoch));
        } else if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            install(node, epoch);
        } else if (happening instanceof WorldEvent.ReportedFenced(var at, var node, var through, _, _)) {
            ordersOf(at).removeIf(victim -> victim.id().equals(node) && victim.failedAt() <= through);
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            present.remove(node);
            commanded.remove(node);
        }
    }

    private void install(NodeId node, Epoch epoch) {
        present.put(node, epoch);
        if (epoch.quorate() && epoch.members().stream().anyMatch(member -> commanded.containsKey(member.id()))) {
            Start.of(epoch).forEach(start -> orders.putIfAbsent(start, new HashSet<>()));
            ordersOf(node).addAll(epoch.victims());
        }
        ordersOf(node).retainAll(epoch.victims());
        commanded.computeIfPresent(node, (_, then) -> then.number() < epoch.number() ? null : then);
    }

    private Set<Victim> ordersOf(NodeId node) {
        return Start.of(present.getOrDefault(node, Epoch.NONE)).stream().filter(start -> start.id().equals(node))
                .findFirst().map(orders::get).orElseGet(HashSet::new);
    }

    /** Whether members of this epoch were ordered to fence all these nodes, and have not done so yet. */
    boolean includes(Epoch epoch, List<NodeName> nodes) {
        return Start.of(epoch).stream().flatMap(start -> orders.getOrDefault(start, Set.of()).stream())
                .filter(epoch.victims()::contains).map(Victim::name).toList().containsAll(nodes);
    }
}
