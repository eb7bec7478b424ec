package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;
import org.quorate.health.Severity;
import org.quorate.proof.Provable;
import org.quorate.protocol.ccs.Proof;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Probing;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;

/** The verdict of {@code quorate check}, without the warnings that a walk causes or is meant to end. */
record Wellness(Paths paths, Journal journal) {
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(20);
    /** A service that has had no primary for so long is not just electing one. */
    private static final Duration ELECTION = Duration.ofSeconds(5);

    /** The first problem that stands against the next step. */
    Optional<String> obstacle() throws IOException {
        var visited = journal.steps().stream().filter(step -> !step.restores()).toList();
        // Only a node that the administrator has drained is visited without a step that empties it.
        if (visited.stream().map(WalkStep::node).distinct().count() == 1 && visited.stream().map(WalkStep::kind)
                .allMatch(List.of(Kind.ASK, Kind.RUN, Kind.REBOOT, Kind.FENCE)::contains)) {
            return obstacleWithout(visited.getFirst().node());
        }
        return first(HealthReport.of(paths, DAEMON_LIMIT, System.currentTimeMillis()).health().problems());
    }

    /**
     * The obstacle to the next step while this node is drained. A second node's failure is not predicted then.
     *
     * @throws IOException if no wait would help, because the walk's own drain keeps a service down
     */
    Optional<String> obstacleWithout(String node) throws IOException {
        var problems = present();
        var stranded = journal.drained().isPresent() ? stranded(node, problems) : Optional.<String>empty();
        if (stranded.isPresent()) {
            throw new IOException(stranded.get());
        }
        return first(problems.stream().filter(one -> !(one.is(ProblemKind.MAINTENANCE) && one.subject().equals(node)))
                .toList());
    }

    /**
     * Has the members probe, and fails if this node runs a copy of a service. A package may start its program when it
     * is upgraded, and no regular probe looks for a script.
     */
    void requireNoCopyOn(String node) throws IOException {
        new Probing(paths).all().ifPresent(why ->
                journal.note(node + " was not probed for stray copies: " + why, System.currentTimeMillis()));
        var copy = present().stream().filter(one -> one.is(ProblemKind.STRAY_COPY) && one.node().equals(node))
                .findFirst();
        if (copy.isPresent()) {
            throw new IOException(copy.get().title() + "; end it there at once");
        }
    }

    /** Says which service has gone down during the walk, and has no place left but this drained node. */
    Optional<String> stranded(String node) throws IOException {
        return stranded(node, present());
    }

    private Optional<String> stranded(String node, List<HealthProblem> problems) throws IOException {
        if (problems.stream().noneMatch(one -> journal.isDown(one.subject()))) {
            return Optional.empty();
        }
        var allowed = new Provable(ActiveConfig.read(paths).config()).servicesOn(node).map(Proof::subject).toList();
        return withoutPlace(problems, allowed::contains, System.currentTimeMillis())
                .map(service -> Names.shortName(service) + " has no other place than " + node);
    }

    Optional<String> withoutPlace(List<HealthProblem> problems, Predicate<String> allowed, long nowMs) {
        return problems.stream().filter(one -> journal.isDown(one.subject()) && allowed.test(one.subject()))
                .filter(one -> one.is(ProblemKind.SERVICE_DOWN) && advises(one, Remedy.AWAIT_NODE, Remedy.AWAIT_RETRY)
                        || one.is(ProblemKind.NO_PRIMARY) && !advises(one, Remedy.AWAIT_FENCING)
                                && nowMs - one.sinceMs() >= ELECTION.toMillis())
                .map(HealthProblem::subject).findFirst();
    }

    private static boolean advises(HealthProblem problem, Remedy... remedies) {
        return Stream.of(remedies).anyMatch(one -> one.text().equals(problem.advice()));
    }

    private List<HealthProblem> present() {
        return HealthReport.ofPresent(paths, DAEMON_LIMIT, System.currentTimeMillis()).health().problems();
    }

    Optional<String> first(List<HealthProblem> problems) {
        var retried = problems.stream().filter(one -> one.is(ProblemKind.START_FAILED) && isAimedAt(one)).toList();
        var services = retried.stream().map(HealthProblem::subject).toList();
        return problems.stream().filter(one -> one.weight() != Severity.NOTICE && !retried.contains(one)
                        && !one.is(ProblemKind.WALK_UNFINISHED)
                        // A margin tells of the past, and a drill's own calls may have narrowed it.
                        && !one.is(ProblemKind.TOKEN_MARGIN, ProblemKind.DISK_MARGIN, ProblemKind.ARBITER_MARGIN,
                                ProblemKind.FENCE_MARGIN, ProblemKind.AGENT_MARGIN)
                        && !(journal.mode().patches() && one.is(ProblemKind.RELEASE_DIFFERS))
                        && !(one.is(ProblemKind.NO_FAILOVER, ProblemKind.NO_READY_NODE)
                                && services.contains(one.subject()))
                        && !(one.is(ProblemKind.SERVICE_RECOVERED)
                                && (services.contains(one.subject()) || isExcused(one))))
                .findFirst().map(one -> "the cluster is not well: " + one.title()
                        + (one.cause().isEmpty() ? "" : " (" + one.cause() + ")"));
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
