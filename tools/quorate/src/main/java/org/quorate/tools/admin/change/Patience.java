package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.WaitReporter;

/** A {@link Deadline} of {@code quorate}, which says what it waits for. */
public record Patience(Duration limit) {
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /** One look. */
    @FunctionalInterface
    public interface Look {
        /** What is still missing; empty if the wait is over. */
        Optional<String> missing() throws IOException, InterruptedException;
    }

    /** Says meanwhile what is missing, and returns that if the limit passes. */
    public Optional<String> await(Look look) throws IOException, InterruptedException {
        var missing = new AtomicReference<>(Optional.<String>empty());
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err, () -> missing.get().orElse(""))) {
            Deadline.after(limit).await(LONGEST_PAUSE, () -> {
                missing.set(look.missing());
                return missing.get().isEmpty();
            });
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
