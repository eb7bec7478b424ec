package org.quorate.health;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that an observer knows of a cluster.
 *
 * @param best    the view of the best informed node
 * @param answers the status of each node that answered, by its name
 * @param silent  why each of the other nodes that were asked did not answer
 * @param remote  whether the observer is meant to reach every node, as the console is
 * @param moving  the services on which a task is running
 * @param joining whether a task is starting a node
 */
public record Survey(ClusterStatus best, Map<String, ClusterStatus> answers, Map<String, String> silent,
        boolean remote, Set<String> moving, boolean joining) {
    /** What a node knows without asking the others. */
    public static Survey local(ClusterStatus own) {
        // A node that is no member does not know its name, unless cluster.conf has only one.
        var configured = own.evidence().configured();
        var answers = own.member() ? Map.of(own.node(), own)
                : configured.size() == 1 ? Map.of(configured.getFirst(), own) : Map.<String, ClusterStatus>of();
        return new Survey(own, answers, Map.of(), false, Set.of(), false);
    }

    /** The best view, then those of the other members in it. */
    Stream<ClusterStatus> partition() {
        return Stream.concat(Stream.of(best), new TreeMap<>(answers).values().stream()
                .filter(view -> !view.node().equals(best.node()) && best.has(view.node()) && view.has(best.node())));
    }

    /** By service. A member that has joined during an outage knows less of it than one that saw it begin. */
    Map<String, ServiceTrouble> troubles() {
        return partition().flatMap(view -> view.evidence().troubles().stream()).collect(Collectors.toMap(
                ServiceTrouble::service, one -> one, (first, other) -> other.downSinceMs() > 0
                        && (first.downSinceMs() == 0 || other.downSinceMs() < first.downSinceMs()) ? other : first));
    }

    /** The problem with the cause that a member knows, as that member saw it. */
    HealthProblem explained(HealthProblem problem) {
        return partition().filter(view -> !view.evidence().causeOf(problem.subject()).isEmpty()).findFirst()
                .map(view -> problem.because(view.evidence().causeOf(problem.subject())).seenBy(view.node()))
                .orElseGet(() -> problem.seenBy(best.node()));
    }
}
