package org.quorate.fenced.agent;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.host.LocalHost;
import org.quorate.config.network.AltName;
import org.quorate.config.network.MulticastConfig;
import org.quorate.fencing.ReservationKey;
import org.quorate.protocol.cman.NodeName;

/**
 * How nodes are cut off, by their names: numbers may be another node's after an update of cluster.conf. What was known
 * of a node stays when cluster.conf has it no more, as it may be a victim.
 */
public final class KnownNodes {
    private final Map<String, NodeConfig> nodes = new ConcurrentHashMap<>();
    private volatile boolean pair;
    private volatile int cmandPort;

    /** Takes over what a configuration says. */
    public void learn(ClusterConfig config) {
        ReservationKey.complete(config).forEach(node -> nodes.put(node.name(), node));
        pair = config.nodes().size() == 2;
        cmandPort = config.cman().multicast().port() + MulticastConfig.TCP_ABOVE;
    }

    /** Whether cluster.conf has two nodes. */
    boolean arePair() {
        return pair;
    }

    /** The methods against a node, in their order; none for one that was never configured here. */
    public List<FenceMethod> methods(String node) {
        var known = nodes.get(node);
        return known == null ? List.of() : known.methods();
    }

    /** Where a node's cmand listens, on both links. It waits for the name server. */
    public List<InetSocketAddress> cmandOf(NodeName node) {
        var second = Optional.ofNullable(nodes.get(node.name())).flatMap(NodeConfig::altName).map(AltName::name);
        return Stream.concat(Stream.of(node.name()), second.stream()).flatMap(name -> LocalHost.resolve(name).stream())
                .map(address -> new InetSocketAddress(address, cmandPort)).toList();
    }

    /** The devices by which a node lets itself back in. */
    List<FenceDevice> unfence(String node) {
        var known = nodes.get(node);
        return known == null ? List.of() : known.unfence();
    }
}
