package org.quorate.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Sighting;

/**
 * The problems that probes and failed starts have shown.
 *
 * @param nodes    by their ids
 * @param services the services' records; none if they are not known
 */
record SightingProblems(List<Sighting> sightings, Map<Integer, ClusterStatus.Node> nodes,
        List<ClusterStatus.Service> services) {
    Stream<HealthProblem> all() {
        return sightings.stream().filter(seen -> nodes.containsKey(seen.node())).flatMap(seen ->
                of(seen, nodes.get(seen.node())).map(problem -> problem.because(seen.details().orElse(""))
                        .since(Duration.ofSeconds(seen.since()).toMillis())));
    }

    private Stream<HealthProblem> of(Sighting seen, ClusterStatus.Node node) {
        String service = seen.service().text();
        Function<ProblemKind, HealthProblem> problem = kind -> kind.ofService(service, node.name(), seen.name());
        return switch (seen.kind()) {
            case START_FAILED -> Stream.of(ProblemKind.START_FAILED.ofService(service, node.name()));
            // The service is paused or about to recover, which is a problem of its own.
            case VACATED -> Stream.empty();
            case WHOLE, PART, MISPLACED, DUPLICATE, PROMOTED, HUNG, WAIVED, UNKNOWN ->
                    Stream.of(advised(problem.apply(kindOf(seen)), seen, node));
        };
    }

    private ProblemKind kindOf(Sighting seen) {
        return switch (seen.credence()) {
            case FULL, NAME_ONLY -> !seen.kind().isStray() ? ProblemKind.PROBE_FAILED
                    : isWorkByHand(seen) ? ProblemKind.COPY_OF_STOPPED : ProblemKind.STRAY_COPY;
            case OUT_OF_DOMAIN -> seen.kind().isStray() ? ProblemKind.POSSIBLE_COPY : ProblemKind.PROBE_FAILED;
            case DOUBTED -> ProblemKind.PROBE_DOUBTED;
            case NAMESAKE -> ProblemKind.NAMESAKE;
            case OVERRULED -> ProblemKind.FINDING_OVERRULED;
        };
    }

    /** Nothing starts a disabled service, so one node may have its resources. On two nodes they could destroy data. */
    private boolean isWorkByHand(Sighting seen) {
        return services.stream()
                .anyMatch(one -> one.name().equals(seen.service().text()) && one.isRecordedAs(ServiceState.DISABLED))
                && sightings.stream().noneMatch(other -> other.service().equals(seen.service())
                        && other.node() != seen.node() && other.kind().isStray());
    }

    private static HealthProblem advised(HealthProblem problem, Sighting seen, ClusterStatus.Node node) {
        if (!problem.is(ProblemKind.STRAY_COPY)) {
            return problem;
        }
        if (seen.isIdentifiedCopy() && !node.rgmanager()) {
            return problem.advised(Remedy.CLEAR_ABSENT);
        }
        if (seen.is(Sighting.Kind.WHOLE, Sighting.Kind.PROMOTED)) {
            return problem.advised(Remedy.STOP_OR_ADOPT);
        }
        return seen.isIdentifiedCopy() ? problem : problem.advised(Remedy.STOP_IF_COPY);
    }
}
