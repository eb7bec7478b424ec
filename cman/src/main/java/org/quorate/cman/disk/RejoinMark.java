package org.quorate.cman.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory that asks the program {@code rejoin} to bring this node back if cmand fails. It holds an empty file for
 * each daemon to start again, and is removed when cmand ends on purpose.
 */
public final class RejoinMark {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinMark.class);
    private static final Set<String> DAEMONS = Set.of("dlmd", "fenced", "qdiskd", "rgmanager");
    /** A daemon that stays away for so long was stopped. One that crashed is back sooner, or cmand fails with it. */
    public static final Duration STOPPED_AFTER = Duration.ofSeconds(5);

    private final Path directory;
    private final Duration stoppedAfter;
    /** The open connections of each daemon; always positive. */
    private final Map<String, Integer> connections = new HashMap<>();
    /** Whether cmand is ending on purpose, which can happen before its start is complete; never reset. */
    private boolean removed;

    public RejoinMark(Paths paths, Duration stoppedAfter) {
        directory = paths.runFolder().resolve("rejoin");
        this.stoppedAfter = stoppedAfter;
    }

    /** Keeps the daemons of an earlier start: this one may fail before they are all back. */
    public synchronized void set() throws IOException {
        if (!removed) {
            Files.createDirectories(directory);
        }
    }

    /** A program of root has connected. */
    public synchronized void connected(String program) {
        if (DAEMONS.contains(program) && connections.merge(program, 1, Integer::sum) == 1 && !removed) {
            try {
                Files.write(directory.resolve(program), new byte[0]);
            } catch (IOException failed) {
                LOG.warn("{} will not be restarted if cmand fails: cannot write {}", program, failed.getMessage());
            }
        }
    }

    /** Undoes one {@link #connected}. */
    public synchronized void disconnected(String program) {
        if (DAEMONS.contains(program) && connections.compute(program, (_, n) -> n == 1 ? null : n - 1) == null) {
            CompletableFuture
                    .delayedExecutor(stoppedAfter.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(() -> forgetUnlessBack(program));
        }
    }

    private synchronized void forgetUnlessBack(String program) {
        if (!connections.containsKey(program)) {
            delete(directory.resolve(program));
        }
    }

    /** This node stays out until somebody starts it. */
    public synchronized void remove() {
        removed = true;
        try (var files = Files.list(directory)) {
            files.forEach(RejoinMark::delete);
        } catch (IOException missing) {
            LOG.debug("cannot list {}", missing.getMessage());
        }
        delete(directory);
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
