package org.quorate.cman.core.state;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/** An action for the shell to carry out: each once, in the order given. */
public sealed interface MembershipEffect {
    /** The decision as one line; empty for what is only the way to one. */
    default String line() {
        return "";
    }

    /** Goes to all peers of the present view, this one included. */
    record Multicast(CmanMessage message) implements MembershipEffect {}

    /** Goes to one peer of the present view, which may be this one. */
    record SendTo(Peer peer, CmanMessage message) implements MembershipEffect {}

    /** The transport is to install a view of this peer alone, whatever heartbeats it hears. Views may merge later. */
    record LeaveView() implements MembershipEffect {}

    /** Goes to all programs that subscribed. */
    record TellSubscribers(CmanEvent event, String line) implements MembershipEffect {}

    /** Goes to one program. */
    record TellClient(long client, CmanEvent event) implements MembershipEffect {}

    /** Answers a program. */
    record Reply(long client, long request, CmanReply reply) implements MembershipEffect {}

    /** Refuses what a program asked. */
    record Refuse(long client, long request, Refused refused) implements MembershipEffect {
        @Override
        public String line() {
            return "refused: " + refused.line();
        }
    }

    /** The commands are to give this reason for cmand's absence, until it starts again. */
    record NoteRefusal(String why) implements MembershipEffect {}

    /** Later, as an event. */
    record WakeAt(Moment when, MembershipEvent then) implements MembershipEffect {}

    /**
     * This cmand ends at once, nothing closed: the others are to see a failure, unless it never was a member.
     *
     * @param rejoins whether the node comes back by itself if it is not fenced; not where a person has to act first
     */
    record Die(Ground ground, String why, boolean rejoins) implements MembershipEffect {
        public Die(Ground ground, String why) {
            this(ground, why, true);
        }

        @Override
        public String line() {
            return why;
        }
    }

    /** Resets the machine without a sync: an orderly stop would write old blocks to disks that others use by now. */
    record ResetNode() implements MembershipEffect {
        @Override
        public String line() {
            return "resetting this node: it was fenced, and its services may run elsewhere";
        }
    }

    /** Sends SIGKILL to a local daemon, so that its supervisor starts a successor. */
    record KillDaemon(WatchedDaemon daemon) implements MembershipEffect {}

    /** This cmand leaves the transport in order and ends. */
    record LeaveNow(String why) implements MembershipEffect {
        @Override
        public String line() {
            return why;
        }
    }

    /** Whether this node holds state must be found out by a later start, should this one end badly. */
    record MarkState(boolean held) implements MembershipEffect {}

    /** The number of the present epoch, for a later start to count on from. Output to daemons waits for it. */
    record RememberEpoch(long number) implements MembershipEffect {}

    /**
     * Replaces the stored voting records, in the order of these effects.
     *
     * @param ticket for {@link MembershipEvent.RecordsStored}, which follows once no older ones can come back
     */
    record StoreRecords(VotingHistory history, long ticket) implements MembershipEffect {}

    /** The configuration of this version, or a newer one, is to be read; it may take a while to arrive. */
    record ReadConfiguration(int version) implements MembershipEffect {
        @Override
        public String line() {
            return "loading cluster.conf version " + version;
        }
    }

    /** An operation on the watchdog device. All but the test are complete before the core gets its next event. */
    sealed interface OfWatchdog extends MembershipEffect {}

    /** Arms the device and disarms it again; answered like {@link ArmWatchdog}. */
    record TestWatchdog(WatchdogConfig config) implements OfWatchdog {}

    /** Answered with {@link MembershipEvent.WatchdogOpened} or {@link MembershipEvent.WatchdogFailed}. */
    record ArmWatchdog(WatchdogConfig config) implements OfWatchdog {
        @Override
        public String line() {
            return "arming the watchdog " + config.device();
        }
    }

    /** Starts the timeout of the armed device anew. */
    record FeedWatchdog() implements OfWatchdog {}

    /** Stops the armed device. */
    record DisarmWatchdog(String why) implements OfWatchdog {
        @Override
        public String line() {
            return "disarming the watchdog: " + why;
        }
    }

    /** Asks these fence methods for the status of this node; answered with {@link MembershipEvent.AccessTold}. */
    record AskAccess(List<FenceMethod> methods) implements MembershipEffect {}

    /**
     * Worth a warning.
     *
     * @param sign for the record of events, if the warning tells of a member's failure
     */
    record Warn(String line, Optional<ClusterEvent.NodeSuspected> sign) implements MembershipEffect {
        public Warn(String line) {
            this(line, Optional.empty());
        }
    }
}
