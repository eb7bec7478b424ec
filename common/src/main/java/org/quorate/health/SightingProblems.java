package org.quorate.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.wire.internal.Sighting;

/**
 * The problems that probes and failed starts have shown.
 *
 * @param nodes by their ids
 */
record SightingProblems(List<Sighting> sightings, Map<Integer, ClusterStatus.Node> nodes) {
    Stream<HealthProblem> all() {
        return sightings.stream().filter(seen -> nodes.containsKey(seen.node())).flatMap(seen ->
                of(seen, nodes.get(seen.node())).map(problem -> problem.because(seen.output())
                        .since(Duration.ofSeconds(seen.since()).toMillis())));
    }

    private static Stream<HealthProblem> of(Sighting seen, ClusterStatus.Node node) {
        String service = seen.service().text();
        var stray = ProblemKind.STRAY_COPY.ofService(service, node.name(), seen.name());
        if (seen.kind().isStray() && !node.rgmanager()) {
            return Stream.of(stray.advised(Remedy.CLEAR_ABSENT));
        }
        return switch (seen.kind()) {
            case WHOLE, PROMOTED -> Stream.of(stray.advised(Remedy.STOP_OR_ADOPT));
            case PART, MISPLACED, DUPLICATE -> Stream.of(stray);
            case HUNG, WAIVED, UNKNOWN ->
                Stream.of(ProblemKind.PROBE_FAILED.ofService(service, node.name(), seen.name()));
            case START_FAILED -> Stream.of(ProblemKind.START_FAILED.ofService(service, node.name()));
            // The service is paused or about to recover, which is a problem of its own.
            case VACATED -> Stream.empty();
        };
    }
}
