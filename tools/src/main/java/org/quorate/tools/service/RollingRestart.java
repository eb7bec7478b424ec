package org.quorate.tools.service;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.health.ClusterStatus;
import org.quorate.health.ProblemKind;
import org.quorate.time.Clock;

/**
 * Restarts the instances of a service one at a time, the primary last. Each step waits until the service is as
 * redundant as it was before, and the first that fails ends the command.
 *
 * @param patience how long an instance may take for that
 */
public record RollingRestart(String program, String service, Status status, Requests requests, PrintStream err,
        Duration patience) {
    /** For the command. */
    public static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Duration LOOK = Duration.ofMillis(250);
    private static final List<String> RUNNING = List.of("primary", "replica", "started");

    /** Reads the cluster's status. */
    @FunctionalInterface
    public interface Status {
        /** The status now. */
        ClusterStatus read() throws IOException;
    }

    /** Asks rgmanager, and tells the user. */
    @FunctionalInterface
    public interface Requests {
        /** Returns the exit status; an empty node leaves the choice to rgmanager. */
        int ask(ServiceRequest request, String node);
    }

    /** A step has failed, and has said why. */
    private static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        private final int exitStatus;

        Stopped(int exitStatus) {
            this.exitStatus = exitStatus;
        }
    }

    /** Returns the exit status. */
    public int run() throws IOException {
        var before = running(status.read());
        if (before.isEmpty()) {
            err.println(program + ": " + service + " has no running instances to restart in turn");
            return 1;
        }
        var replicas = before.stream().filter(one -> !one.role().equals("primary")).map(ClusterStatus.Instance::node)
                .toList();
        try {
            restart(replicas, before);
            for (var primary : before.stream().filter(one -> one.role().equals("primary")).toList()) {
                restartPrimary(primary.node(), replicas, before);
            }
            return 0;
        } catch (Stopped stopped) {
            err.println(program + ": the rolling restart of " + service + " has stopped; the other instances run on");
            return stopped.exitStatus;
        }
    }

    private void restartPrimary(String primary, List<String> replicas, List<ClusterStatus.Instance> before)
            throws IOException, Stopped {
        if (replicas.stream().anyMatch(waitingForRestart(status.read())::contains)) {
            // PostgreSQL lets a replica lower some settings only after its primary has.
            restart(List.of(primary), before);
            restart(replicas, before);
            return;
        }
        if (before.stream().anyMatch(ClusterStatus.Instance::canTakeOver)) {
            step(ServiceRequest.RELOCATE, "", before);
        }
        restart(List.of(primary), before);
    }

    private void restart(List<String> nodes, List<ClusterStatus.Instance> before) throws IOException, Stopped {
        for (String node : nodes) {
            step(ServiceRequest.RESTART, node, before);
        }
    }

    private void step(ServiceRequest request, String node, List<ClusterStatus.Instance> before)
            throws IOException, Stopped {
        int exitStatus = requests.ask(request, node);
        if (exitStatus != 0) {
            throw new Stopped(exitStatus);
        }
        var deadline = Clock.MONOTONIC.now().plus(patience);
        for (var now = status.read(); !hasRecovered(before, running(now)); now = status.read()) {
            var rows = now.instances().stream().filter(one -> one.service().equals(service)).toList();
            if (!Clock.MONOTONIC.now().isBefore(deadline) || rows.stream().anyMatch(one -> one.state().equals("failed")
                    && before.stream().anyMatch(old -> old.node().equals(one.node())))) {
                rows.forEach(one ->
                        err.println(program + ": " + one.node() + ": " + one.state() + " " + one.note()));
                throw new Stopped(1);
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    /** A replica whose lag is known is connected. */
    private static boolean hasRecovered(List<ClusterStatus.Instance> before, List<ClusterStatus.Instance> now) {
        return Stream.<Predicate<ClusterStatus.Instance>>of(_ -> true, ClusterStatus.Instance::canTakeOver,
                        one -> one.lagBytes() >= 0)
                .allMatch(test -> now.stream().filter(test).count() >= before.stream().filter(test).count());
    }

    private List<ClusterStatus.Instance> running(ClusterStatus now) {
        return now.instances().stream().filter(one -> one.service().equals(service) && RUNNING.contains(one.state()))
                .toList();
    }

    private List<String> waitingForRestart(ClusterStatus now) {
        return now.evidence().findings().stream().filter(one -> one.kind().equals(ProblemKind.RESTART_PENDING.text())
                && one.subject().equals(service)).map(one -> one.names().get(1)).toList();
    }
}
