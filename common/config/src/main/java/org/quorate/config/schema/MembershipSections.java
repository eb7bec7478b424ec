package org.quorate.config.schema;

import static org.quorate.config.schema.Occurs.ANY;
import static org.quorate.config.schema.Occurs.AT_MOST_ONCE;
import static org.quorate.config.schema.Occurs.ONCE;

/** The nodes, how they talk and who is a member: what cmand reads. */
final class MembershipSections {
    private MembershipSections() {}

    static ElementRule cman() {
        return ElementRule.of("cman", AT_MOST_ONCE, "cmand", "membership and votes", """
                expected_votes | int 1.. | sum of all votes | now | total votes of all nodes and the quorum disk
                two_node | flag | 0 | now | either node may go on alone; needs exactly two nodes with one vote each
                wait_for_all | flag | 0 | daemon | after start-up, wait for all nodes; implied by watchdog-only nodes
                last_node_standing | flag | 0 | now | nodes that left or are fenced lose their votes until they return
                transport | word udp udpb udpu rdma | udp | cluster | multicast, broadcast, unicast, Infiniband
                broadcast | word yes no | no | cluster | yes means transport udpb
                port | int 2..65535 | multicast/@port | cluster | UDP port; the TCP port is 100 higher
                cluster_id | int 1..65535 | hash of the name | cluster | numeric id of the cluster
                hash_cluster_id | word yes no on off 1 0 | no | cluster | derive cluster_id with the stronger hash
                keyfile | path | /etc/cluster/authkey | old never | file of the cluster key
                quorum_dev_poll | ms 0.. | token | now | timeout of a quorum device other than qdiskd's
                shutdown_timeout | ms 0.. | 5000 | now | how long a leave waits for local daemons to agree
                ccsd_poll | ms 0.. | 1000 | old never | interval of polling for a new configuration version
                startup_config_timeout | s 0.. | 0 | old never | how long to wait at start for a newer version
                max_queued | int 1.. | 128 | old never | maximum number of events queued for one client
                disallowed | flag | 0 | old never | mark a node that rejoins with state instead of killing it
                upgrading | word yes no on off 1 0 | no | cluster | rolling upgrade from the previous RHCS generation
                debug_mask | int 0.. | 0 | old never | subsystems to debug (RHEL 5)
                disable_openais | flag | 0 | old never | accepted for compatibility, ignored
                nodename | host name | - | old never | internal to RHCS's cman; do not set it
                """,
                ElementRule.of("multicast", AT_MOST_ONCE, "cmand", "multicast settings", """
                        addr | multicast address | derived | cluster | destination of cluster messages
                        port | int 2..65535 | 5405 | cluster | UDP port; cman/@port overrides it
                        ttl | int 0..255 | 1 | daemon | multicast time to live, in hops
                        """),
                ElementRule.of("altmulticast", AT_MOST_ONCE, "cmand", "ignored: the second link uses unicast", """
                        addr | multicast address | derived | old never | destination of cluster messages
                        port | int 2..65535 | 5405, with broadcast 5407 | old never | receive port
                        ttl | int 0..255 | that of multicast | old never | multicast time to live, in hops
                        """));
    }

    static ElementRule uidgid() {
        return ElementRule.of("uidgid", ANY, "-", "access to corosync's socket; ignored", """
                uid | user name | - | old never | user
                gid | group name | - | old never | group
                """);
    }

    static ElementRule totem() {
        return ElementRule.of("totem", AT_MOST_ONCE, "cmand", "failure detection and encryption", """
                token | ms 1.. | 10000 | now | token timeout: a member that is silent this long has failed
                join | ms 0.. | 60 | old never | wait for join messages
                consensus | ms 0.. | token + 2000; two nodes: token / 5 | old never | time to agree on a view
                fail_recv_const | int 1.. | 2500 | old never | rotations without a message before a new view
                token_retransmits_before_loss_const | int 1.. | 20 | old never | resends before the token is lost
                seqno_unchanged_const | int 1.. | 30 | old never | idle rotations before merge detection
                miss_count_const | int 1.. | 5 | old never | token visits before a retransmission is requested
                netmtu | bytes 1.. | 1500 | old never | network frame size
                window_size | int 1.. | 50 | old never | messages per rotation; at most 256000 / netmtu
                max_messages | int 1.. | 17 | old never | messages per node and rotation; at most 256000 / netmtu
                rrp_mode | word none active passive | passive with altnames, else none | old never | use of two rings
                rrp_problem_count_threshold | int 1.. | 3 | old never | problems until a ring is faulty
                rrp_problem_count_mcast_threshold | int 1.. | 10 x the above | old never | the same for multicast
                rrp_problem_count_timeout | ms 0.. | 2000 | old never | time until a problem is forgotten
                rrp_autorecovery_check_timeout | ms 0.. | 1000 | old never | how often a faulty ring is tried
                secauth | word on off | on | cluster | authenticate and encrypt messages
                keyfile | path | that of cman | old never | file of the cluster key
                transport | none | - | old never | not allowed here; set it on cman
                """,
                ElementRule.of("interface", ANY, "cmand", "a ring's network; ignored, node names select it", """
                        ringnumber | int 0..1 | 0 | old never | number of the ring
                        bindnetaddr | address | - | old never | network of the ring
                        mcastaddr | multicast address | - | old never | destination of cluster messages
                        mcastport | int 1..65535 | - | old never | receive port
                        broadcast | word yes no | no | old never | use broadcast instead of multicast
                        """));
    }

    static ElementRule clusternodes() {
        ElementRule altname = ElementRule.of("altname", AT_MOST_ONCE, "cmand", "second link; on all nodes or none", """
                name | host name | - | required now | the node's name or address on the second network
                port | int 2..65535 | altmulticast/@port | old never | receive port
                mcast | multicast address | altmulticast/@addr | old never | destination of cluster messages
                ttl | int 0..255 | altmulticast/@ttl | old never | multicast time to live, in hops
                """);
        ElementRule multicast = ElementRule.of("multicast", AT_MOST_ONCE, "cmand", "per-node multicast of RHEL 4", """
                addr | multicast address | - | old cluster | must match cman/multicast
                interface | interface | - | old cluster | network interface for heartbeats
                """);
        return ElementRule.of("clusternodes", ONCE, "all", "the nodes of the cluster", "",
                ElementRule.of("clusternode", ANY, "all", "a node", """
                        name | host name | - | required now | node name; must resolve to a non-loopback address
                        nodeid | 1 to 2147483647 | - | required cluster | unique; 1 to 16 with a quorum disk
                        votes | 0 to 255 | 1 | now | the node's votes
                        weight | int 0.. | 1 | old never | share of lock mastering; ignored
                        maintenance | word 0 1 soft | 0 | now newer | drain it; soft admits a service that needs it
                        capacity | text | - | now newer | room for the needs of services, such as memory=64G cpu=16
                        """, altname, multicast,
                        ElementRule.of("fence", AT_MOST_ONCE, "fenced", "how to fence the node", "",
                                ElementRule.of("method", ANY, "fenced", "a method, tried in order; at most 8", """
                                        name | text | - | required now | method name, unique within the node
                                        """, device())),
                        ElementRule.of("unfence", AT_MOST_ONCE, "cmand", "how to restore access", "", device())));
    }

    private static ElementRule device() {
        return ElementRule.of("device", ANY, "fenced", "a device to operate; all must succeed, at most 8", """
                name | text | - | required now | name of a fencedevice
                option | text | - | old now | old name of action
                """).andOthers();
    }
}
