package org.quorate.cman.core.former;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Survivors;

/**
 * The choice of the nodes that go on when partitions meet. Two that hold state may hold what only one may, so the
 * weaker one's nodes exit.
 *
 * <p>A side is what has gone on together. Having skipped an epoch does not make a side of its own: a view may change
 * before everybody has completed its exchange. Only having lost somebody does.
 */
final class PartitionMerge {
    private static final Comparator<List<NodeReport>> QUORATE_FIRST =
            Comparator.comparing(side -> side.stream().noneMatch(NodeReport::quorate));
    private static final Comparator<List<NodeReport>> MOST_VOTES =
            Comparator.comparing(side -> -side.stream().mapToInt(NodeReport::votes).sum());
    private static final Comparator<List<NodeReport>> LOWEST_ID = Comparator.comparing(side -> side.getFirst().id());

    /** Who has gone on furthest is asked first whom he went with. */
    private static final Comparator<NodeReport> BY_LAST_EPOCH = Comparator
            .comparing((NodeReport node) -> -node.last())
            .thenComparing(NodeReport::id);

    private PartitionMerge() {}

    static Survivors of(List<NodeReport> nodes) {
        var ranked = split(nodes).stream().filter(side -> side.stream().anyMatch(NodeReport::stateful))
                .sorted(QUORATE_FIRST.thenComparing(MOST_VOTES).thenComparing(LOWEST_ID)).toList();
        var mustDie = ranked.stream().skip(1).flatMap(List::stream).filter(NodeReport::stateful)
                .sorted(Comparator.comparing(NodeReport::id)).toList();
        return new Survivors(nodes.stream().filter(n -> !mustDie.contains(n)).toList(), mustDie,
                (ranked.isEmpty() ? nodes : ranked.getFirst()).getFirst());
    }

    /** All nodes by the side they are of, each side in the order of ids. */
    private static List<List<NodeReport>> split(List<NodeReport> nodes) {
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
