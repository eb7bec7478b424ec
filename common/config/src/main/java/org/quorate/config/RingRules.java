package org.quorate.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.quorate.config.network.Transport;
import org.quorate.config.xml.Addresses;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Section;

/** Consistency rules for the addresses of the rings. */
final class RingRules {
    private RingRules() {}

    static void check(Section cman, Section clusternodes, CmanConfig config) {
        oneAddress(clusternodes, config.multicast().address());
        altMulticast(cman, config);
        available(cman, clusternodes, config);
    }

    /** A file that no node can start with must not come into force. */
    private static void available(Section cman, Section clusternodes, CmanConfig config) {
        if (config.transport() == Transport.RDMA) {
            cman.problems().add(cman.element().orElseThrow().at(), Problem.Severity.NOTICE, "transport-rdma",
                    "transport rdma is treated as udp", "it runs on IP over InfiniBand");
        }
        for (Section node : clusternodes.children("clusternode")) {
            var address = node.text("name").flatMap(Addresses::literal);
            if (config.transport() == Transport.UDPB && address.filter(Inet6Address.class::isInstance).isPresent()) {
                node.error("broadcast-ipv6", "IPv6 has no broadcast, which transport udpb needs",
                        "set the transport of cman to udp or udpu");
            }
        }
    }

    /** Nodes that listen to different addresses would never meet, and each half would fence the other. */
    private static void oneAddress(Section clusternodes, Optional<InetAddress> ofCluster) {
        for (Section node : clusternodes.children("clusternode")) {
            Optional<Element> multicast = node.element().flatMap(e -> e.child("multicast"));
            Optional<InetAddress> own = multicast.flatMap(e -> e.attribute("addr")).flatMap(Addresses::literal);
            if (own.isPresent() && ofCluster.isPresent() && !own.equals(ofCluster)) {
                node.problems().error(multicast.orElseThrow(), "multicast-address", "multicast address "
                        + own.get().getHostAddress() + " of " + node.subject() + " differs from the cluster's address "
                        + ofCluster.get().getHostAddress(), "all nodes must use the same address");
            }
        }
    }

    private static void altMulticast(Section cman, CmanConfig config) {
        List<Section> rings = cman.children("altmulticast");
        Optional<InetAddress> alt = config.altMulticast().address();
        int port = config.altMulticast().port();
        // A ring takes its port and the one below.
        if (config.transport() != Transport.UDPB && alt.isPresent()
                && alt.get().equals(config.groupAddress(alt.get()))
                && Math.abs(port - config.multicast().port()) < 2) {
            rings.getFirst().error("ring-clash", "altmulticast " + alt.get().getHostAddress() + " port " + port
                    + " overlaps the first ring (port " + config.multicast().port() + ")",
                    "use another address, or a port that differs by at least 2");
        }
    }
}
