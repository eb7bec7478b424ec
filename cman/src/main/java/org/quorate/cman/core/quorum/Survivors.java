package org.quorate.cman.core.quorum;

import java.util.List;
import org.quorate.cman.core.message.NodeReport;

/**
 * The nodes that go on when partitions meet.
 *
 * @param nodes   the members to be, in the order of their ids
 * @param mustDie hold state that may conflict with that of the members
 * @param judge   the member in whose name they are told so
 */
public record Survivors(List<NodeReport> nodes, List<NodeReport> mustDie, NodeReport judge) {
    /**
     * Whether the members know that this start of a node was fenced, and it may still hold locks. Its services may then
     * run elsewhere too. A fencing does not count once the node has been a member of a later record.
     */
    public boolean knowFenced(NodeReport node) {
        boolean reported = nodes.stream().flatMap(member -> member.voting().fencings().stream())
                .anyMatch(fencing -> fencing.holder().is(node.name(), node.incarnation()));
        boolean settled = nodes.stream().flatMap(member -> member.standings().stream())
                .filter(known -> known.name().equals(node.name()) && known.lost() == node.incarnation())
                .anyMatch(known -> known.fenced() && !known.victim() && known.settled() > node.voting().recordedIn());
        return !node.voting().dormant() && (reported || settled);
    }
}
