package org.quorate.wire.server;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A limit on the rate of work: each piece costs some time, and whoever is too far ahead of the clock waits. */
final class Pace {
    private final long burstNanos;
    /** The {@link System#nanoTime} at which all work so far is paid for. */
    private long paidAt = System.nanoTime();

    /** Work that costs {@code burst} in all needs no wait after a rest. */
    Pace(Duration burst) {
        burstNanos = burst.toNanos();
    }

    void pay(Duration cost) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(charge(cost, System.nanoTime()));
    }

    /** The nanoseconds to wait. */
    synchronized long charge(Duration cost, long now) {
        paidAt = now + Math.max(0, paidAt - now) + cost.toNanos();
        return Math.max(0, paidAt - now - burstNanos);
    }
}
