package org.quorate.tools.cli;

import java.io.Closeable;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Prints why a command is still waiting: after three seconds, and again whenever the reason changes. */
public final class WaitReporter implements Closeable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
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

    private void report(String program, PrintStream err, Supplier<String> reason) {
        String last = "";
        try {
            while (!done.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                String line = reason.get();
                if (done.getCount() > 0 && isNews(line, last)) {
                    err.println(program + ": still waiting: " + line);
                    last = line;
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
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
