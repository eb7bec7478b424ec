package org.quorate.health;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ResourceFailure;

/**
 * The outage of a service, or its latest failure if it runs.
 *
 * @param downSinceMs wall-clock time; 0 if it runs, or if the beginning is not known
 */
public record ServiceTrouble(String service, long downSinceMs, List<Failure> failures) {
    /** The problem of a start that waits for a health check, if there is one. */
    Optional<HealthProblem> awaitedCheck() {
        return failures.stream().filter(one -> one.is(ResourceFailure.Kind.AWAITED)).findFirst()
                .map(one -> ProblemKind.AWAITS_HEALTH.ofService(service, one.nodes().getFirst(), one.resource()));
    }

    /** A problem of this service, with the failures that explain it and the time of the whole outage. */
    HealthProblem detail(HealthProblem problem) {
        boolean down = problem.is(ProblemKind.SERVICE_DOWN, ProblemKind.NO_PRIMARY, ProblemKind.SERVICE_FAILED,
                ProblemKind.SERVICE_BUSY, ProblemKind.AWAITS_HEALTH);
        return (down && downSinceMs > 0 ? problem.since(downSinceMs) : problem).explainedBy(explaining(problem));
    }

    private List<Failure> explaining(HealthProblem problem) {
        if (problem.is(ProblemKind.START_FAILED, ProblemKind.SERVICE_FAILED, ProblemKind.AWAITS_HEALTH,
                ProblemKind.UNHEALTHY)) {
            // A service that runs again has only its latest failure, which need not be the start on that node.
            return failures.stream().filter(one -> one.nodes().contains(problem.node()))
                    .filter(one -> !problem.is(ProblemKind.START_FAILED) || one.action().equals("start"))
                    .map(one -> one.on(List.of(problem.node()))).toList();
        }
        // A service that waits for something else has that as its cause.
        boolean byFailures = problem.is(ProblemKind.SERVICE_DOWN)
                && (problem.isAdvised(Remedy.AWAIT_RETRY) || problem.advice().equals(problem.kind()));
        return byFailures || problem.is(ProblemKind.SERVICE_GIVEN_UP, ProblemKind.SERVICE_RECOVERED,
                ProblemKind.SERVICE_PARTIAL) ? failures : List.of();
    }
}
