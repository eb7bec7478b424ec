package org.quorate.protocol.cman;

import java.util.List;
import org.quorate.wire.Asks;

/** A request to cmand. All but queries want root. */
public sealed interface CmanRequest {
    /**
     * Sends this client all {@link CmanEvent}s from now on, the present epoch first. Answered with
     * {@link CmanReply.Done}.
     *
     * @param hasSay whether it is asked before this node leaves the cluster
     */
    record Subscribe(boolean hasSay) implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * Makes this client the node's member of a group; a new epoch will say so. The connection's end is an unclean
     * leave of the group (not of the node).
     *
     * @param group    such as {@code fence}, {@code dlm}, {@code rgmanager}
     * @param stateful whether this daemon now holds what another node must not be given: if it dies so, the whole
     *                 node must be cut off, and cmand leaves the cluster at once without saying so
     */
    record JoinGroup(String group, boolean stateful) implements CmanRequest, Asks<CmanReply.Done> {}

    /** Takes this client out of a group; it holds nothing any more. */
    record LeaveGroup(String group) implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * Says whether this client holds what another node must not be given (locks, running services). While it does,
     * losing the connection without {@link LeaveGroup} takes the node out of the cluster. With a watchdog, the answer
     * waits until that protects the node.
     *
     * @param dormant whether it holds no lock all the same, and takes none until a later request without this mark is
     *                answered. The watchdog is then disarmed
     */
    record HoldState(String group, boolean held, boolean dormant) implements CmanRequest, Asks<CmanReply.Done> {
        /** The request of a client that may take a lock whenever it holds state. */
        public HoldState(String group, boolean held) {
            this(group, held, false);
        }
    }

    /**
     * Says how many services run on this node; of two partitions that cannot merge, the one with more goes on. Told,
     * not asked, and only to a cmand whose status says that it counts them.
     */
    record ReportServices(int running) implements CmanRequest {}

    /**
     * Sends to a group; told, not asked. Dropped where {@code epoch} is not the present one.
     *
     * @param to 0 for all members, or one node's id
     */
    record Send(String group, long epoch, int to, byte[] payload) implements CmanRequest {}

    /**
     * Sends to all of a group, but only after members with a quorum of votes have confirmed that they are still in
     * {@code epoch}. Later messages may overtake it. Dropped when the epoch ends, or if it may not fence.
     * If cmand has stood still for a token timeout in this epoch, the message ends the epoch.
     */
    record SendConfirmed(String group, long epoch, byte[] payload) implements CmanRequest {}

    /** A victim is cut off (or its failure is settled otherwise); see {@link CmanEvent.NodeFenced}. */
    record ReportFenced(NodeId node, long through, String how) implements CmanRequest, Asks<CmanReply.Done> {}

    /** This client's answer to {@link CmanEvent.ShutdownAsked}. */
    record AnswerShutdown(long attempt, boolean yes) implements CmanRequest {}

    /** Asks for {@link CmanReply.Status}. */
    record StatusQuery() implements CmanRequest, Asks<CmanReply.Status> {}

    /** Asks for {@link CmanReply.Nodes}. */
    record NodesQuery() implements CmanRequest, Asks<CmanReply.Nodes> {}

    /** Takes this node out of the cluster ({@code cman_tool leave}); answered once it is decided. */
    record Leave(boolean force, boolean remove) implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * Makes a node end its cmand at once ({@code cman_tool kill}), so that it is fenced. If its cmand does not react,
     * the other members go on without it.
     *
     * @param node its name
     * @param why  what a daemon found wrong with it, for the log; empty for an administrator's order. With a reason it
     *             is a complaint: where nodes complain of each other, the fewest die that end all complaints
     */
    record Kill(String node, String why) implements CmanRequest, Asks<CmanReply.Done> {
        public Kill {
            why = why == null ? "" : why;
        }

        /** The order of an administrator. */
        public Kill(String node) {
            this(node, "");
        }
    }

