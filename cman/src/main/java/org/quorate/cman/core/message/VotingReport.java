package org.quorate.cman.core.message;

import java.util.List;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * The part of a report from which quorum is decided by voting records.
 *
 * @param history      the records that the node keeps
 * @param diskStores   whether the node is the master of a quorum disk that stores records
 * @param disk         the records on that disk
 * @param settings     of its cluster.conf, so that members decide alike while an update is under way
 * @param fencings     that were reported to it, and that no formed record has taken in yet
 * @param orders       of an administrator on this node, given in its last epoch
 * @param takeover     that was under way in its last epoch
 * @param tookOverWith the members of its last quorate takeover; empty if it has installed a record since
 * @param recordedIn   the number of the last epoch that it installed with a formed record; 0 for none
 * @param unrecordedIn always 0; it keeps the later fields in their places
 * @param services     the number of services that run on it
 * @param watchdog     what it promises about its watchdog
 * @param keepers      that its rgmanager has asked for in its last epoch; {@link Keepers#NONE} if it has not
 * @param dormant      whether it has no lock, in an epoch without quorum
 * @param hasCutRival  whether that takeover is the race of a pair, in which it has cut off the other's storage
 * @param raceMillis   for how long it has been fencing the other in such a race, at least 1; 0 if it has not begun
 * @param heedsFencing whether it decides by {@code raceMillis}, which release 0.6.0 does not
 */
public record VotingReport(VotingHistory history, boolean diskStores, VotingHistory disk, VoteSettings settings,
        List<Fencing> fencings, List<VoteChange> orders, TakeoverState takeover, List<NodeName> tookOverWith,
        long recordedIn, long unrecordedIn, int services, SelfFencing watchdog, Keepers keepers, boolean dormant,
        boolean hasCutRival, long raceMillis, boolean heedsFencing) implements Positional {

    /** The stand-in for a node that is too old to send one. */
    public static final VotingReport NONE = new VotingReport(VotingHistory.BLANK, false, VotingHistory.BLANK,
            new VoteSettings(List.of(), 0, 0, 0, false, false, false, false), List.of(), List.of(),
            TakeoverState.NONE, List.of(), 0, 0, 0, SelfFencing.NONE);

    public VotingReport {
        fencings = List.copyOf(fencings);
        orders = List.copyOf(orders);
        tookOverWith = List.copyOf(tookOverWith);
        watchdog = watchdog == null ? SelfFencing.NONE : watchdog;
        keepers = keepers == null ? Keepers.NONE : keepers;
    }

    /** The report of a node that asks for no keepers, is not dormant, and knows nothing of fencing in a race. */
    public VotingReport(VotingHistory history, boolean diskStores, VotingHistory disk, VoteSettings settings,
            List<Fencing> fencings, List<VoteChange> orders, TakeoverState takeover, List<NodeName> tookOverWith,
            long recordedIn, long unrecordedIn, int services, SelfFencing watchdog) {
        this(history, diskStores, disk, settings, fencings, orders, takeover, tookOverWith, recordedIn, unrecordedIn,
                services, watchdog, Keepers.NONE, false, false, 0, false);
    }
}
