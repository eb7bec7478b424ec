package org.quorate.cman.core.former;

import java.util.List;
import java.util.SortedMap;
import org.quorate.api.cman.NodeId;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;

/** The effect of administrators' changes on the votes of an exchange. */
final class VoteChanges {
    private VoteChanges() {}

    /**
     * The changes that count in the epoch to be: those made in the last one, and those made before it for members that
     * have skipped an epoch. While members come from several partitions, or some have been lost of which nobody knew
     * then, nothing new counts.
     */
    static List<VoteChange> counting(List<NodeReport> nodes, boolean lost) {
        if (nodes.stream().allMatch(n -> n.changes().isEmpty())) {
            return List.of();
        }
        long last = latest(nodes);
        boolean together = nodes.stream()
                .filter(n -> n.last() > 0)
                .allMatch(n -> nodes.stream().filter(z -> z.last() == last).allMatch(z -> z.lastHad(n)));
        return nodes.stream()
                .filter(n -> n.last() == last)
                .flatMap(n -> n.changes().stream())
                .filter(c -> c.epoch() < last || together && !lost)
                .distinct()
                .toList();
    }

    /** Those that a node may have missed; one from another partition has missed none. */
    static List<VoteChange> of(NodeReport node, List<VoteChange> changes, List<NodeReport> nodes) {
        long last = latest(nodes);
        return changes.isEmpty() || nodes.stream().anyMatch(z -> z.last() == last && z.lastHad(node))
                ? changes
                : List.of();
    }

    /** Whether any of them is new, so that quorum may sink. */
    static boolean anyNew(List<VoteChange> changes, List<NodeReport> nodes) {
        long last = latest(nodes);
        return changes.stream().anyMatch(c -> c.epoch() == last);
    }

    /** Whether an administrator ordered any of them, knowing who is here. */
    static boolean anyOrder(List<VoteChange> changes, List<NodeReport> nodes) {
        return anyNew(changes.stream().filter(c -> c.by() > 0).toList(), nodes);
    }

    private static long latest(List<NodeReport> nodes) {
        return nodes.stream().mapToLong(NodeReport::last).max().orElse(0);
    }

    private static boolean isNewTo(VoteChange change, NodeReport node) {
        return node.last() > 0 && change.epoch() >= node.last();
    }

    /** A node's votes after these changes. */
    static int votesOf(NodeReport node, int before, List<VoteChange> changes) {
        return changes.stream()
                .filter(c -> c.node() == node.id().number() && isNewTo(c, node))
                .mapToInt(VoteChange::value)
                .reduce((_, later) -> later)
                .orElse(before);
    }

    /** How many votes more these changes give to members than this node expected them to have. */
    static int moreVotes(NodeReport node, SortedMap<NodeId, Integer> votes, List<VoteChange> changes) {
        int more = 0;
        for (int i = 0; !changes.isEmpty() && i < node.lastVotes().size(); i++) {
            var id = node.lastMembers().get(i).id();
            if (votes.containsKey(id) && changes.stream().anyMatch(c -> c.node() == id.number() && isNewTo(c, node))) {
                more += votes.get(id) - node.lastVotes().get(i);
            }
        }
        return more;
    }

    /** What a node expects after these changes: only where it was asked for may it rise, others are lowered. */
    static int expectedBy(NodeReport node, List<VoteChange> changes) {
        int expected = node.expected();
        for (var change : changes) {
            if (change.node() == 0 && isNewTo(change, node)) {
                expected = change.by() == node.id().number() ? change.value() : Math.min(expected, change.value());
            }
        }
        return expected;
    }
}
