package org.quorate.tools.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** The time of a command's wait for something of which no daemon sends an event. */
public record Deadline(Moment began, Moment end) {
    private static final Duration NEVER = Duration.ofDays(365);
    /** Soon enough not to hold up a node's start. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    /** RHCS's commands say this often that they still wait. */
    private static final Duration BETWEEN_WORDS = Duration.ofSeconds(10);
    /** A pause is at most this part of the time that has passed. */
    private static final int PAUSE_PART = 10;

    /** Something that may be so. */
    @FunctionalInterface
    public interface Question {
        /** Whether it is so now. */
        boolean isSo() throws IOException, InterruptedException;
    }

    /** After this time from now. */
    public static Deadline after(Duration limit) {
        var now = Clock.MONOTONIC.now();
        return new Deadline(now, now.plus(limit));
    }

    /** In so many seconds from now, or practically never. */
    public static Deadline in(OptionalInt seconds) {
        return in(seconds.orElse(-1));
    }

    /** In so many seconds from now; practically never if they are negative. */
    public static Deadline in(int seconds) {
        return after(seconds < 0 ? NEVER : Duration.ofSeconds(seconds));
    }

    /** How long that is; never negative. */
    public Duration remaining() {
        var rest = Clock.MONOTONIC.now().until(end);
        return rest.isNegative() ? Duration.ZERO : rest;
    }

    /** Sleeps for this time, or until the end. It returns false at once if that has passed. */
    public boolean pause(Duration time) throws InterruptedException {
        var left = remaining();
        Thread.sleep(Collections.min(List.of(time, left)));
        return left.isPositive();
    }

    /** Asks at least once, with pauses that grow up to the given one, and returns whether it came to be so. */
    public boolean await(Duration longestPause, Question question) throws IOException, InterruptedException {
        while (!question.isSo()) {
            if (!pause(Duration.ofMillis(Math.clamp(began.until(Clock.MONOTONIC.now()).toMillis() / PAUSE_PART,
                    SHORTEST_PAUSE.toMillis(), longestPause.toMillis())))) {
                return false;
            }
        }
        return true;
    }

    /** Waits as RHCS's commands do: {@code waiting} is called at the first vain attempt, and every ten seconds. */
    public boolean await(Question question, Runnable waiting) throws IOException {
        var nextWords = new AtomicReference<>(began);
        try {
            return await(SHORTEST_PAUSE, () -> {
                boolean isSo = question.isSo();
                if (!isSo && remaining().isPositive() && !Clock.MONOTONIC.now().isBefore(nextWords.get())) {
                    nextWords.set(Clock.MONOTONIC.now().plus(BETWEEN_WORDS));
                    waiting.run();
                }
                return isSo;
            });
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
