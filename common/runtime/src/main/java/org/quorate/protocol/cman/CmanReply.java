package org.quorate.protocol.cman;

import java.util.List;
import java.util.Optional;

/** A reply from cmand. */
public sealed interface CmanReply {
    /** It is done, or accepted. */
    record Done() implements CmanReply {}

    /**
     * What {@code cman_tool status} shows.
     *
     * @param state           {@code Joining}, {@code Cluster-Member}, {@code Leaving}
     * @param configVersion   of the configuration in use
     * @param clusterName     the cluster's name
     * @param clusterId       its 16-bit number
     * @param epoch           number of the present epoch ("Cluster Generation")
     * @param expectedVotes   the highest of all members
     * @param deviceVotes     votes of the quorum device, -1 without one
     * @param nodeVotes       votes of this node
     * @param flags           words such as {@code 2node}
     * @param subsystems      number of clients and groups
     * @param ports           0 (cman itself), 177 (rgmanager), 178 (qdiskd)
     * @param nodeName        this node
     * @param nodeId          this node
     * @param multicast       addresses that heartbeats go to
     * @param addresses       of this node
     * @param present         the present epoch
     * @param waitsFor        what is missing until this node is admitted, its epoch quorate, or it may take or recover
     *                        locks by the watchdog's rules, in words; empty when nothing is
     * @param warning         the consequences of a quorum disk that is configured and gives no votes; else empty
     * @param countsServices  always true: cmand knows {@link CmanRequest.ReportServices}
     * @param overrideFences  the nodes that are switched off if an administrator makes this epoch quorate; empty if it
     *                        is quorate. The epoch's takeover says whether they stay off
     * @param formerRules     always false: no member of this release decides by other rules than voting records
     */
    record Status(
            String state,
            int configVersion,
            String clusterName,
            int clusterId,
            long epoch,
            int expectedVotes,
            int deviceVotes,
            int nodeVotes,
            List<String> flags,
            int subsystems,
            List<Integer> ports,
            String nodeName,
            int nodeId,
            List<String> multicast,
            List<String> addresses,
            Epoch present,
            String waitsFor,
            String warning,
            boolean countsServices,
            List<String> overrideFences,
            boolean formerRules) implements CmanReply {
        public Status {
            waitsFor = waitsFor == null ? "" : waitsFor;
            warning = warning == null ? "" : warning;
            overrideFences = overrideFences == null ? List.of() : List.copyOf(overrideFences);
        }

        /** The status as cmand gives it. */
        public Status(String state, int configVersion, String clusterName, int clusterId, long epoch,
                int expectedVotes, int deviceVotes, int nodeVotes, List<String> flags, int subsystems,
                List<Integer> ports, String nodeName, int nodeId, List<String> multicast, List<String> addresses,
                Epoch present, String waitsFor, String warning, boolean countsServices, List<String> overrideFences) {
            this(state, configVersion, clusterName, clusterId, epoch, expectedVotes, deviceVotes, nodeVotes, flags,
                    subsystems, ports, nodeName, nodeId, multicast, addresses, present, waitsFor, warning,
                    countsServices, overrideFences, false);
        }

        /** The status of a node on which an override would fence nobody. */
        public Status(String state, int configVersion, String clusterName, int clusterId, long epoch,
                int expectedVotes, int deviceVotes, int nodeVotes, List<String> flags, int subsystems,
                List<Integer> ports, String nodeName, int nodeId, List<String> multicast, List<String> addresses,
                Epoch present, String waitsFor, String warning, boolean countsServices) {
            this(state, configVersion, clusterName, clusterId, epoch, expectedVotes, deviceVotes, nodeVotes, flags,
                    subsystems, ports, nodeName, nodeId, multicast, addresses, present, waitsFor, warning,
                    countsServices, List.of());
        }

        /** The status of a node without a warning. */
        public Status(String state, int configVersion, String clusterName, int clusterId, long epoch,
                int expectedVotes, int deviceVotes, int nodeVotes, List<String> flags, int subsystems,
                List<Integer> ports, String nodeName, int nodeId, List<String> multicast, List<String> addresses,
                Epoch present, String waitsFor) {
            this(state, configVersion, clusterName, clusterId, epoch, expectedVotes, deviceVotes, nodeVotes, flags,
                    subsystems, ports, nodeName, nodeId, multicast, addresses, present, waitsFor, "", false);
        }

        /** The status of a node that waits for nothing. */
        public Status(String state, int configVersion, String clusterName, int clusterId, long epoch,
                int expectedVotes, int deviceVotes, int nodeVotes, List<String> flags, int subsystems,
                List<Integer> ports, String nodeName, int nodeId, List<String> multicast, List<String> addresses,
                Epoch present) {
            this(state, configVersion, clusterName, clusterId, epoch, expectedVotes, deviceVotes, nodeVotes, flags,
                    subsystems, ports, nodeName, nodeId, multicast, addresses, present, "", "", false);
        }

        /** This status with another reason why the node waits. */
        public Status waitingFor(String what) {
            return new Status(state, configVersion, clusterName, clusterId, epoch, expectedVotes, deviceVotes,
                    nodeVotes, flags, subsystems, ports, nodeName, nodeId, multicast, addresses, present, what,
                    warning, countsServices, overrideFences, formerRules);
        }
    }

