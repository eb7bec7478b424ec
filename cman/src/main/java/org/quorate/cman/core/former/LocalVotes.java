package org.quorate.cman.core.former;

import java.util.ArrayList;
import java.util.List;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.Settings;

/** This node's own votes, what it expects, and what it has agreed to. */
public final class LocalVotes {
    private static final int KEPT = 16;

    /** The latest changes in force, at most {@link #KEPT}, then those requested since the last epoch. */
    private final List<VoteChange> changes = new ArrayList<>();
    /** Whether {@link #changes} has grown since it was last reported. */
    private boolean unreported;
    /** As cluster.conf or an administrator last said; they count from the next epoch that may decide so. */
    private int votes;
    /** As they counted in the last epoch; below 0 before the first. */
    private int counted = -1;
    /** The expected votes that this node reports: from cluster.conf, then as each epoch agreed. */
    private int expected;
    /** The quorum of the last epoch that counted this node; {@link Votes} lowers it only by a decision. */
    private int ratchet;
    /** The last config_version that all members used in an epoch that could decide on votes; 0 for none. */
    private int agreedVersion;
    /** The config_version that {@link #votes} and {@link #expected} started from. */
    private int version;
    /** Nodes whose votes were taken out of the count and that have not been taken in again. */
    private List<NodeName> out = List.of();

    /** Takes over what the configuration says; what an administrator said before is void with the old version. */
    public void configure(Settings settings) {
        version = settings.version();
        votes = settings.votes();
        expected = settings.expectedVotes();
    }

    /** What an administrator asks for; it comes into force with the next epoch, or not at all. */
    public void change(VoteChange change) {
        if (!changes.contains(change)) {
            changes.add(change);
            unreported = true;
        }
    }

    void agree(FormerAgreement agreement, NodeReport self) {
        changes.clear();
        // Kept for members that skip this epoch, as long as that may matter.
        var inForce = agreement.votes().changes();
        changes.addAll(inForce.subList(Math.max(0, inForce.size() - KEPT), inForce.size()));
        if (agreement.votes().out().contains(self.name())) {
            // The others do not count on this node, and it decided nothing with them.
            return;
        }
        out = List.copyOf(agreement.votes().out());
        ratchet = agreement.votes().quorum().needed();
        // A configuration that was read while the exchange went on has other votes, which no change was about.
        counted = agreement.votes().of().get(self.id());
        boolean decided = agreement.votes().decided();
        if (self.configVersion() == version) {
            votes = decided ? counted : votes;
            expected = agreement.votes().expects().get(self.id());
        }
        int agreed = Agreement.version(agreement.nodes());
        agreedVersion = agreed > 0 && decided ? agreed : agreedVersion;
    }

    /** Takes over the votes of an epoch by other rules, for the case that a node of 0.2.0 joins. */
    void follow(Agreement agreement, NodeReport self, List<NodeName> withoutVotes) {
        changes.clear();
        expected = agreement.tally().expected();
        ratchet = agreement.tally().quorum().needed();
        if (agreement.quorate()) {
            out = withoutVotes;
            counted = agreement.tally().members().get(self.id());
            votes = counted;
            agreedVersion = Math.max(agreedVersion, Agreement.version(agreement.nodes()));
        }
    }

    public int votes() {
        return votes;
    }

    public int counted() {
        return counted < 0 ? votes : counted;
    }

    public int expected() {
        return expected;
    }

    public List<NodeName> out() {
        return out;
    }

    public int ratchet() {
        return ratchet;
    }

    public int agreedVersion() {
        return agreedVersion;
    }

    /**
     * Whether a change of the present epoch has not been reported yet. Once is enough: an exchange may end without a
     * new epoch, and would then be repeated without end.
     */
    public boolean hasNews(long epoch) {
        return unreported && changes.stream().anyMatch(change -> change.epoch() == epoch);
    }

    /** The changes for this node's next report. */
    public List<VoteChange> changes() {
        return List.copyOf(changes);
    }

    public void reported() {
        unreported = false;
    }
}
