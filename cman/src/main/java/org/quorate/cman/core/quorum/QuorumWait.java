package org.quorate.cman.core.quorum;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;

/** The reason why members are not quorate, whatever votes they have. */
public enum QuorumWait {
    NONE,
    /** wait_for_all is set, and the nodes have not all been together yet. */
    ALL_NODES,
    /** Absent nodes may be quorate by {@link CommandedVotes}. */
    COMMANDED_VOTES;

    /**
     * Computes it.
     *
     * @param whole whether all nodes have been together since one of these started
     */
    static QuorumWait of(List<NodeReport> nodes, boolean whole, Votes votes, Settings settings) {
        if (!whole && nodes.stream().anyMatch(NodeReport::waitForAll) && nodes.stream().noneMatch(NodeReport::formed)) {
            return ALL_NODES;
        }
        boolean mayHaveRival = votes.quorum().reached() && !VoteChange.anyOrder(votes.changes(), nodes)
                && nodes.stream().allMatch(node -> node.rules() > 0 && !node.twoNode())
                && (votes.lost() || nodes.stream().noneMatch(NodeReport::quorate));
        var absent = remembered(nodes).without(nodes.stream().map(NodeReport::id).toList());
        return mayHaveRival && absent.version() == Agreement.version(nodes)
                && absent.reachQuorum(votes.device() > 0 ? 0 : settings.disk().votes()) ? COMMANDED_VOTES : NONE;
    }

    /** The record of the latest quorate epoch, from the node that has seen most since. */
    static CommandedVotes remembered(List<NodeReport> nodes) {
        return Collections.max(nodes, Comparator.comparingLong(NodeReport::lastQuorate)
                .thenComparingLong(NodeReport::seen)).commanded();
    }
}
