package org.quorate.tools.cli;

import java.io.Closeable;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.time.Clock;

/**
 * Prints why a command is still waiting: after three seconds, and again whenever the reason changes. A person at a
 * terminal is also reminded of a reason that lasts, at growing intervals.
 */
public final class WaitReporter implements Closeable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration FIRST_REMINDER = Duration.ofSeconds(15);
    private static final String SECONDS = "\\b\\d+ s\\b";

    private final CountDownLatch done = new CountDownLatch(1);

    private WaitReporter() {}

    /**
     * Reports until it is closed.
     *
     * @param reason called on another thread; an empty reason is not printed
     */
    public static WaitReporter start(String program, PrintStream err, Supplier<String> reason) {
        var reporter = new WaitReporter();
        Thread.ofVirtual().name("still-waiting").start(() -> reporter.report(program, err, reason));
        return reporter;
    }

    /** Reports a wait of {@code quorate} that is normal, and so of no interest to a script or to monitoring. */
    public static WaitReporter atTerminal(Supplier<String> reason) {
        return Display.isTerminal() ? start("quorate", System.err, reason) : new WaitReporter();
    }

    private void report(String program, PrintStream err, Supplier<String> reason) {
        var lines = new Lines(Display.isTerminal());
        var began = Clock.MONOTONIC.now();
        try {
            while (!done.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                lines.next(reason.get(), began.until(Clock.MONOTONIC.now())).filter(_ -> done.getCount() > 0)
                        .ifPresent(line -> err.println(program + ": still waiting: " + line));
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Chooses the reasons that are printed. */
    static final class Lines {
        private final boolean reminds;
        private String last = "";
        /** When the last reason is printed again, counted from the beginning of the wait. */
        private Duration due = FIRST_REMINDER;

        Lines(boolean reminds) {
            this.reminds = reminds;
        }

        Optional<String> next(String reason, Duration waited) {
            boolean news = isNews(reason, last);
            if (!news && (!reminds || reason.isEmpty() || waited.compareTo(due) < 0)) {
                return Optional.empty();
            }
            last = reason;
            due = Collections.max(List.of(waited.multipliedBy(2), FIRST_REMINDER));
            return Optional.of(news ? reason : reason + " (" + waited.toSeconds() + " s so far)");
        }
    }

    /** A reason that only counts the seconds on is the same reason. */
    static boolean isNews(String line, String last) {
        return !line.isEmpty() && !line.replaceAll(SECONDS, "").equals(last.replaceAll(SECONDS, ""));
    }

    @Override
    public void close() {
        done.countDown();
    }
}