    /** {@code cman_tool expected -e}. */
    record SetExpectedVotes(int expected) implements CmanRequest, Asks<CmanReply.Done> {}

    /** {@code cman_tool votes -v}; empty name: this node. */
    record SetVotes(String node, int votes) implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * {@code cman_tool version -r}: all members take the configuration of this version into use; 0 means the one
     * that this node's ccsd has.
     */
    record ActivateConfiguration(int version) implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * Adds the quorum device, or gives it other votes (qdiskd). It counts from the first poll on.
     *
     * @param name  a device or label, that of no node
     * @param votes 1..255
     */
    record RegisterDevice(String name, int votes) implements CmanRequest, Asks<CmanReply.Done> {}

    /** Says whether the quorum device is alive; one not heard of for {@code quorum_dev_poll} is lost. */
    record PollDevice(boolean alive) implements CmanRequest, Asks<CmanReply.Done> {}

    /** Takes the quorum device out; it must not be alive. */
    record UnregisterDevice() implements CmanRequest, Asks<CmanReply.Done> {}

    /**
     * Waits for a member that has been silent for a good part of the token timeout, though not yet long enough to count
     * as failed; answered with {@link CmanReply.Quiet}. One program at a time is told.
     */
    record AwaitQuiet() implements CmanRequest, Asks<CmanReply.Quiet> {}

    /** A member's fence device says that it is off: it counts as failed at once. Told, not asked. */
    record ReportOff(String node) implements CmanRequest {}

    /**
     * Registers the quorum disk and says, for a limited time, what it means for this node (qdiskd). It replaces the
     * lease before it. The number of votes comes from cluster.conf.
     *
     * @param name       a device or label, that of no node
     * @param granted    the votes count while all these members are reachable. Otherwise, and if there are none, this
     *                   node stands by: cmand waits for the disk's decision before it gives up quorum
     * @param untilNanos the end of the lease on this machine's monotonic clock, so that a delayed request cannot
     *                   extend it; a moment in the past withdraws the lease
     * @param stores     whether this qdiskd can store {@link CmanReply.Partition#records}, and has read the disk as its
     *                   master
     * @param records    the voting records in all status blocks, from the master's latest cycle that wrote its block
     *                   and then read no other claim; empty if the disk has none, or may have lost some
     */
    record LeaseDevice(String name, List<NodeId> granted, long untilNanos, boolean stores, List<String> records)
            implements CmanRequest, Asks<CmanReply.Done> {
        /** The group that a qdiskd joins once it has written to its disk. */
        public static final String GROUP = "qdisk";

        public LeaseDevice {
            name = name == null ? "" : name;
            granted = granted == null ? List.of() : List.copyOf(granted);
            records = records == null ? List.of() : List.copyOf(records);
        }
    }

    /**
     * Waits until the epoch, its reachable members or the records to store differ from these; answered with
     * {@link CmanReply.Partition}. One program at a time is told.
     */
    record AwaitPartition(long epoch, List<NodeId> reachable, String records) implements CmanRequest,
            Asks<CmanReply.Partition> {
        public AwaitPartition {
            reachable = reachable == null ? List.of() : List.copyOf(reachable);
            records = records == null ? "" : records;
        }
    }

    /** Asks what an override risks. */
    record ExclusionsQuery() implements CmanRequest, Asks<CmanReply.Exclusions> {}

    /** Asks whether the configured watchdog can be used. */
    record WatchdogQuery() implements CmanRequest, Asks<CmanReply.Watchdog> {}

    /** Asks for the daemons that do not answer. */
    record SilencesQuery() implements CmanRequest, Asks<CmanReply.Silences> {}

    /**
     * A victim is cut off from its storage and may still run. That settles its failures up to this epoch only together
     * with the wait for its watchdog.
     */
    record ReportCutOff(NodeId node, long through) implements CmanRequest, Asks<CmanReply.Noted> {}
}
