package org.quorate.cman.core.message;

import java.util.List;
import java.util.SortedMap;
import org.quorate.api.cman.NodeId;
import org.quorate.wire.Positional;

/**
 * An administrator's change of votes. It travels in the exchange, so that all who complete that apply it in the
 * same epoch, also those whom it has not reached itself; and it lets quorum sink.
 *
 * @param epoch number of the epoch in which it was asked for; it counts in the one that follows, or not at all
 * @param by    the node where it was asked for; 0 when no administrator did, but the quorum device changed
 * @param node  the node whose votes change; 0 when it is about what is expected
 * @param value votes
 */
public record VoteChange(long epoch, int by, int node, int value) implements Positional {
    /** {@code cman_tool votes}. */
    public static VoteChange votes(long epoch, NodeId by, NodeId node, int votes) {
        return new VoteChange(epoch, by.number(), node.number(), votes);
    }

    /** {@code cman_tool expected}. */
    public static VoteChange expected(long epoch, NodeId by, int expected) {
        return new VoteChange(epoch, by.number(), 0, expected);
    }

    /** The quorum device has other votes: nothing but that quorum may sink. */
    public static VoteChange device(long epoch, NodeId node, int votes) {
        return new VoteChange(epoch, 0, node.number(), votes);
    }

    /**
     * The changes that count in the epoch to be: those made in the last one, and those made before it for members that
     * have skipped an epoch. While members come from several partitions, or some have been lost of which nobody knew
     * then, nothing new counts.
     */
    public static List<VoteChange> counting(List<NodeReport> nodes, boolean lost) {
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
    public static List<VoteChange> of(NodeReport node, List<VoteChange> changes, List<NodeReport> nodes) {
        long last = latest(nodes);
        return changes.isEmpty() || nodes.stream().anyMatch(z -> z.last() == last && z.lastHad(node))
                ? changes
                : List.of();
    }

    /** Whether any of them is new, so that quorum may sink. */
    public static boolean anyNew(List<VoteChange> changes, List<NodeReport> nodes) {
        long last = latest(nodes);
        return changes.stream().anyMatch(c -> c.epoch() == last);
    }

    /** Whether an administrator ordered any of them, knowing who is here. */
    public static boolean anyOrder(List<VoteChange> changes, List<NodeReport> nodes) {
        return anyNew(changes.stream().filter(c -> c.by() > 0).toList(), nodes);
    }

    private static long latest(List<NodeReport> nodes) {
        return nodes.stream().mapToLong(NodeReport::last).max().orElse(0);
    }

    private boolean isNewTo(NodeReport node) {
        return node.last() > 0 && epoch >= node.last();
    }

    /** A node's votes after these changes. */
    public static int votesOf(NodeReport node, int before, List<VoteChange> changes) {
        return changes.stream()
                .filter(c -> c.node() == node.id().number() && c.isNewTo(node))
                .mapToInt(VoteChange::value)
                .reduce((_, later) -> later)
                .orElse(before);
    }

    /** How many votes more these changes give to members than this node expected them to have. */
    public static int moreVotes(NodeReport node, SortedMap<NodeId, Integer> votes, List<VoteChange> changes) {
        int more = 0;
        for (int i = 0; !changes.isEmpty() && i < node.lastVotes().size(); i++) {
            var id = node.lastMembers().get(i).id();
            if (votes.containsKey(id) && changes.stream().anyMatch(c -> c.node() == id.number() && c.isNewTo(node))) {
                more += votes.get(id) - node.lastVotes().get(i);
            }
        }
        return more;
    }

    /** What a node expects after these changes: only where it was asked for may it rise, others are lowered. */
    public static int expectedBy(NodeReport node, List<VoteChange> changes) {
        int expected = node.expected();
        for (var change : changes) {
            if (change.node() == 0 && change.isNewTo(node)) {
                expected = change.by() == node.id().number() ? change.value() : Math.min(expected, change.value());
            }
        }
        return expected;
    }
}
