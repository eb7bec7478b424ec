package org.quorate.cman.core.state;

import java.time.Duration;
import java.util.List;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;

/** An input to the membership core. */
public sealed interface MembershipEvent {
    /**
     * The transport has a new view. From now on, what is multicast goes to these peers, the sender included.
     *
     * @param view    its name, the same for all that install it
     * @param members this peer among them; their order means nothing
     */
    record ViewInstalled(ViewId view, List<Peer> members) implements MembershipEvent {
        public ViewInstalled {
            members = List.copyOf(members);
        }
    }

    /** A message came; those of one sender come in the order in which they were sent. */
    record Received(Peer from, CmanMessage message) implements MembershipEvent {}

    /**
     * A program of this node asks or tells.
     *
     * @param client     its connection
     * @param request    for the answer; 0 when none is awaited
     * @param what       it asks; that it may ask so was seen to
     * @param wallMillis wall-clock time, for display only
     */
    record ClientAsked(long client, long request, CmanRequest what, long wallMillis) implements MembershipEvent {}

    /** A program's connection is over. */
    record ClientGone(long client) implements MembershipEvent {}

    /**
     * A configuration has been read, at start or later.
     *
     * @param replaced whether it has taken the place of another of the same version
     */
    record ConfigurationRead(Settings settings, boolean replaced) implements MembershipEvent {}

    /** A message of this exchange may be missing. */
    record ExchangeOverdue(ViewId view, int round) implements MembershipEvent {}

    /** The {@link MembershipEffect.StoreRecords} with this ticket is done. */
    record RecordsStored(long ticket) implements MembershipEvent {}

    /** A member may not have stored the record of this ticket. */
    record StoreOverdue(long ticket) implements MembershipEvent {}

    /** News that was not urgent may have waited long enough. */
    record NewsDue() implements MembershipEvent {}

    /** This node may still not be admitted. */
    record AdmissionOverdue() implements MembershipEvent {}

    /** What programs of this node have found wrong with others has been gathered. */
    record ComplaintsGathered() implements MembershipEvent {}

    /**
     * A member that was to end may not have.
     *
     * @param peer it
     * @param why  it was to
     */
    record KillOverdue(Peer peer, String why) implements MembershipEvent {}

    /** Members that have not confirmed the epoch are to be asked again. */
    record ConfirmationOverdue() implements MembershipEvent {}

    /** The local daemons are to be asked for their pulse. */
    record PulseDue() implements MembershipEvent {}

    /** The next member of this epoch is to be looked after. */
    record NeighbourDue(EpochId epoch) implements MembershipEvent {}

    /** Whoever has not answered this attempt to leave says no. */
    record ShutdownOverdue(long attempt) implements MembershipEvent {}

    /** Whoever has not heard that this node leaves will take it for failed. */
    record LeaveOverdue() implements MembershipEvent {}

    /** This node has stayed long enough for the sake of the other members' quorum. */
    record StayOverdue() implements MembershipEvent {}

    /** The quorum device may be silent. */
    record DeviceOverdue() implements MembershipEvent {}

    /** The quorum disk's lease, or the wait for its decision, may have ended. */
    record DiskOverdue() implements MembershipEvent {}

    /** The wait for the remaining nodes after an outage may have ended. */
    record MergeOverdue() implements MembershipEvent {}

    /** The wait for members that a returning node's view has left out may have ended. */
    record StrayViewOverdue() implements MembershipEvent {}

    /** The lease on this node's quorum is to be renewed, and may have ended. */
    record LeaseDue() implements MembershipEvent {}

    /** The watchdog's lease is to be renewed, and the device fed. */
    record WatchdogDue() implements MembershipEvent {}

    /** fenced has cut off a victim's storage, by a method that began in this epoch. */
    record StorageCut(NodeId node, long through) implements MembershipEvent {}

    /** This node's fence methods have answered {@link MembershipEffect.AskAccess}. */
    record AccessTold(Access access) implements MembershipEvent {}

    /** A node's access to its shared disks. */
    enum Access { KEPT, LOST, UNKNOWN }

    /** The watchdog of a victim may have reset it. */
    record ResetDue() implements MembershipEvent {}

    /**
     * The watchdog has passed its test, or is armed.
     *
     * @param timeout the one that its driver has set
     */
    record WatchdogOpened(Duration timeout) implements MembershipEvent {}

    /**
     * The watchdog could not be tested or armed.
     *
     * @param why the cause and the remedy
     */
    record WatchdogFailed(String why) implements MembershipEvent {}
}
