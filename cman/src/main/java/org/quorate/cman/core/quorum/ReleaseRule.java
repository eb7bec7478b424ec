package org.quorate.cman.core.quorum;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.NodeReport;

/**
 * The rule that a cluster spans only this release and the one before it. Releases up to 0.2.0 have no voting records,
 * and a node of 0.3.0 decides by their rules when it meets one. This release lacks those rules, so it must never
 * install an epoch from such an exchange: each side would come to another quorum.
 *
 * <p>The older nodes admit a node of this release whatever it says. Its report gives it no votes by their rules.
 *
 * @param nodes all peers of one cluster in an exchange
 */
record ReleaseRule(List<NodeReport> nodes) {
    static boolean isTooOld(NodeReport node) {
        return node.rules() < NodeReport.FIRST_WITH_RECORDS;
    }

    static RejectedPeer refusalOf(NodeReport old) {
        return new RejectedPeer(old, RejectedPeer.Remedy.UPGRADE, 0,
                "release " + releaseOf(old) + " is too old for this cluster; upgrade " + old.name());
    }

    /** The nodes that know voting records. */
    List<NodeReport> recent() {
        return nodes.stream().filter(node -> !isTooOld(node)).toList();
    }

    /** Why the nodes of this release must stay out; empty if the admitted nodes go on by voting records. */
    Optional<String> obstacle(List<NodeReport> admitted) {
        var old = nodes.stream().filter(ReleaseRule::isTooOld).toList();
        if (old.isEmpty()) {
            return withoutRecord(admitted).map(node -> node.name() + " still follows the quorum rules of release 0.2.0;"
                    + " restart cman on that node, then start this one again");
        }
        return prevail(admitted, old) ? Optional.empty() : Optional.of(old.getFirst().name() + " runs release "
                + releaseOf(old.getFirst()) + ", which is too old for a rolling upgrade to this one; upgrade one"
                + " release at a time, or stop all nodes and upgrade them together");
    }

    /**
     * Whether the admitted nodes go on without the old ones. Their cluster must have a record, which shows that it was
     * upgraded and has left these behind. Old nodes that may run services give way only to members that act under one.
     */
    private boolean prevail(List<NodeReport> admitted, List<NodeReport> old) {
        if (recent().stream().anyMatch(node -> node.rules() == NodeReport.FIRST_WITH_RECORDS)) {
            return false;
        }
        return old.stream().noneMatch(node -> node.quorate() || node.stateful())
                ? admitted.stream().anyMatch(node -> !node.voting().history().formed().isEmpty())
                : admitted.stream().anyMatch(node -> node.quorate() && node.voting().recordedIn() == node.last());
    }

    /** A node of 0.3.0 keeps the old rules after the last old node has gone, until it has been quorate again. */
    private static Optional<NodeReport> withoutRecord(List<NodeReport> admitted) {
        long recorded = admitted.stream().mapToLong(node -> node.voting().recordedIn()).max().orElse(0);
        return admitted.stream().filter(node -> node.voting().unrecordedIn() > recorded).findFirst();
    }

    private static String releaseOf(NodeReport old) {
        return old.rules() == 0 ? "0.1.0" : "0.2.0";
    }
}
