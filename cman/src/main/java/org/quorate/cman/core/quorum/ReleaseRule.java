package org.quorate.cman.core.quorum;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.VotingRecord;

/**
 * The rule that a cluster spans only this release and the one before it. The last release admits its own
 * predecessor, and this one does not. So it must never install an epoch from an exchange with both: each side would
 * come to another record.
 *
 * <p>The older nodes admit a node of this release whatever it says. Its report gives it no votes by the rules of 0.2.0,
 * and it never tells any of them that it has stored a record.
 *
 * @param nodes all peers of one cluster in an exchange
 */
record ReleaseRule(List<NodeReport> nodes) {
    static boolean isTooOld(NodeReport node) {
        return node.rules() < NodeReport.LAST_RELEASE;
    }

    static RejectedPeer refusalOf(NodeReport old) {
        return new RejectedPeer(old, RejectedPeer.Remedy.UPGRADE, 0,
                "release " + releaseOf(old) + " is too old for this cluster; upgrade " + old.name());
    }

    /** The nodes of this release and the one before it. */
    List<NodeReport> recent() {
        return nodes.stream().filter(node -> !isTooOld(node)).toList();
    }

    /** Why the nodes of this release must stay out; empty if the admitted nodes go on. */
    Optional<String> obstacle(List<NodeReport> admitted) {
        var old = nodes.stream().filter(ReleaseRule::isTooOld).toList();
        if (old.isEmpty()) {
            return Optional.empty();
        }
        return prevail(admitted, old) ? Optional.empty() : Optional.of(old.getFirst().name() + " runs release "
                + releaseOf(old.getFirst()) + ", which is too old for a rolling upgrade to this one; upgrade one"
                + " release at a time, or stop all nodes and upgrade them together");
    }

    /**
     * Whether the admitted nodes go on without the old ones. They must have a later record, which shows that their
     * cluster has left these behind. Old nodes that may run services give way only to members that act under one.
     */
    private boolean prevail(List<NodeReport> admitted, List<NodeReport> old) {
        if (runs(NodeReport.BEFORE_LAST_RELEASE) && runs(NodeReport.LAST_RELEASE)) {
            return false;
        }
        boolean idle = old.stream().noneMatch(node -> node.quorate() || node.stateful());
        return idle && lastFormed(admitted) > lastFormed(old)
                || admitted.stream().anyMatch(node -> node.quorate() && node.voting().recordedIn() == node.last());
    }

    private boolean runs(int rules) {
        return nodes.stream().anyMatch(node -> node.rules() == rules);
    }

    /** The number of the latest record that these nodes know to have formed; -1 for none. */
    private static long lastFormed(List<NodeReport> some) {
        return some.stream().filter(node -> node.rules() >= NodeReport.FIRST_WITH_RECORDS)
                .flatMap(node -> node.voting().history().formed().stream())
                .mapToLong(VotingRecord::number).max().orElse(-1);
    }

    private static String releaseOf(NodeReport old) {
        return "0." + (old.rules() < NodeReport.FIRST_WITH_RECORDS ? old.rules() + 1 : old.rules()) + ".0";
    }
}
