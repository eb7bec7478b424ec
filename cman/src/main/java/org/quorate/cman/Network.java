package org.quorate.cman;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.link.Interfaces;
import org.quorate.cman.link.SecondLink;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.network.NodeMulticast;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;
import org.quorate.daemon.ThisNode;

/**
 * The interface and address by which this node takes part. Its link may come later than the node.
 *
 * @param device that heartbeats go over
 * @param source address of it to send from
 * @param second the second link, which is enough to join
 */
record Network(NetworkInterface device, InetAddress source, SecondLink second) {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

    /** The interface that cluster.conf names, or the one with the node's address. */
    static Network of(ThisNode node, InetAddress group, SecondLink second) throws StartFailure, IOException {
        var wanted = node.node().multicast().flatMap(NodeMulticast::networkInterface);
        var device = wanted.isPresent() ? NetworkInterface.getByName(wanted.get())
                : NetworkInterface.getByInetAddress(node.address());
        var alternative = second.ownAddress();
        if (device == null && wanted.isEmpty() && alternative.isPresent()) {
            var other = NetworkInterface.getByInetAddress(alternative.get());
            if (other != null) {
                return new Network(other, node.address(), second);
            }
        }
        if (device == null) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, "cluster.conf: clusternode " + node.node().name()
                    + ": multicast interface " + wanted.orElse("") + " does not exist on this host");
        }
        return new Network(device, source(device, node, group), second);
    }

    /** The address of the interface to send from: the node's own where it lies there, else one of the same family. */
    private static InetAddress source(NetworkInterface device, ThisNode node, InetAddress group) throws StartFailure {
        var own = device.inetAddresses().filter(address -> address.equals(node.address())).findFirst();
        return own.or(() -> device.inetAddresses()
                        .filter(address -> address instanceof Inet6Address == group instanceof Inet6Address)
                        .findFirst())
                .orElseThrow(() -> new StartFailure(ExitStatus.BAD_CONFIGURATION, "interface " + device.getName()
                        + " has no address from which to send to " + group.getHostAddress()
                        + "; bring it up, or correct cluster.conf"));
    }

    /** Why nothing can be sent now, in words for the log; none when either link's interface is up and has a link. */
    Optional<String> obstacle() {
        return Interfaces.obstacle(source).filter(_ -> !second.isUsable());
    }

    /** Waits until nothing is in the way. */
    void await() {
        while (obstacle().isPresent()) {
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(LOOK_AGAIN);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("ended while waiting for the network", ending);
        }
    }

    /** The names of all nodes of a configuration. */
    static List<String> names(ClusterConfig config) {
        return config.nodes().stream().map(NodeConfig::name).toList();
    }
}
