package org.quorate.postgres.server;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.server.ConfigSources.Choice;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Starts a server with the administrator's files, or else with as little of their valid copy as it needs. */
record Launcher(Resource resource, Programs programs, DataDirectory directory, ServerConfig config, Path serving) {
    /** A postmaster that takes longer to begin its recovery has read its files. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    /** A postmaster removes its pid file just before it exits. */
    private static final long EXIT_MILLIS = 200;
    /** A postmaster's exit status after the crash of a child. It is 0 after any shutdown, even an immediate one. */
    private static final int CHILD_CRASHED = 1;

    /** A server that was launched. It may have exited. */
    record Launched(Process process, boolean onCopy, List<String> command, Future<Moment> exit) {}

    /** The time since this server exited, if a crash of one of its processes was the cause. */
    static Optional<Duration> sinceCrash(Launched server) throws IOException {
        try {
            var exit = server.exit().get(EXIT_MILLIS, TimeUnit.MILLISECONDS);
            return Optional.of(exit.until(Clock.MONOTONIC.now()))
                    .filter(_ -> server.process().exitValue() == CHILD_CRASHED);
        } catch (TimeoutException | ExecutionException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            throw new InterruptedIOException("interrupted while waiting for the postmaster");
        }
    }

    /** Starts a crashed primary. Clients wait, so its last command is tried before the files are examined anew. */
    Launched again(Launched crashed, Wiring wiring, String self) throws IOException {
        config.write(wiring, self);
        var server = run(crashed.command(), crashed.onCopy(), false);
        return beginsRecovery(server.process()) ? server : start(false, wiring, self);
    }

    /** A standby gets at least the limits that its primary had. */
    Launched start(boolean asStandby, Wiring wiring, String self) throws IOException {
        for (var choice : ValidCopy.isIn(resource.data()) ? Choice.values() : new Choice[0]) {
            try {
                byte[] control = controlBytes();
                var server = launch(choice, asStandby, wiring, self);
                if (beginsRecovery(server.process()) || !Arrays.equals(control, controlBytes())) {
                    return server;
                }
            } catch (IOException refused) {
                Log.write(Failures.describe(refused));
            }
            if (choice == Choice.NOTHING) {
                Log.write("the server does not start; trying the last valid configuration");
            } else if (choice.replacesAutomatic()) {
                config.sources().restoreAutomatic();
            }
        }
        // The administrator is to see the failure that the real files cause.
        return launch(Choice.NOTHING, asStandby, wiring, self);
    }

    private byte[] controlBytes() throws IOException {
        return Files.readAllBytes(resource.data().resolve("global/pg_control"));
    }

    private Launched launch(Choice choice, boolean asStandby, Wiring wiring, String self) throws IOException {
        config.sources().use(choice);
        var command = config.prepare(directory.version(),
                asStandby ? directory.controlFile().limits() : new TreeMap<>());
        config.write(wiring, self);
        var sockets = config.read(directory.version(), List.of("port", "unix_socket_directories"));
        StaleLocks.remove(resource.data(), Integer.parseInt(sockets.get("port")),
                sockets.get("unix_socket_directories"));
        return run(command, choice != Choice.NOTHING, asStandby);
    }

    private Launched run(List<String> command, boolean onCopy, boolean asStandby) throws IOException {
        directory.prepareStart(asStandby);
        // The shell notes the pid, so that no server runs without the note if the supervisor dies now.
        Files.writeString(serving, "");
        var process = programs.detach("echo $$ > serving && echo $$ > served && exec \"$@\"", command);
        return new Launched(process, onCopy, command, process.onExit().thenApply(_ -> Clock.MONOTONIC.now()));
    }

    /** A postmaster writes its first status into its pid file when it has read its libraries and pg_hba.conf. */
    private boolean beginsRecovery(Process process) {
        var deadline = Clock.MONOTONIC.now().plus(PATIENCE);
        while (Clock.MONOTONIC.now().isBefore(deadline)
                && Postmaster.of(resource.data()).filter(one -> !one.status().isEmpty()).isEmpty()) {
            if (!process.isAlive()) {
                return false;
            }
            LockSupport.parkNanos(Duration.ofMillis(3).toNanos());
        }
        return true;
    }
}
