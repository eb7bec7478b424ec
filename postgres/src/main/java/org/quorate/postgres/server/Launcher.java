package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.server.ConfigSources.Choice;
import org.quorate.time.Clock;

/** Starts a server with the administrator's files, or else with as little of their valid copy as it needs. */
record Launcher(Resource resource, Programs programs, DataDirectory directory, ServerConfig config, Path serving) {
    /** A postmaster that takes longer to begin its recovery has read its files. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** A server that was launched. It may have exited. */
    record Launched(Process process, boolean onCopy) {}

    /** A standby gets at least the limits that its primary had. */
    Launched start(boolean asStandby, String self) throws IOException {
        for (var choice : ValidCopy.isIn(resource.data()) ? Choice.values() : new Choice[0]) {
            try {
                byte[] control = controlBytes();
                var process = launch(choice, asStandby, self);
                if (beginsRecovery(process) || !Arrays.equals(control, controlBytes())) {
                    return new Launched(process, choice != Choice.NOTHING);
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
        return new Launched(launch(Choice.NOTHING, asStandby, self), false);
    }

    private byte[] controlBytes() throws IOException {
        return Files.readAllBytes(resource.data().resolve("global/pg_control"));
    }

    private Process launch(Choice choice, boolean asStandby, String self) throws IOException {
        config.sources().use(choice);
        var command = config.prepare(directory.version(),
                asStandby ? directory.controlFile().limits() : new TreeMap<>());
        config.write(Wiring.DETACHED, self);
        var sockets = config.read(directory.version(), List.of("port", "unix_socket_directories"));
        StaleLocks.remove(resource.data(), Integer.parseInt(sockets.get("port")),
                sockets.get("unix_socket_directories"));
        directory.prepareStart(asStandby);
        // The shell notes the pid, so that no server runs without the note if the supervisor dies now.
        Files.writeString(serving, "");
        return programs.detach("echo $$ > serving && echo $$ > served && exec \"$@\"", command);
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
