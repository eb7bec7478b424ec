package org.quorate.rgmanager.agent;

import java.time.Duration;

/**
 * The time limit of an agent call, which all its waits share.
 *
 * @param total zero is no limit
 */
record TimeLimit(long beganNanos, Duration total) {
    /** A limit that begins now. */
    static TimeLimit of(Duration total) {
        return new TimeLimit(System.nanoTime(), total);
    }

    boolean hasPassed() {
        return !total.isZero() && spent().compareTo(total) >= 0;
    }

    /** The remaining time; zero only if there is no limit. */
    Duration left() {
        if (total.isZero()) {
            return total;
        }
        Duration left = total.minus(spent());
        return left.isPositive() ? left : Duration.ofNanos(1);
    }

    private Duration spent() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }
}
