package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.admin.change.ActiveConfig;

/** Tells whether a driver can do its work: the daemons of its node answer, and its steps do not hang on a disk. */
final class DriverHealth {
    private static final Duration LONGEST_HANG = Duration.ofSeconds(20);

    /** The kernel's account of the thread that takes the steps; see proc_pid_status(5). */
    private final Path status;
    private List<String> lastSeen = List.of();
    private Moment lastProgress = Clock.MONOTONIC.now();

    DriverHealth(Path status) {
        this.status = status;
    }

    static DriverHealth ofThisThread() throws IOException {
        return new DriverHealth(Path.of("/proc/thread-self").toRealPath().resolve("status"));
    }

    /** Why this node cannot take a step now; empty if it can. */
    static Optional<String> troubleOf(Paths paths) {
        try {
            return ActiveConfig.read(paths).quorateStatus().servicesKnown() ? Optional.empty()
                    : Optional.of("rgmanager does not know the services on this node");
        } catch (IOException silent) {
            return Optional.of(String.valueOf(silent.getMessage()));
        }
    }

    /** Whether the thread has slept uninterruptibly for long. One other thread asks, about once a second. */
    boolean hangs(Moment now) throws IOException {
        var seen = Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("State:") || line.startsWith("voluntary_ctxt_switches:")).toList();
        if (!seen.equals(lastSeen) || !seen.getFirst().contains("disk sleep")) {
            lastSeen = seen;
            lastProgress = now;
        }
        return !now.isBefore(lastProgress.plus(LONGEST_HANG));
    }
}