    /**
     * What {@code cman_tool nodes} shows, in the order of node ids.
     *
     * @param records this node's voting records, in a form that only cmand's own code reads; empty for none
     */
    record Nodes(List<Node> nodes, String records) implements CmanReply {
        public Nodes {
            records = records == null ? "" : records;
        }

        /** Without voting records. */
        public Nodes(List<Node> nodes) {
            this(nodes, "");
        }
    }

    /** A member has been silent for a good part of the token timeout; see {@link CmanRequest.AwaitQuiet}. */
    record Quiet(String node) implements CmanReply {}

    /**
     * A node of cluster.conf, member or not.
     *
     * @param id            its number
     * @param name          its name
     * @param state         {@code Member}, {@code Dead}, {@code Leaving}, {@code Joining} or {@code Disallowed}
     * @param incarnation   number of the epoch in which it joined, 0 if it never was here
     * @param votes         its votes
     * @param expected      what it expects
     * @param joinedAtMillis wall-clock time of its joining; 0 when it is no member
     * @param addresses     its addresses
     * @param lastFencedMillis wall-clock time of its last fencing as this node saw it; 0 if never
     * @param lastFencedHow how, and by which node
     * @param victim        whether it failed and is not fenced yet
     * @param links         the two links to it; empty if the cluster has no second link
     */
    record Node(
            int id,
            String name,
            String state,
            long incarnation,
            int votes,
            int expected,
            long joinedAtMillis,
            List<String> addresses,
            long lastFencedMillis,
            String lastFencedHow,
            boolean victim,
            List<Link> links) {
        public Node {
            links = links == null ? List.of() : List.copyOf(links);
        }

        /** A node of a cluster without a second link. */
        public Node(int id, String name, String state, long incarnation, int votes, int expected, long joinedAtMillis,
                List<String> addresses, long lastFencedMillis, String lastFencedHow, boolean victim) {
            this(id, name, state, incarnation, votes, expected, joinedAtMillis, addresses, lastFencedMillis,
                    lastFencedHow, victim, List.of());
        }

        /** Whether it is in this state. */
        public boolean is(MemberState one) {
            return one.text().equals(state);
        }

        /** This node with these links. */
        public Node withLinks(List<Link> two) {
            return new Node(id, name, state, incarnation, votes, expected, joinedAtMillis, addresses, lastFencedMillis,
                    lastFencedHow, victim, two);
        }
    }

    /**
     * This node's partition, known before the epoch for it is installed; see {@link CmanRequest.AwaitPartition}.
     *
     * @param epoch     the present epoch
     * @param reachable its members with which this node is still in contact, itself included
     * @param records   the voting records that the quorum disk's master is to store in its block; empty for none
     */
    record Partition(Epoch epoch, List<NodeId> reachable, String records) implements CmanReply {
        /** The partition of a node that has not joined. */
        public static final Partition NONE = new Partition(Epoch.NONE, List.of());

        public Partition {
            reachable = reachable == null ? List.of() : List.copyOf(reachable);
            records = records == null ? "" : records;
        }

        /** A partition that has nothing to store. */
        public Partition(Epoch epoch, List<NodeId> reachable) {
            this(epoch, reachable, "");
        }

        /** The request for the next change. */
        public CmanRequest awaitChange() {
            return new CmanRequest.AwaitPartition(epoch.number(), reachable, records);
        }
    }

    /** The nodes that an override has left out, and those that one would leave out now; at most one of each stage. */
    record Exclusions(List<Exclusion> all) implements CmanReply {
        /** No override is a risk. */
        public static final Exclusions NONE = new Exclusions(List.of());

        public Exclusions {
            all = List.copyOf(all);
        }

        /** The exclusion of this stage, if there is one. */
        public Optional<Exclusion> of(Exclusion.Stage stage) {
            return all.stream().filter(one -> one.stage() == stage).findFirst();
        }

        /** Whether cmand need be asked at all: only a node that is absent can be left out. */
        public static boolean arePossible(List<Node> nodes) {
            return nodes.stream().anyMatch(node -> node.id() > 0 && node.is(MemberState.DEAD));
        }
    }

    /** Why the configured watchdog cannot be used; empty if it can, or none is configured. */
    record Watchdog(String problem) implements CmanReply {}

    /** The daemons of all members that do not answer. */
    record Silences(List<SilentDaemon> all) implements CmanReply {
        public Silences {
            all = List.copyOf(all);
        }
    }

    /** The daemon has received a report. */
    record Noted() implements CmanReply {}
}
