package org.quorate.daemon;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.host.LocalHost;
import org.quorate.config.host.LocalNode;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.ClusterKeyException;
import org.quorate.wire.peer.KeyFiles;
import org.quorate.wire.peer.Keyring;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.peer.TlsSelfTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which node of cluster.conf a daemon runs on, and how it speaks to the others.
 *
 * @param node    as configured
 * @param address of this host by which the node takes part
 */
public record ThisNode(NodeConfig node, InetAddress address) {
    private static final Logger LOG = LoggerFactory.getLogger(ThisNode.class);

    /**
     * Finds the node.
     *
     * @param wish what was asked for explicitly
     * @throws StartFailure when this host is none of the cluster's
     */
    static ThisNode find(ClusterConfig config, LocalNode.Wish wish) throws StartFailure {
        try {
            return switch (LocalNode.find(config.nodes(), LocalHost.ofSystem(), wish)) {
                case LocalNode.Answer.Found found -> {
                    requireUsable(found.address());
                    LOG.info("{}", found.line());
                    yield new ThisNode(found.node(), found.address());
                }
                case LocalNode.Answer.Refused refused ->
                    throw new StartFailure(ExitStatus.BAD_CONFIGURATION, refused.line());
            };
        } catch (IOException unknown) {
            throw new StartFailure(ExitStatus.FAILED, "cannot read this host's name and addresses: "
                    + unknown.getMessage());
        }
    }

    /** An IPv6 address cannot be bound until duplicate address detection has passed, which needs a link. */
    private static void requireUsable(InetAddress address) throws StartFailure {
        try (var probe = SocketChannel.open()) {
            probe.bind(new InetSocketAddress(address, 0));
        } catch (IOException tentative) {
            throw new StartFailure(ExitStatus.FAILED, "cannot use the address " + address.getHostAddress() + ": "
                    + tentative.getMessage() + "; check the link, and that no other host has this address");
        }
    }

    /**
     * The sockets on which this cluster's daemons speak to each other.
     *
     * @throws StartFailure when the configuration wants TLS, but there is no usable key or Java forbids it
     */
    public static PeerSockets sockets(Context context, ClusterConfig config) throws StartFailure {
        if (!config.totem().secauth()) {
            LOG.warn("<totem secauth=\"off\"/>: anyone who can reach this node's ports can read and change the"
                    + " cluster's state");
            return PeerSockets.open();
        }
        var sockets = PeerSockets.keyed(keyring(context));
        var forbidden = sockets.tls().filter(_ -> config.nodes().size() > 1).flatMap(TlsSelfTest::problem);
        if (forbidden.isPresent()) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, forbidden.get());
        }
        return sockets;
    }

    /**
     * The cluster keys, which follow changes for as long as the daemon runs. A daemon asks for them once.
     *
     * @throws StartFailure when there is no usable key
     */
    public static Keyring keyring(Context context) throws StartFailure {
        var keys = key(context.paths());
        try {
            KeySocket.open(context.paths(), context.name(), keys);
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, failed.getMessage());
        }
        return keys;
    }

    /**
     * The cluster keys as they are on the disk now.
     *
     * @throws StartFailure when there is no usable one
     */
    public static Keyring key(Paths paths) throws StartFailure {
        try {
            var held = new KeyFiles(paths.authKey()).read();
            ClusterKey.exposure(paths.authKey()).ifPresent(loose -> LOG.warn("{}", loose));
            return new Keyring(held);
        } catch (ClusterKeyException unusable) {
            throw new StartFailure(ExitStatus.NO_KEY, unusable.getMessage());
        }
    }

    /** Its number. */
    public NodeId id() {
        return new NodeId(node.id());
    }

    /** Its name in cluster.conf. */
    public NodeName name() {
        return new NodeName(node.name());
    }
}
