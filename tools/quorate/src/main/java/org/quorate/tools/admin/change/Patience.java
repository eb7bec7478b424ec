package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.time.Clock;
import org.quorate.tools.cli.WaitReporter;

/** A wait for something of which no daemon sends an event. */
public record Patience(Duration limit) {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /** One look. */
    @FunctionalInterface
    public interface Look {
        /** What is still missing; empty if the wait is over. */
        Optional<String> missing() throws IOException, InterruptedException;
    }

    /** Says meanwhile what is missing, and returns that if the limit passes. */
    public Optional<String> await(Look look) throws IOException, InterruptedException {
        var began = Clock.MONOTONIC.now();
        var missing = new AtomicReference<>(look.missing());
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err, () -> missing.get().orElse(""))) {
            while (missing.get().isPresent() && Clock.MONOTONIC.now().isBefore(began.plus(limit))) {
                Thread.sleep(Math.clamp(began.until(Clock.MONOTONIC.now()).toMillis() / 10, SHORTEST_PAUSE.toMillis(),
                        LONGEST_PAUSE.toMillis()));
                missing.set(look.missing());
            }
        }
        return missing.get();
    }

    /** The same, but the limit is a failure. */
    public void require(Look look) throws IOException, InterruptedException {
        var missing = await(look);
        if (missing.isPresent()) {
            throw new IOException("after " + limit.toSeconds() + " s, " + missing.get());
        }
    }
}
