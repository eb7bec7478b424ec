package org.quorate.cman.core.decision;

import java.util.List;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.protocol.cman.Takeover;

/**
 * Rule 8: when rule 3 may be skipped, and which takeovers are forbidden in return. A takeover is safe because the
 * nodes that it has switched off are cold afterwards. Where cold nodes go on by their old records, they must never
 * have a majority of those records, so members without that majority must not take over by themselves.
 */
final class ColdStartRule {

    private ColdStartRule() {}

    /** Whether a majority of the records goes on although none of its members is warm. */
    static boolean skipsRule3(Partition partition) {
        return partition.settings().startsCold() && !waitsForAll(partition) && !partition.isTwoNode()
                && partition.expected() / 2 >= partition.settings().sum() / 2;
    }

    /** Whether a cluster whose nodes have no record forms its first one without switching off the absent nodes. */
    static boolean skipsFirstTakeover(Partition partition) {
        return partition.history().formed().isEmpty() && partition.settings().cleanStart() && skipsRule3(partition);
    }

    /**
     * Whether {@code wait_for_all} holds the members back. Cold members cannot tell a dead node from one that has
     * overridden them. Having met a running node does not help, because an epoch without quorum passes on no record.
     */
    static boolean waitsForAll(Partition partition) {
        var members = partition.members();
        return members.stream().anyMatch(NodeReport::waitForAll) && !partition.isWarm() && !partition.isComplete();
    }

    /** Whether the members may begin or continue the takeover that the policy has chosen. */
    static boolean permits(Takeover.Kind kind, Partition partition) {
        if (partition.isOrdered()) {
            return true;
        }
        if (waitsForAll(partition)) {
            return false;
        }
        if (!partition.settings().startsCold() || partition.isTwoNode()) {
            return true;
        }
        if (isFirstStart(kind, partition)) {
            return true;
        }
        boolean permitted = partition.isComplete() || partition.hasMajority()
                || partition.members().size() == 1 && partition.isWarm() && partition.hasHalfOfTwoVoters();
        assert !permitted || partition.history().all()
                .noneMatch(record -> isMajority(partition.absent(), record.votes(), partition))
                : "the nodes absent from " + partition.names() + " could start again without them";
        return permitted;
    }

    /**
     * A pending record is enough to show that the cluster may have run, as a quorum disk seldom has a formed one. A
     * minority needs {@code cman_tool join -e}, which counts as an order.
     */
    private static boolean isFirstStart(Takeover.Kind kind, Partition partition) {
        var history = partition.history();
        return history.isBlank() && partition.isMajorityOfFile()
                || history.formed().isEmpty() && kind == Takeover.Kind.ORDERED;
    }

    /** Whether these absent nodes have a majority of the votes, with the quorum disk unless the members have that. */
    static boolean isMajority(List<ConfiguredNode> absent, VoteTable votes, Partition partition) {
        var names = absent.stream().map(ConfiguredNode::name).toList();
        return !names.isEmpty() && votes.isMajority(names, partition.diskMaster().isEmpty());
    }
}
