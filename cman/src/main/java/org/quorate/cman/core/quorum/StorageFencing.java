package org.quorate.cman.core.quorum;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.config.AccessGuard;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.ReservationKey;
import org.quorate.protocol.cman.NodeName;

/**
 * The fence methods of cluster.conf that cut a node off and leave it running.
 *
 * @param nodes       those that have such a method
 * @param own         this node's methods of that kind, if it undoes them all at each start; otherwise empty
 * @param decidesRace whether the disks decide which node of a split pair goes on
 * @param guards      of the nodes that have one
 */
public record StorageFencing(List<NodeName> nodes, List<FenceMethod> own, boolean decidesRace,
        Map<NodeName, AccessGuard> guards) {
    /** No node has such a method. */
    public static final StorageFencing NONE = new StorageFencing(List.of(), List.of(), false, new TreeMap<>());

    public StorageFencing {
        nodes = List.copyOf(nodes);
        own = List.copyOf(own);
        guards = Collections.unmodifiableSortedMap(new TreeMap<>(guards));
    }

    /** As cluster.conf has it for one of its nodes. */
    public static StorageFencing of(ClusterConfig config, NodeConfig self) {
        var own = ReservationKey.complete(config).stream()
                .filter(node -> node.name().equals(self.name()) && node.unfencesItself())
                .flatMap(node -> node.storageMethods().stream()).toList();
        var guards = new TreeMap<NodeName, AccessGuard>();
        config.nodes().forEach(node ->
                AccessGuard.of(node, config).ifPresent(guard -> guards.put(new NodeName(node.name()), guard)));
        var nodes = config.nodes().stream().filter(node -> !node.storageMethods().isEmpty())
                .map(node -> new NodeName(node.name())).toList();
        return new StorageFencing(nodes, own,
                self.isFencedByReservations() && config.cman().twoNode() && WatchdogConfig.of(config).isPresent(),
                guards);
    }

    /** The guard of a node, if it has one. */
    public Optional<AccessGuard> guardOf(NodeName node) {
        return Optional.ofNullable(guards.get(node));
    }
}
