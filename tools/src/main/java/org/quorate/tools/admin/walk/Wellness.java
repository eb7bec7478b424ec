package org.quorate.tools.admin.walk;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.system.Paths;
import org.quorate.tools.admin.check.HealthReport;

/** The verdict of {@code quorate check}, without the warnings that a walk causes or is meant to end. */
record Wellness(Paths paths, WalkRequest.Mode mode, Journal journal) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(20);

    /** The first problem that stands against the next step. */
    Optional<String> obstacle() {
        var visited = journal.steps().stream().filter(step -> !step.restores()).toList();
        // Only a node that the administrator has drained is visited without a step that empties it.
        if (visited.stream().map(WalkStep::node).distinct().count() == 1 && visited.stream().map(WalkStep::kind)
                .allMatch(List.of(WalkStep.Kind.RUN, WalkStep.Kind.REBOOT, WalkStep.Kind.FENCE)::contains)) {
            return obstacleWithout(visited.getFirst().node());
        }
        return first(HealthReport.of(paths, DAEMON_LIMIT, System.currentTimeMillis()).health().problems());
    }

    /** The obstacle to the next step while this node is drained. A second node's failure is not predicted then. */
    Optional<String> obstacleWithout(String node) {
        return first(HealthReport.ofPresent(paths, DAEMON_LIMIT,
                System.currentTimeMillis()).health().problems().stream()
                .filter(one -> !(one.is(ProblemKind.MAINTENANCE) && one.subject().equals(node))).toList());
    }

    Optional<String> first(List<HealthProblem> problems) {
        var retried = problems.stream().filter(one -> one.is(ProblemKind.START_FAILED) && journal.steps()
                .contains(new WalkStep(WalkStep.Kind.MOVE, one.node(), one.subject()))).toList();
        var services = retried.stream().map(HealthProblem::subject).toList();
        return problems.stream().filter(one -> one.weight() != Severity.NOTICE && !retried.contains(one)
                        && !one.is(ProblemKind.WALK_UNFINISHED)
                        // A margin tells of the past, and a drill's own calls may have narrowed it.
                        && !one.is(ProblemKind.TOKEN_MARGIN, ProblemKind.DISK_MARGIN, ProblemKind.ARBITER_MARGIN,
                                ProblemKind.FENCE_MARGIN, ProblemKind.AGENT_MARGIN)
                        && !(mode.patches() && one.is(ProblemKind.RELEASE_DIFFERS))
                        && !(one.is(ProblemKind.NO_FAILOVER, ProblemKind.NO_READY_NODE)
                                && services.contains(one.subject()))
                        && !(one.is(ProblemKind.SERVICE_RECOVERED)
                                && (services.contains(one.subject()) || isExcused(one))))
                .findFirst().map(one -> "the cluster is not well: " + one.title()
                        + (one.cause().isEmpty() ? "" : " (" + one.cause() + ")"));
    }

    /** A crash makes failures. An earlier one was judged when the walk began. */
    private boolean isExcused(HealthProblem recovered) {
        return journal.beginning(0).isPresent()
                && (mode == WalkRequest.Mode.CRASH || recovered.sinceMs() < journal.beganMs());
    }
}
