package org.quorate.health;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replicas that could not take over from their primary. */
record ReplicaProblems(List<ClusterStatus.Instance> instances) {
    /** Agents keep spare replicas out with -INFINITY, or by giving them no score. */
    private static final long MINUS_INFINITY = -1_000_000;

    Stream<HealthProblem> all() {
        return instances.stream().collect(Collectors.groupingBy(ClusterStatus.Instance::service, TreeMap::new,
                Collectors.toList())).values().stream().flatMap(ReplicaProblems::of);
    }

    private static Stream<HealthProblem> of(List<ClusterStatus.Instance> service) {
        var replicas = service.stream().filter(ClusterStatus.Instance::replica).toList();
        var primary = service.stream().filter(ClusterStatus.Instance::primary).findFirst();
        if (primary.isEmpty() || replicas.isEmpty()) {
            return Stream.empty();
        }
        boolean none = replicas.stream().noneMatch(ClusterStatus.Instance::canTakeOver);
        var unfit = replicas.stream().filter(one -> none || isBroken(one))
                .map(one -> ProblemKind.REPLICA_UNFIT.ofService(one.service(), one.node()).because(cause(one)));
        return Stream.concat(primary.filter(_ -> none).stream()
                .map(one -> ProblemKind.NO_FIT_REPLICA.ofService(one.service(), one.node())), unfit);
    }

    private static boolean isBroken(ClusterStatus.Instance replica) {
        long score = replica.score().isEmpty() ? MINUS_INFINITY : Long.parseLong(replica.score());
        return score < 0 && score > MINUS_INFINITY;
    }

    private static String cause(ClusterStatus.Instance replica) {
        if (!replica.note().isEmpty()) {
            return replica.note();
        }
        return replica.score().isEmpty() ? "its agent gives it no score" : "its score is " + replica.score();
    }

    /** Without the advice to wait for a copy that these problems say is kept. */
    Stream<HealthProblem> beside(List<HealthProblem> others) {
        return all().filter(one -> !one.is(ProblemKind.REPLICA_UNFIT) || others.stream().noneMatch(other ->
                other.is(ProblemKind.COPIES_CONTRADICT, ProblemKind.RIVAL_COPIES)
                        && other.subject().equals(one.subject()) && other.node().equals(one.node())));
    }
}
