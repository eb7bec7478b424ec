package org.quorate.cman.core.message;

import java.util.List;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.wire.peer.Digest;

/** A message between cmands. All but {@link Submit} and {@link Ordered} may come twice or late without harm. */
public sealed interface CmanMessage {
    /**
     * What a member says of itself.
     *
     * @param view       the view that this is about
     * @param round      1 for the view as such; one more whenever a member has something new to say
     * @param complaints of those without whom it wants to go on
     */
    record Info(ViewId view, int round, NodeReport node, List<Complaint> complaints) implements CmanMessage {
        public Info {
            complaints = complaints == null ? List.of() : List.copyOf(complaints);
        }

        /** Whether its sender has said the other one later. */
        public boolean isOlderThan(Info other) {
            return view.number() < other.view.number() || view.equals(other.view) && round < other.round;
        }
    }

    /**
     * An {@link Info} without the parts that its receivers probably hold.
     *
     * @param shared the digest of its {@link SharedState}
     */
    record Summary(Info rest, Digest shared) implements CmanMessage {}

    /** The sender uses this version of cluster.conf from now on. */
    record UsesVersion(int version) implements CmanMessage {}

    /** Asks a member for its {@link Info} of this round, which did not come. */
    record AskInfo(ViewId view, int round) implements CmanMessage {}

    /**
     * The sender has stored the record that the exchange of this round came to.
     *
     * @param quiet how long the absent nodes have had no confirmation from it
     */
    record Stored(ViewId view, int round, QuietTimes quiet) implements CmanMessage {
        public Stored {
            quiet = quiet == null ? QuietTimes.NONE : quiet;
        }
    }

    /**
     * Asks a member for its {@link Stored} of this round, which did not come.
     *
     * @param patient whether the sender understands {@link StillStoring}, as every member does
     */
    record AskStored(ViewId view, int round, boolean patient) implements CmanMessage {}

    /** The sender agrees to the record of this round, but its disk has not taken that yet. */
    record StillStoring(ViewId view, int round) implements CmanMessage {}

    /**
     * Hands a group message to the node that orders them.
     *
     * @param place among those of its sender in this epoch, from 1
     */
    record Submit(EpochId epoch, String group, int to, byte[] payload, long place) implements CmanMessage {}

    /**
     * A group message in its place in the order, from the node that orders them to all.
     *
     * @param place among all of this epoch, from 1
     */
    record Ordered(EpochId epoch, NodeId from, String group, int to, byte[] payload, long place)
            implements CmanMessage {}

    /** A node leaves and holds nothing any more; answered with {@link LeaveHeard}. */
    record Leaving(FailureRecord standing) implements CmanMessage {}

    /** The sender knows now that the node leaves. */
    record LeaveHeard(long incarnation) implements CmanMessage {}

    /** A node is to end its cmand at once; without a reason, because an administrator said so. */
    record Kill(NodeId node, NodeId by, String why) implements CmanMessage {
        public Kill {
            why = why == null ? "" : why;
        }
    }

    /** A message about daemons that do not answer. */
    sealed interface OfSilence extends CmanMessage {}

    /** The silent daemons of the sender's node; repeated while there are any. */
    record Silences(List<SilentDaemon> daemons) implements OfSilence {
        public Silences {
            daemons = daemons == null ? List.of() : List.copyOf(daemons);
        }
    }

    /** A recovery or a lock on the sender's node waits for this daemon of the receiver. */
    record Awaits(WatchedDaemon daemon) implements OfSilence {}

    /** The sender keeps quorum without the receiver, whose time is up by its own {@link Silences}. */
    record RemovalAgreed() implements OfSilence {}

    /** All members are to use this version of cluster.conf, or a newer one. */
    record Activate(int version) implements CmanMessage {}

    /**
     * Asks whether the sender is still a member; answered with {@link Confirmed}, or not at all.
     *
     * @param record      the number of the record that it has installed
     * @param askedNanos  the time on its monotonic clock
     * @param asMember    whether it asks only if the last record has it as a member
     * @param countsLater whether it also needs a majority of the records that it has stored since. Later records then
     *                    do no harm as long as all have it as a member
     */
    record AskConfirmation(NodeName node, long record, long askedNanos, boolean asMember, boolean countsLater)
            implements CmanMessage {}

    /**
     * The sender has stored no record that stands against the question of that time.
     *
     * @param withDisk whether it is the master of a quorum disk of which the same is true
     * @param asMember whether it says only that the asker is still a member; no watchdog may be fed for that
     */
    record Confirmed(long askedNanos, boolean withDisk, boolean asMember) implements CmanMessage {}
}
