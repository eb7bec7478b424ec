package org.quorate.cman.core.quorum;

import java.util.List;
import org.quorate.api.cman.NodeName;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.ReservationKey;

/**
 * The fence methods of cluster.conf that cut a node off and leave it running.
 *
 * @param nodes those that have such a method
 * @param own   this node's methods of that kind, if they decide the race of a pair with watchdogs; otherwise empty
 */
public record StorageFencing(List<NodeName> nodes, List<FenceMethod> own) {
    /** No node has such a method. */
    public static final StorageFencing NONE = new StorageFencing(List.of(), List.of());

    public StorageFencing {
        nodes = List.copyOf(nodes);
        own = List.copyOf(own);
    }

    /** As cluster.conf has it for one of its nodes. */
    public static StorageFencing of(ClusterConfig config, NodeConfig self) {
        boolean decides = config.cman().twoNode() && WatchdogConfig.of(config).isPresent();
        return new StorageFencing(
                config.nodes().stream().filter(node -> !node.storageMethods().isEmpty())
                        .map(node -> new NodeName(node.name())).toList(),
                ReservationKey.complete(config).stream().filter(node -> decides && node.name().equals(self.name()))
                        .flatMap(node -> node.storageMethods().stream()).toList());
    }

    /** Whether the disks decide which node of a split pair goes on. */
    public boolean decidesRace() {
        return !own.isEmpty();
    }
}
