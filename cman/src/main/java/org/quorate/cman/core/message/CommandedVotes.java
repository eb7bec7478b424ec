package org.quorate.cman.core.message;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.NodeId;

/**
 * The votes of a quorate epoch in which they differed from cluster.conf, or whose quorum a command had lowered.
 * Restarted nodes count by cluster.conf again, and without this record could become quorate beside members that still
 * count the old way.
 *
 * @param version of cluster.conf in that epoch; another version voids the record
 * @param quorum  of that epoch
 * @param votes   by node id, without the nodes that are known to have left since
 */
public record CommandedVotes(int version, int quorum, SortedMap<Integer, Integer> votes) {
    /** Votes and quorum were those of cluster.conf. */
    public static final CommandedVotes NONE = new CommandedVotes(0, 0, new TreeMap<>());

    public CommandedVotes {
        votes = Collections.unmodifiableSortedMap(votes == null ? new TreeMap<>() : new TreeMap<>(votes));
    }

    public CommandedVotes without(Collection<NodeId> nodes) {
        var rest = new TreeMap<>(votes);
        nodes.forEach(node -> rest.remove(node.number()));
        return new CommandedVotes(version, quorum, rest);
    }

    /** Whether the listed nodes are quorate, given these votes of a quorum disk. */
    public boolean reachQuorum(int diskVotes) {
        return !votes.isEmpty() && votes.values().stream().mapToInt(one -> one).sum() + diskVotes >= quorum;
    }
}
