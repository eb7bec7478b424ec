package org.quorate.health;

import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;

/** The absent one of two nodes, if it could start the cluster alone. It would then follow the orders that it knows. */
public record AbsentPeer(String name) {
    /** Empty among more nodes, where every majority has a node that has stored the latest orders. */
    public static Optional<AbsentPeer> of(ClusterConfig config, Epoch epoch) {
        boolean startsAlone = config.nodes().size() == 2 && epoch.quorate() && !config.waitsForAll();
        return config.nodeNames().stream().filter(name -> startsAlone && !epoch.names().contains(new NodeName(name)))
                .map(AbsentPeer::new).findFirst();
    }

    /** The warning for somebody who gives an order now. */
    public String warning() {
        return name + " is absent and misses this order; if it later starts alone, it follows its older ones";
    }
}
