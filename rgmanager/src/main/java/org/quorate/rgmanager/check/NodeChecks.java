package org.quorate.rgmanager.check;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.quorate.config.placement.CheckConfig;
import org.quorate.rgmanager.agent.Freezes;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each check in a thread of its own, and reports when its verdict changes. */
public final class NodeChecks implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeChecks.class);

    private final Freezes freezes;
    private final BiConsumer<String, Boolean> verdicts;
    /** The thread of each check in force. Guarded by this. */
    private final Map<CheckConfig, Thread> running = new HashMap<>();
    /** Whether no check is to begin any more. Guarded by this. */
    private boolean closed;

    /** {@code verdicts} is told a check's name, and whether it passes now. */
    public NodeChecks(Freezes freezes, BiConsumer<String, Boolean> verdicts) {
        this.freezes = freezes;
        this.verdicts = verdicts;
    }

    /** From now on these checks run, and no others. One that is unchanged keeps its count of failures. */
    public synchronized void use(List<CheckConfig> checks) {
        List.copyOf(running.keySet()).stream().filter(check -> !checks.contains(check)).forEach(this::end);
        for (var check : closed ? List.<CheckConfig>of() : checks) {
            running.computeIfAbsent(check, _ -> Thread.ofVirtual().name("check-" + check.name())
                    .start(() -> repeat(check)));
        }
    }

    private void end(CheckConfig check) {
        var thread = running.remove(check);
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** There is no verdict before a success or tko failures, so a restart of rgmanager tolerates as much as ever. */
    private void repeat(CheckConfig check) {
        Optional<Boolean> told = Optional.empty();
        int failures = 0;
        try {
            while (true) {
                long began = System.nanoTime();
                var failure = run(check);
                if (failure.isPresent() && freezes.anySince(began)) {
                    // The program may have hung on frozen files, which says nothing about this node.
                    freezes.awaitThaw();
                    continue;
                }
                failures = failure.isEmpty() ? 0 : Math.min(failures + 1, check.tko());
                boolean passes = failures == 0;
                if ((passes || failures == check.tko()) && !told.equals(Optional.of(passes))) {
                    told = Optional.of(passes);
                    failure.ifPresentOrElse(why -> LOG.warn("check {} fails: {}", check.name(), why),
                            () -> LOG.info("check {} passes", check.name()));
                    verdicts.accept(check.name(), passes);
                }
                Thread.sleep(check.interval().minusNanos(System.nanoTime() - began));
            }
        } catch (InterruptedException ended) {
            LOG.debug("check {} is ended", check.name());
        }
    }

    /** Why a run has failed, if it has. */
    private static Optional<String> run(CheckConfig check) throws InterruptedException {
        var builder = new ProcessBuilder("/bin/sh", "-c", check.program()).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        try {
            var code = Shortage.outlast("check " + check.name(), check.interval().multipliedBy(check.tko()),
                    () -> ChildProcess.start(builder)).await(check.interval());
            return code.isEmpty() ? Optional.of("it took longer than " + check.interval().toSeconds() + " s")
                    : Optional.of("it returned " + code.getAsInt()).filter(_ -> code.getAsInt() != 0);
        } catch (IOException failed) {
            return Optional.of("it cannot be run: " + failed.getMessage());
        }
    }

    /** Ends all checks, with their processes. */
    @Override
    public synchronized void close() {
        closed = true;
        use(List.of());
    }
}
