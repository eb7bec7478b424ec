package org.quorate.tools.service;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.health.ClusterStatus;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.time.Clock;

/**
 * Restarts the instances of a service one at a time, the primary last. Each step waits until the service is as
 * redundant as it was before, and the first that fails ends the command.
 *
 * @param patience how long an instance may take for that
 * @param inPlace  whether the primary restarts where it is, although a replica could take over
 */
public record RestartInTurn(String program, String service, Status status, Requests requests, PrintStream err,
        Duration patience, boolean inPlace) {
    /** For the command. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Duration LOOK = Duration.ofMillis(250);

    /** Reads the cluster's status. */
    @FunctionalInterface
    public interface Status {
        /** The status now. */
        ClusterStatus read() throws IOException;
    }

    /** Asks rgmanager, and tells the user. */
    @FunctionalInterface
    public interface Requests {
        /** Takes a step, which restarts an instance or switches over. Returns the exit status. */
        int take(Plan.Step step);
    }

    /** A step has failed, and has said why. */
    private static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        private final int exitStatus;

        Stopped(int exitStatus) {
            this.exitStatus = exitStatus;
        }
    }

    /** The steps that {@link #run} takes from this status, unless a replica's settings wait for the primary. */
    public static List<Plan.Step> steps(String service, ClusterStatus now, boolean inPlace) {
        var before = running(service, now);
        return Stream.concat(restarts(before, false).stream(), ofPrimary(before, false, inPlace).stream()).toList();
    }

    /** Returns the exit status. */
    public int run() throws IOException {
        var before = running(service, status.read());
        if (before.isEmpty()) {
            err.println(program + ": " + service + " has no running instances to restart in turn");
            return 1;
        }
        try {
            var ofReplicas = restarts(before, false);
            take(ofReplicas, before);
            var waiting = waitingForRestart(service, status.read());
            take(ofPrimary(before, ofReplicas.stream().map(Plan.Step::node).anyMatch(waiting::contains), inPlace),
                    before);
            return 0;
        } catch (Stopped stopped) {
            err.println(program + ": the rolling restart of " + service + " has stopped; the other instances run on");
            return stopped.exitStatus;
        }
    }

    private static List<Plan.Step> ofPrimary(List<ClusterStatus.Instance> before, boolean replicasWait,
            boolean inPlace) {
        var primary = restarts(before, true);
        if (primary.isEmpty()) {
            return primary;
        } else if (replicasWait) {
            // PostgreSQL lets a replica lower some settings only after its primary has.
            return Stream.concat(primary.stream(), restarts(before, false).stream()).toList();
        }
        return inPlace || before.stream().noneMatch(ClusterStatus.Instance::canTakeOver) ? primary : Stream.concat(
                Stream.of(new Plan.Step(Plan.Action.RELOCATE, primary.getFirst().service(), "")), primary.stream())
                .toList();
    }

    private static List<Plan.Step> restarts(List<ClusterStatus.Instance> instances, boolean primary) {
        return instances.stream().filter(one -> one.primary() == primary)
                .map(one -> new Plan.Step(Plan.Action.RESTART, one.service(), one.node())).toList();
    }

    private void take(List<Plan.Step> steps, List<ClusterStatus.Instance> before) throws IOException, Stopped {
        for (var step : steps) {
            take(step, before);
        }
    }

    private void take(Plan.Step step, List<ClusterStatus.Instance> before) throws IOException, Stopped {
        int exitStatus = requests.take(step);
        if (exitStatus != 0) {
            throw new Stopped(exitStatus);
        }
        var deadline = Clock.MONOTONIC.now().plus(patience);
        for (var now = status.read(); !hasRecovered(before, running(service, now)); now = status.read()) {
            var rows = now.instances().stream().filter(one -> one.service().equals(service)).toList();
            if (!Clock.MONOTONIC.now().isBefore(deadline) || rows.stream().anyMatch(one -> one.is(InstanceState.FAILED)
                    && before.stream().anyMatch(old -> old.node().equals(one.node())))) {
                rows.forEach(one ->
                        err.println(program + ": " + one.node() + ": " + one.state() + " " + one.note()));
                throw new Stopped(1);
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
        var now = status.read();
        // An instance that has refused the new files runs with its former settings, and so would the others.
        var refusal = now.evidence().findings().stream().filter(one -> one.is(ProblemKind.INSTANCE_IMPAIRED)
                && one.subject().equals(service) && one.node().equals(step.node())
                && one.settings().contains(ServiceFacts.Finding.FILES)).findFirst();
        if (refusal.isPresent()) {
            err.println(program + ": " + step.node() + ": " + refusal.get().cause());
            throw new Stopped(1);
        }
    }

    /** A replica whose lag is known is connected. */
    private static boolean hasRecovered(List<ClusterStatus.Instance> before, List<ClusterStatus.Instance> now) {
        return Stream.<Predicate<ClusterStatus.Instance>>of(_ -> true, ClusterStatus.Instance::canTakeOver,
                        one -> one.lagBytes() >= 0)
                .allMatch(test -> now.stream().filter(test).count() >= before.stream().filter(test).count());
    }

    private static List<ClusterStatus.Instance> running(String service, ClusterStatus now) {
        return now.instances().stream().filter(one -> one.service().equals(service) && one.runs()).toList();
    }

    /** The nodes whose instances have settings that need a restart. */
    public static List<String> waitingForRestart(String service, ClusterStatus now) {
        return now.evidence().findings().stream().filter(one -> one.is(ProblemKind.RESTART_PENDING)
                && one.subject().equals(service)).map(HealthProblem::node).toList();
    }
}
