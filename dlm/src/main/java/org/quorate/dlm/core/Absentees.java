package org.quorate.dlm.core;

import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.dlm.core.message.GroupMessage.Present;
import org.quorate.protocol.cman.NodeId;

/**
 * Without which dlmds the others could go on, by what all have said in a round of the roll call. All members compute it
 * from the same answers, so that two which do not hear each other never take one another out.
 *
 * @param nodes whose dlmds speak, but are not heard by all
 */
record Absentees(SortedSet<NodeId> nodes) {
    static Absentees of(SortedMap<NodeId, Present> answers) {
        // Who is behind keeps those waiting that are ahead: only whom the last ones wait for is the cause.
        int behind = lowestStage(answers);
        var missed = new TreeMap<NodeId, SortedSet<NodeId>>();
        answers.forEach((node, said) -> said.silent().stream().filter(_ -> said.stage() == behind).forEach(other -> {
            if (answers.containsKey(other)) {
                missed.computeIfAbsent(node, _ -> new TreeSet<>()).add(other);
                missed.computeIfAbsent(other, _ -> new TreeSet<>()).add(node);
            }
        }));
        return new Absentees(unheard(missed, answers));
    }

    static int lowestStage(SortedMap<NodeId, Present> answers) {
        return answers.values().stream().mapToInt(Present::stage).min().orElse(0);
    }

    /**
     * Takes out whoever misses most others, until nobody misses anybody; of equals one without locks, as a newcomer
     * behind a firewall is, then the one with the highest id.
     */
    private static SortedSet<NodeId> unheard(SortedMap<NodeId, SortedSet<NodeId>> missed,
            SortedMap<NodeId, Present> answers) {
        var order = Comparator.comparing((NodeId node) -> missed.get(node).size())
                .thenComparing(node -> !answers.get(node).holds())
                .thenComparing(Comparator.naturalOrder());
        var out = new TreeSet<NodeId>();
        while (missed.values().stream().anyMatch(others -> !others.isEmpty())) {
            var most = missed.keySet().stream().max(order).orElseThrow();
            missed.remove(most);
            missed.values().forEach(others -> others.remove(most));
            out.add(most);
        }
        return out;
    }
}
