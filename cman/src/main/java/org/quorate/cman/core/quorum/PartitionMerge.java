package org.quorate.cman.core.quorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.cman.core.message.NodeReport;

/**
 * The choice of the nodes that go on when partitions meet. Partitions with state merge if none has been quorate
 * without the other: only a quorate partition grants a lost node's locks anew, so all their locks are still compatible.
 * Otherwise two of them may hold what only one may, and the weaker one's nodes exit.
 *
 * <p>A side is what has gone on together. Having skipped an epoch does not make a side of its own: a view may change
 * before everybody has completed its exchange. Only having lost somebody does.
 *
 * @param survivors the members to be, in the order of their ids
 * @param mustDie   hold state and are not of the side that goes on
 * @param judge     lowest node of the side that goes on
 * @param reunited  whether the side that goes on is made of several that hold state
 */
public record PartitionMerge(List<NodeReport> survivors, List<NodeReport> mustDie, NodeReport judge,
        boolean reunited) {
    private static final Comparator<List<NodeReport>> QUORATE_FIRST =
            Comparator.comparing(side -> side.stream().noneMatch(NodeReport::quorate));
    private static final Comparator<List<NodeReport>> MOST_VOTES =
            Comparator.comparing(side -> -side.stream().mapToInt(NodeReport::votes).sum());
    private static final Comparator<List<NodeReport>> MOST_SERVICES =
            Comparator.comparing(side -> -side.stream().mapToInt(NodeReport::services).sum());
    private static final Comparator<List<NodeReport>> LOWEST_ID = Comparator.comparing(side -> side.getFirst().id());

    /** Who has gone on furthest is asked first whom he went with. */
    private static final Comparator<NodeReport> BY_LAST_EPOCH = Comparator
            .comparing((NodeReport node) -> -node.last())
            .thenComparing(NodeReport::id);

    static PartitionMerge of(List<NodeReport> nodes) {
        var sides = split(nodes).stream().filter(side -> side.stream().anyMatch(NodeReport::stateful)).toList();
        if (sides.size() <= 1) {
            return new PartitionMerge(nodes, List.of(), (sides.isEmpty() ? nodes : sides.getFirst()).getFirst(), false);
        }
        boolean allMerge = nodes.stream().allMatch(node -> node.rules() >= NodeReport.MERGING_RULES);
        var ranked = (allMerge ? reunite(sides) : sides).stream().sorted(strength(nodes, allMerge)).toList();
        var mustDie = ranked.stream()
                .skip(1)
                .flatMap(List::stream)
                .filter(NodeReport::stateful)
                .sorted(Comparator.comparing(NodeReport::id))
                .toList();
        var survivors = nodes.stream().filter(n -> !mustDie.contains(n)).toList();
        var winner = ranked.getFirst();
        return new PartitionMerge(survivors, mustDie, winner.getFirst(), !sides.contains(winner));
    }

    /** Strongest first. All members must rank alike, so an older one among them means the older order. */
    private static Comparator<List<NodeReport>> strength(List<NodeReport> nodes, boolean allMerge) {
        if (!allMerge) {
            return QUORATE_FIRST.thenComparing(MOST_VOTES).thenComparing(LOWEST_ID);
        }
        // A node that wakes from a pause still reports the quorum and the services that others have taken over.
        return QUORATE_FIRST
                .thenComparing(side -> side.stream().anyMatch(b -> nodes.stream().anyMatch(a -> a.knowsFenced(b))))
                .thenComparing(MOST_VOTES).thenComparing(MOST_SERVICES).thenComparing(LOWEST_ID);
    }

    /** Joins each side to the first one before it that it has not diverged from. */
    private static List<List<NodeReport>> reunite(List<List<NodeReport>> sides) {
        var united = new ArrayList<List<NodeReport>>();
        for (var side : sides) {
            united.stream().filter(other -> !diverged(side, other)).findFirst()
                    .ifPresentOrElse(other -> other.addAll(side), () -> united.add(new ArrayList<>(side)));
        }
        united.forEach(side -> side.sort(Comparator.comparing(NodeReport::id)));
        return united;
    }

    private static boolean diverged(List<NodeReport> one, List<NodeReport> other) {
        return one.stream().filter(NodeReport::stateful).anyMatch(a -> other.stream().filter(NodeReport::stateful)
                .anyMatch(b -> wentOnWithout(a, b) || wentOnWithout(b, a)));
    }

    private static boolean wentOnWithout(NodeReport a, NodeReport b) {
        return !a.lastQuorumHad(b) || a.knowsFenced(b);
    }

    /** All nodes by the side they are of, each side in the order of ids. */
    static List<List<NodeReport>> split(List<NodeReport> nodes) {
        if (cameTogether(nodes)) {
            return List.of(nodes.stream().sorted(Comparator.comparing(NodeReport::id)).toList());
        }
        var sides = new ArrayList<List<NodeReport>>();
        for (var node : nodes.stream().sorted(BY_LAST_EPOCH).toList()) {
            var alone = new ArrayList<>(List.of(node));
            sides.stream()
                    .filter(side -> together(side, alone, nodes))
                    .findFirst()
                    .ifPresentOrElse(side -> side.add(node), () -> sides.add(alone));
        }
        for (int i = 0; i < sides.size(); i++) {
            for (int j = i + 1; j < sides.size(); j++) {
                if (together(sides.get(i), sides.get(j), nodes)) {
                    sides.get(i).addAll(sides.remove(j));
                    // The larger side may go together with what the smaller did not.
                    j = i;
                }
            }
        }
        sides.forEach(side -> side.sort(Comparator.comparing(NodeReport::id)));
        return sides;
    }

    /** The usual case, found without comparing each with each. */
    private static boolean cameTogether(List<NodeReport> nodes) {
        var last = nodes.getFirst().lastMembers();
        return nodes.stream().allMatch(n -> n.lastMembers().equals(last))
                && last.containsAll(nodes.stream().map(NodeReport::start).toList());
    }

    private static boolean together(List<NodeReport> one, List<NodeReport> other, List<NodeReport> all) {
        boolean linked = one.stream().anyMatch(a -> other.stream().anyMatch(b -> a.lastHad(b) || b.lastHad(a)));
        return linked && one.stream().noneMatch(a -> other.stream().anyMatch(b -> lost(a, b, all) || lost(b, a, all)));
    }

    /**
     * Whether that loss still stands: one who was in an epoch with both knows better, unless it was lost afterwards.
     * Numbers do not tell which was first: who misses the end of an exchange may count from less than it had.
     */
    private static boolean lost(NodeReport a, NodeReport b, List<NodeReport> all) {
        return !a.lastHad(b)
                && a.lost(b)
                && all.stream().noneMatch(c -> c.lastHadAsItIs(a) && c.lastHad(b));
    }
}
