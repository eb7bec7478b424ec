package org.quorate.cman.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.quorate.cause.FailureCause;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts qdiskd when an update adds a quorum disk or an arbiter. It runs the init script, which uses systemd where that
 * runs cmand. After a removal, qdiskd ends by itself.
 */
public final class QdiskdStarter {
    private static final Logger LOG = LoggerFactory.getLogger(QdiskdStarter.class);
    private static final Path CHRT = Path.of("/usr/bin/chrt");
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    /** Beyond its disk's timeout, qdiskd may need this long to notice a removal and to exit. */
    private static final Duration END_MARGIN = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Executor BACKGROUND = task -> Thread.ofPlatform().daemon().name("qdiskd-start").start(task);

    private final Paths paths;
    /** The configuration that was seen last. */
    private ClusterConfig present;
    /** The latest of the steps, which run one after the other. */
    private CompletableFuture<Void> steps = CompletableFuture.completedFuture(null);

    /** For the configuration that cmand starts with, whatever starts cmand also starts qdiskd. */
    public QdiskdStarter(Paths paths, ClusterConfig first) {
        this.paths = paths;
        present = first;
    }

    /** Takes the configuration that is in force now, and returns at once. */
    public synchronized void follow(ClusterConfig next) {
        var before = QuorumDiskConfig.of(present);
        boolean wanted = QuorumDiskConfig.of(next).isPresent();
        present = next;
        if (before.isEmpty() && wanted) {
            steps = steps.thenRunAsync(this::start, BACKGROUND);
        } else if (before.isPresent() && !wanted) {
            steps = steps.thenRunAsync(() -> awaitEnd(before.get().timing().timeout().plus(END_MARGIN)), BACKGROUND);
        }
    }

    /** Waits for the steps so far. */
    void await() {
        CompletableFuture<Void> latest;
        synchronized (this) {
            latest = steps;
        }
        latest.join();
    }

    /** The script would take a qdiskd that is still ending for one that runs. */
    private void awaitEnd(Duration limit) {
        var end = Clock.MONOTONIC.now().plus(limit);
        try {
            while (Files.exists(paths.pidFile("qdiskd")) && Clock.MONOTONIC.now().isBefore(end)) {
                Thread.sleep(POLL);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void start() {
        LOG.info("starting qdiskd: cluster.conf now has a quorumd");
        var script = paths.at("etc/init.d/qdiskd");
        var output = new ByteArrayOutputStream();
        try {
            var child = ChildProcess.start(command(script));
            child.copyOutputTo(output);
            if (child.await(START_LIMIT).orElse(1) != 0) {
                LOG.warn("cannot start qdiskd ({}); fix the cause, then run {} start",
                        FailureCause.of(output.toString(UTF_8)).textOr("its script has failed"), script);
            }
        } catch (IOException failed) {
            LOG.warn("cannot start qdiskd ({}); run {} start", failed.getMessage(), script);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static ProcessBuilder command(Path script) {
        // With cmand's real-time priority, a starting Java would hold up the heartbeats.
        var words = new ArrayList<String>();
        if (Files.isExecutable(CHRT)) {
            words.addAll(List.of(CHRT.toString(), "--other", "0"));
        }
        words.addAll(List.of(script.toString(), "start"));
        var builder = new ProcessBuilder(words).redirectInput(Path.of("/dev/null").toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeAll(List.of("NOTIFY_SOCKET", "LOCK_FILE"));
        return builder;
    }
}
