package org.quorate.cman.core.voting;

import java.time.Duration;
import org.quorate.wire.Positional;

/**
 * A node's promise to hold no lock for long without a majority: it feeds its watchdog only during a lease.
 *
 * @param leaseMillis   how long a confirmation counts
 * @param timeoutMillis the time from a feed to the reset; 0 for a node that promises nothing
 */
public record SelfFencing(long leaseMillis, long timeoutMillis) implements Positional {
    /** No promise. */
    public static final SelfFencing NONE = new SelfFencing(0, 0);

    /**
     * The timeout can pass three times after the lease: cmand may stall between its check and the feed, then stall
     * again and die, and the kernel feeds once more when it closes the device.
     */
    private static final int TIMEOUTS = 3;
    /** Covers clocks that run at different rates, and coarse timers. */
    private static final int MARGIN_PERCENT = 110;

    public boolean isPromised() {
        return timeoutMillis > 0;
    }

    /** The time from the last confirmation until the node holds no lock. */
    public Duration afterConfirmation() {
        return withMargin(leaseMillis + TIMEOUTS * timeoutMillis);
    }

    /** The same from the end of the lease. */
    public Duration afterLease() {
        return withMargin(TIMEOUTS * timeoutMillis);
    }

    /** The promise that holds whichever of the two the node has made. */
    public SelfFencing weaker(SelfFencing other) {
        return isPromised() && other.isPromised() ? new SelfFencing(Math.max(leaseMillis, other.leaseMillis),
                Math.max(timeoutMillis, other.timeoutMillis)) : NONE;
    }

    private static Duration withMargin(long millis) {
        return Duration.ofMillis(millis * MARGIN_PERCENT / 100);
    }
}
