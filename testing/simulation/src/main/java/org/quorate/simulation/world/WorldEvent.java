package org.quorate.simulation.world;

import java.util.List;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.time.Moment;

/** An event of the simulated world, invisible to the cluster: what invariants are judged by. */
public sealed interface WorldEvent {
    /** A machine has power again. */
    record PoweredOn(NodeId node, int boot) implements WorldEvent {}

    /** A machine has no power any more, and nothing runs on it. */
    record PoweredOff(NodeId node) implements WorldEvent {}

    /** A resource may be running on a machine from now on: its agent has begun to start it. */
    record ResourceStarted(NodeId node, String service, String resource) implements WorldEvent {}

    /** A resource does not run any more. */
    record ResourceStopped(NodeId node, String service, String resource) implements WorldEvent {}

    /** A service that can move while it runs has moved, as its agent says. */
    record ServiceMoved(NodeId from, NodeId to, String service, String resource) implements WorldEvent {}

    /** A cmand believes in an epoch from now on. */
    record EpochInstalled(NodeId node, Epoch epoch) implements WorldEvent {}

    /** A cmand ended or left: it believes in no epoch any more. */
    record CmandEnded(NodeId node) implements WorldEvent {}

    /**
     * A program on a machine was told that it has a lock, or has asked for less than it had.
     *
     * @param program name of its process
     */
    record LockHeld(NodeId node, String program, LockResource resource, LockMode mode) implements WorldEvent {}

    /** A program on a machine has given a lock up. */
    record LockReleased(NodeId node, String program, LockResource resource) implements WorldEvent {}

    /** A process ended, whatever ended it. */
    record ProcessEnded(NodeId node, String process) implements WorldEvent {}

    /** A cmand was told that a node's failures through an epoch are settled. */
    record ReportedFenced(NodeId at, NodeId node, long through, String how, NodeId by) implements WorldEvent {}

    /** What explains something else, or concerns only a rule of its own. */
    sealed interface Explaining extends WorldEvent {}

    /** A fence agent switched a suspended machine on, which goes on with the memory that it had. */
    record Resumed(NodeId node, NodeId by) implements Explaining {}

    /** A fence device has ended one boot of a node, by an order that another node gave during one of its boots. */
    record PowerCut(NodeId node, int boot, NodeId by, int bootOfSender) implements Explaining {}

    /** A fence device told a node that another is off. That was wrong if the machine ran when the device looked. */
    record CalledOff(NodeId node, NodeId toldTo, boolean wrongly) implements Explaining {}

    /** An agent failed, or took too long. */
    record AgentFailed(NodeId node, String service, String resource, String operation) implements Explaining {}

    /** These records give services to a node now, as its own rgmanager sees them. */
    record OwnRecordsChanged(NodeId node, List<ServiceRecord> records) implements Explaining {}

    /** What a node's rgmanager has written down for its successor was replaced by an older copy. */
    record NotesRolledBack(NodeId node) implements Explaining {}

    /** A primary's agent asks the cluster to store its next count of commits. */
    record CountBegun(NodeId node, long count) implements Explaining {}

    /** A node's disk has this count now. */
    record CountStored(NodeId node, long count) implements Explaining {}

    /** An administrator accepts the data of a node, while these nodes' rgmanagers take part. */
    record Forced(NodeId node, List<NodeId> present) implements Explaining {}

    /** The cluster has confirmed to a primary's agent that its count of commits is stored. */
    record CountConfirmed(NodeId node, long count) implements Explaining {}

    /** An agent has read that count as its node is promoted. */
    record CountRead(NodeId node, long count) implements Explaining {}

    /** The messages of the daemons' groups. */
    sealed interface GroupTraffic extends Explaining {}

    /** A daemon has given its cmand a message for its whole group, in that cmand's epoch. No number comes twice. */
    record GroupTold(NodeId node, String group, int message) implements GroupTraffic {}

    /** A cmand has passed a message to a daemon that has been in the group since the epoch began. */
    record GroupHeard(NodeId node, String group, int message) implements GroupTraffic {}

    /** The administrator gave an order for a service. */
    record Ordered(ServiceRequest order, String service) implements Explaining {}

    /** The administrator's order for a service ended, well or not. */
    record OrderEnded(ServiceRequest order, String service, ServiceResult result) implements Explaining {}

    /** A cmand started, under the number that others know this start by. */
    record CmandStarted(NodeId node, long incarnation) implements Explaining {}

    /** A cmand has begun to store a new voting record. */
    record RecordProposed(NodeId node, VotingRecord record) implements Explaining {}

    /** A cmand has a new view, and so has left its epoch, although it shows that until the exchange has ended. */
    record ViewEntered(NodeId node, List<NodeId> members) implements Explaining {}

    /** A cmand was told that the wait for a node's watchdog has settled its failures through an epoch. */
    record WaitedOut(NodeId at, NodeId node, long through) implements Explaining {}

    /** A cmand has told the others that it leaves and holds nothing. */
    record SaidGoodbye(NodeId node) implements Explaining {}

    /** A fault disturbs these nodes from now until that moment. No nodes stand for the whole cluster. */
    record Disturbed(List<NodeId> nodes, Moment until) implements Explaining {}

    /** The administrator locked or unlocked starts. */
    record StartsLocked(boolean locked) implements Explaining {}

    /** Another cluster.conf is in force. */
    record ConfigurationChanged(int version) implements Explaining {}

    /** A qdiskd gave the disk's votes to its cmand, or withdrew them if {@code until} is not after {@code now}. */
    record DiskVotesLeased(NodeId node, long incarnation, Moment now, Moment until) implements Explaining {}

    /** A master's eviction of one incarnation of a qdiskd has reached the disk. */
    record Evicted(NodeId by, long incarnation, Moment now) implements Explaining {}
}
