package org.quorate.cman.core.former;

import java.util.List;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.Settings;

/** The part of a member's state that only the former rules read. It is kept current under either set of rules. */
public final class FormerState {
    private final LocalVotes votes = new LocalVotes();
    /** For each member of the last epoch, the number of the epoch it was in before that one. */
    private List<Long> lastTold = List.of();
    /** The highest number of a quorate epoch this node has heard of, 0 for none; stored on disk. */
    private long lastQuorate;
    /** The highest number of a quorate epoch whose failures this node knows; 0 after a restart. */
    private long informed;
    /** Whether this node, or a member it has met, has seen all configured nodes in one epoch. */
    private boolean whole;
    /** The votes of epoch {@link #lastQuorate}, if a command changed them or the quorum; stored on disk. */
    private CommandedVotes commanded;

    /** The state of a node that starts with these stored values. */
    public FormerState(long lastQuorate, CommandedVotes commanded, Settings settings) {
        this.lastQuorate = lastQuorate;
        this.commanded = commanded;
        votes.configure(settings);
    }

    /**
     * Takes over an agreement by the former rules.
     *
     * @param left the nodes that have left cleanly with it
     */
    public void install(FormerAgreement agreement, NodeReport self, Settings settings, List<NodeId> left) {
        count(agreement, agreement.quorate());
        votes.agree(agreement, self);
        whole = agreement.whole();
        commanded = agreement.commanded(settings).without(left);
    }

    /**
     * Takes over an agreement by other rules.
     *
     * @param informs      whether its members know all nodes that may hold locks
     * @param withoutVotes the absent nodes whose votes are not expected
     */
    public void follow(Agreement agreement, NodeReport self, boolean informs, List<NodeName> withoutVotes) {
        count(agreement, informs);
        votes.follow(agreement, self, withoutVotes);
        commanded = CommandedVotes.NONE;
    }

    private void count(Agreement agreement, boolean informs) {
        var nodes = agreement.nodes();
        lastTold = nodes.stream().map(NodeReport::last).toList();
        lastQuorate = informs ? agreement.number() : FormerAgreement.heardOf(nodes);
        informed = informs ? agreement.number() : nodes.stream().mapToLong(NodeReport::informed).max().orElse(0);
    }

    /**
     * Forgets a lowered quorum on a clean leave, and returns whether there was one. Clusters are shut down with
     * {@code leave remove} on one node after the other, and any majority must be able to start afterwards.
     */
    public boolean forgetLoweredQuorum(Settings settings) {
        if (commanded.votes().isEmpty() || !FormerAgreement.areConfigured(commanded, settings)) {
            return false;
        }
        commanded = CommandedVotes.NONE;
        return true;
    }

    public LocalVotes votes() {
        return votes;
    }

    public List<Long> lastTold() {
        return lastTold;
    }

    public long lastQuorate() {
        return lastQuorate;
    }

    public long informed() {
        return informed;
    }

    public boolean whole() {
        return whole;
    }

    public CommandedVotes commanded() {
        return commanded;
    }
}
