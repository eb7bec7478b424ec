package org.quorate.config;

import static org.quorate.config.xml.Problem.Severity.ERROR;
import static org.quorate.config.xml.Problem.Severity.WARNING;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.network.AltName;
import org.quorate.config.network.ClusterId;
import org.quorate.config.network.MulticastConfig;
import org.quorate.config.network.Transport;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Range;
import org.quorate.config.xml.Section;

/**
 * Membership: the section {@code cman}.
 *
 * @param expectedVotes        votes of the complete cluster; those of all nodes and the quorum disk unless written, 1
 *                             in two-node mode
 * @param twoNode              whether one of two nodes is quorate
 * @param transport            how messages travel
 * @param multicast            ring 0
 * @param altMulticast         ring 1, used when nodes have an {@link AltName}
 * @param clusterId            as written, else of the cluster's name
 * @param keyfile              file with the key of the cluster, if another than the usual
 * @param quorumDevPoll        a quorum device silent for so long is lost; the token timeout unless written
 * @param shutdownTimeout      how long a leave waits for those who have a say
 * @param waitForAll           whether nodes that start are quorate only once all have been together
 * @param lastNodeStanding     whether nodes that left or are fenced lose their votes
 */
public record CmanConfig(int expectedVotes, boolean twoNode, Transport transport, MulticastConfig multicast,
        MulticastConfig altMulticast, ClusterId clusterId, Optional<String> keyfile, Duration quorumDevPoll,
        Duration shutdownTimeout, boolean waitForAll, boolean lastNodeStanding) {
    private static final int PORT = 5405;
    private static final int ALT_BROADCAST_PORT = 5407;
    private static final InetAddress EVERYBODY = InetAddress.ofLiteral("255.255.255.255");
    private static final Map<String, Transport> TRANSPORTS = Map.of("udp", Transport.UDP, "udpb", Transport.UDPB,
            "udpu", Transport.UDPU, "rdma", Transport.RDMA);
    private static final Map<String, Boolean> YES_NO = Map.of("yes", true, "no", false);
    private static final Map<String, Boolean> ON_OFF =
            Map.of("yes", true, "on", true, "1", true, "no", false, "off", false, "0", false);

    static CmanConfig of(Section cman, String clusterName, List<NodeConfig> nodes, TotemConfig totem, int diskVotes) {
        Transport transport = transport(cman);
        boolean upgrading = cman.word("upgrading", false, ON_OFF, WARNING, "yes or no");
        MulticastConfig ring0 = ring0(cman, nodes);
        MulticastConfig ring1 = MulticastConfig.of(cman.child("altmulticast"),
                transport == Transport.UDPB ? ALT_BROADCAST_PORT : PORT, ring0.ttl());
        SchemaSection values = SchemaSection.of(cman);
        boolean twoNode = values.flag("two_node");
        values.check("ccsd_poll", "startup_config_timeout", "max_queued", "disallowed", "debug_mask",
                "disable_openais");
        int allVotes = nodes.stream().mapToInt(NodeConfig::votes).sum() + diskVotes;
        return new CmanConfig(
                cman.number("expected_votes", twoNode ? 1 : allVotes,
                        Range.POSITIVE.codes("expected-votes", "expected-votes-range")),
                twoNode, transport, ring0, ring1, clusterId(cman, clusterName, upgrading), cman.text("keyfile"),
                values.time("quorum_dev_poll", totem.token()), values.time("shutdown_timeout"),
                values.flag("wait_for_all"), values.flag("last_node_standing"));
    }

    private static Transport transport(Section cman) {
        boolean broadcast = cman.word("broadcast", false, YES_NO, WARNING, "yes or no");
        Transport transport = cman.word("transport", broadcast ? Transport.UDPB : Transport.UDP, TRANSPORTS, ERROR,
                "udp, udpb, udpu or rdma");
        if (broadcast && transport != Transport.UDPB) {
            cman.error("broadcast-transport", "broadcast=\"yes\" excludes transport "
                    + Problem.quoted(cman.text("transport").orElse("")), "remove one of them");
        }
        return transport;
    }

    private static ClusterId clusterId(Section cman, String clusterName, boolean upgrading) {
        boolean hash = cman.word("hash_cluster_id", false, ON_OFF, WARNING, "yes or no");
        ClusterId derived = hash && !upgrading ? ClusterId.hashed(clusterName) : ClusterId.of(clusterName);
        return new ClusterId(cman.number("cluster_id", derived.value(), Range.of(1, 65535)));
    }

    /** The address may stand with each node instead, as in RHEL 4; the nodes would not meet if those differed. */
    private static MulticastConfig ring0(Section cman, List<NodeConfig> nodes) {
        MulticastConfig written = MulticastConfig.of(cman.child("multicast"), PORT, 1);
        Optional<InetAddress> ofNodes = nodes.stream().flatMap(node -> node.multicast().stream())
                .flatMap(multicast -> multicast.address().stream()).findFirst();
        return written.withAddress(written.address().or(() -> ofNodes))
                .withPort(cman.number("port", written.port(), Range.PORT));
    }

    /** Where ring 0 sends to, for a node with this address of its own: the family is that of the nodes' addresses. */
    public InetAddress groupAddress(InetAddress own) {
        return groupAddress(multicast, clusterId, own);
    }

    /** Where ring 1 sends to. */
    public InetAddress altGroupAddress(InetAddress own) {
        return groupAddress(altMulticast, clusterId.next(), own);
    }

    private InetAddress groupAddress(MulticastConfig ring, ClusterId id, InetAddress own) {
        if (transport == Transport.UDPB) {
            return EVERYBODY;
        }
        return ring.address().orElseGet(() -> own instanceof Inet6Address ? id.ipv6Multicast() : id.ipv4Multicast());
    }
}
