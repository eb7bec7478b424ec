package org.quorate.postgres.core;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.postgres.CommitHolders;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.PrimaryRecord;

/**
 * The states of the other nodes in the record, as one of its nodes sees them while there is no primary.
 *
 * @param positions where their WAL ends, for those that have published it
 * @param proven    whether this node and those together have every acknowledged commit
 * @param possible  whether that is so once the running instances have published theirs
 * @param missing   the members that have no usable instance
 */
record Survey(SortedMap<String, Long> positions, boolean proven, boolean possible, List<String> missing) {
    static Survey of(ClusterView view, Copy copy) {
        var record = view.record();
        var positions = new TreeMap<String, Long>();
        if (copy.isForked()) {
            // It had the proof before its last promotion, and no primary has run since.
            return new Survey(positions, true, true, List.of());
        }
        for (String node : record.nodes()) {
            var state = view.state(node);
            if (!node.equals(view.self()) && state.equals(NodeState.at(record.generation(), state.position()))) {
                positions.put(node, state.position());
            }
        }
        Predicate<String> known = node -> node.equals(view.self()) || positions.containsKey(node);
        Predicate<String> running = node -> node.equals(view.self()) || view.state(node).hasCopy();
        return new Survey(positions, suffices(record, known), suffices(record, running),
                record.members().stream().filter(running.negate()).toList());
    }

    static boolean suffices(PrimaryRecord record, Predicate<String> present) {
        return new CommitHolders(record.primary(), record.members()).suffice(present);
    }

    /** The highest position; 0 if there is none. */
    long goal() {
        return positions.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** The other nodes whose WAL ends at the goal or before it. No member can have more than its primary. */
    Stream<String> boundedByGoal(ClusterView view) {
        boolean primaryHasTold = positions.containsKey(view.record().primary());
        return view.record().nodes().stream().sorted().filter(node -> positions.containsKey(node)
                || primaryHasTold && !node.equals(view.self()) && view.state(node).equals(NodeState.REPLICA));
    }

    /** A node at the goal. A member is preferred, since the last primary may have no server. */
    String best(PrimaryRecord record) {
        return record.nodes().reversed().stream().filter(node -> positions.getOrDefault(node, -1L) == goal())
                .findFirst().orElseThrow();
    }

    /** For a node that may lack commits. */
    static String waitingFor(PrimaryRecord record, List<String> members) {
        return "may lack commits; waiting for " + record.primary()
                + (members.isEmpty() ? "" : ", or for " + (members.size() > 1 ? "all of " : "")
                        + String.join(" ", members));
    }
}
