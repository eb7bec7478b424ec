package org.quorate.cman.core.quorum;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.api.cman.NodeName;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.ReservationKey;

/**
 * The fence methods of cluster.conf that cut a node off and leave it running.
 *
 * @param nodes       those that have such a method
 * @param own         this node's methods of that kind, if all of them remove a key; otherwise empty
 * @param decidesRace whether the disks decide which node of a split pair goes on
 * @param followKey   the nodes whose watchdog {@linkplain WatchdogConfig#followsKeyOf follows their key}
 */
public record StorageFencing(List<NodeName> nodes, List<FenceMethod> own, boolean decidesRace,
        List<NodeName> followKey) {
    /** No node has such a method. */
    public static final StorageFencing NONE = new StorageFencing(List.of(), List.of(), false, List.of());

    public StorageFencing {
        nodes = List.copyOf(nodes);
        own = List.copyOf(own);
        followKey = List.copyOf(followKey);
    }

    /** As cluster.conf has it for one of its nodes. */
    public static StorageFencing of(ClusterConfig config, NodeConfig self) {
        var own = ReservationKey.complete(config).stream()
                .filter(node -> node.name().equals(self.name()) && node.isFencedByReservations())
                .flatMap(node -> node.storageMethods().stream()).toList();
        return new StorageFencing(names(config, node -> !node.storageMethods().isEmpty()), own,
                !own.isEmpty() && config.cman().twoNode() && WatchdogConfig.of(config).isPresent(),
                names(config, node -> WatchdogConfig.followsKeyOf(node, config)));
    }

    private static List<NodeName> names(ClusterConfig config, Predicate<NodeConfig> wanted) {
        return config.nodes().stream().filter(wanted).map(node -> new NodeName(node.name())).toList();
    }
}
