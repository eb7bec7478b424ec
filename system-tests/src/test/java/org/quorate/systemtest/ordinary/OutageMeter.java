package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Adds up the time in which the service does not run, as seen from outside the nodes. */
final class OutageMeter implements AutoCloseable {
    private static final Pattern REPORTED = Pattern.compile("(?m)^shop +([0-9.]+) s ");

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long lastNanos = System.nanoTime();
    private long downNanos;

    OutageMeter(ServiceWatch service) {
        var _ = timer.scheduleAtFixedRate(() -> look(service.run().isPresent()), 0, 20, TimeUnit.MILLISECONDS);
    }

    private synchronized void look(boolean runs) {
        long now = System.nanoTime();
        downNanos += runs ? 0 : now - lastNanos;
        lastNanos = now;
    }

    /** The whole outage in the report of a walk must be the measured one, within a second. */
    synchronized void assertAgreesWith(String report) {
        double reported = REPORTED.matcher(report).results().findFirst()
                .map(found -> Double.parseDouble(found.group(1))).orElse(0.0);
        System.out.println("outage: reported " + reported + " s, measured " + downNanos / 1_000_000 + " ms");
        assertThat(reported).as(report).isCloseTo(downNanos / 1e9, within(1.0));
    }

    @Override
    public void close() {
        timer.close();
    }
}
