package org.quorate.tools.admin.walk;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Probing;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;

/** The verdict of {@code quorate check}, without the warnings that a walk causes or is meant to end. */
record Wellness(Paths paths, Journal journal) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(20);
    /** The problems that lie in a node itself, and not in the state of the others. */
    private static final Set<ProblemKind> OF_FITNESS = Set.of(ProblemKind.NODE_ABSENT, ProblemKind.NODE_LOST,
            ProblemKind.NO_RGMANAGER, ProblemKind.DAEMON_MISSING, ProblemKind.DAEMON_HANGS, ProblemKind.UNCHECKED,
            ProblemKind.NO_KERNEL_LOCKS, ProblemKind.STATE_READ_ONLY, ProblemKind.STATE_FULL,
            ProblemKind.WATCHDOG_FAILS, ProblemKind.KEY_UNUSABLE, ProblemKind.STRAY_COPY, ProblemKind.START_FAILED,
            ProblemKind.PROBE_FAILED, ProblemKind.NAMESAKE, ProblemKind.NODE_LACKS, ProblemKind.SCRIPT_UNUSABLE,
            ProblemKind.NO_NETWORK, ProblemKind.STARTS_AT_BOOT);

    /** The first problem that stands against the next step. */
    Optional<String> obstacle() {
        var visited = journal.steps().stream().filter(step -> !step.restores()).toList();
        // Only a node that the administrator has drained is visited without a step that empties it.
        if (visited.stream().map(WalkStep::node).distinct().count() == 1 && visited.stream().map(WalkStep::kind)
                .allMatch(List.of(Kind.ASK, Kind.RUN, Kind.REBOOT, Kind.FENCE)::contains)) {
            return obstacleWithout(visited.getFirst().node());
        }
        return first(problems());
    }

    /** All that {@code quorate check} finds. */
    List<HealthProblem> problems() {
        return HealthReport.of(paths, DAEMON_LIMIT, System.currentTimeMillis()).health().problems();
    }

    /** The obstacle to the next step while this node is drained. A second node's failure is not predicted then. */
    Optional<String> obstacleWithout(String node) {
        return first(present().stream().filter(one -> !(one.is(ProblemKind.MAINTENANCE) && one.isAbout(node)))
                .toList());
    }

    /** The first problem by which this node itself may be unfit for services. */
    Optional<String> faultOf(String node) {
        return faultIn(problems(), node);
    }

    Optional<String> faultIn(List<HealthProblem> problems, String node) {
        return problems.stream().filter(one -> OF_FITNESS.stream().anyMatch(one::is) && one.isAbout(node))
                .filter(this::counts)
                .filter(one -> !(one.is(ProblemKind.START_FAILED) && one.sinceMs() < journal.beganMs())).findFirst()
                .map(one -> node + " is not fit for services: " + words(one));
    }

    /** The services of which this node runs a copy. No regular probe looks for a script, so the members probe now. */
    List<HealthProblem> copiesOn(String node) {
        new Probing(paths).all().ifPresent(why ->
                journal.note(node + " was not probed for stray copies: " + why, System.currentTimeMillis()));
        return present().stream().filter(one -> one.is(ProblemKind.STRAY_COPY) && one.node().equals(node)).toList();
    }

    private List<HealthProblem> present() {
        return HealthReport.ofPresent(paths, DAEMON_LIMIT, System.currentTimeMillis()).health().problems();
    }

    Optional<String> first(List<HealthProblem> problems) {
        var retried = problems.stream().filter(one -> one.is(ProblemKind.START_FAILED) && isAimedAt(one)).toList();
        var services = retried.stream().map(HealthProblem::subject).toList();
        return problems.stream().filter(one -> counts(one) && !retried.contains(one)
                        && !(one.is(ProblemKind.NO_FAILOVER, ProblemKind.NO_READY_NODE)
                                && services.contains(one.subject()))
                        && !(one.is(ProblemKind.SERVICE_RECOVERED)
                                && (services.contains(one.subject()) || isExcused(one))))
                .findFirst().map(one -> "the cluster is not well: " + words(one));
    }

    private boolean counts(HealthProblem problem) {
        return problem.weight() != Severity.NOTICE && !problem.is(ProblemKind.WALK_UNFINISHED)
                // A margin tells of the past, and a drill's own calls may have narrowed it.
                && !problem.is(ProblemKind.TOKEN_MARGIN, ProblemKind.DISK_MARGIN, ProblemKind.ARBITER_MARGIN,
                        ProblemKind.FENCE_MARGIN, ProblemKind.AGENT_MARGIN)
                && !(journal.mode().patches() && problem.is(ProblemKind.RELEASE_DIFFERS, ProblemKind.FILES_DIFFER));
    }

    private static String words(HealthProblem problem) {
        return problem.title() + (problem.cause().isEmpty() ? "" : " (" + problem.cause() + ")");
    }

    /** A drill tries a start again that has failed, and a patch of that node alone may be its repair. */
    private boolean isAimedAt(HealthProblem failedStart) {
        return journal.steps().contains(new WalkStep(Kind.MOVE, failedStart.node(), failedStart.subject()))
                || journal.steps().stream().filter(WalkStep::patches).map(WalkStep::node).distinct().toList()
                        .equals(List.of(failedStart.node()));
    }

    /** A crash makes failures. An earlier one was judged when the walk began. */
    private boolean isExcused(HealthProblem recovered) {
        return journal.indexes().anyMatch(index -> journal.beginning(index).isPresent())
                && (journal.mode() == WalkMode.CRASH || recovered.sinceMs() < journal.beganMs());
    }
}
