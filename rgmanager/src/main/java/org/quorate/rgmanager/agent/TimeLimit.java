package org.quorate.rgmanager.agent;

import java.time.Duration;

/**
 * The time limit of an agent call, which all its waits share. It does not pass while files are frozen, and begins anew
 * when they thaw. It asks about that only when the time is over. One thread at a time may use it.
 */
final class TimeLimit {
    /** Zero is no limit. */
    private final Duration total;
    private final Freezes freezes;
    /** When the time began to count; only grows. */
    private long beganNanos = System.nanoTime();
    /** Whether files were frozen when the time was last over. */
    private boolean awaitsThaw;
    /** How many more freezes may renew the time although they have ended before it was over. */
    private int excuses = Freezes.MOST_EXCUSES;

    /** A limit that begins now. */
    TimeLimit(Duration total, Freezes freezes) {
        this.total = total;
        this.freezes = freezes;
    }

    /** A limit that begins now, and that nothing renews. */
    static TimeLimit of(Duration total) {
        return new TimeLimit(total, Freezes.NONE);
    }

    boolean hasPassed() {
        if (!isOver()) {
            return false;
        }
        renewAfterFreeze();
        return !awaitsThaw && isOver();
    }

    /** The remaining time; zero only if there is no limit. */
    Duration left() {
        if (total.isZero()) {
            return total;
        }
        Duration left = total.minus(spent());
        return left.isPositive() ? left : Duration.ofNanos(1);
    }

    private void renewAfterFreeze() {
        boolean frozen = freezes.isFrozen();
        var thaw = freezes.thawAfter(beganNanos);
        if (frozen) {
            beganNanos = System.nanoTime();
        } else if (awaitsThaw) {
            // The lockspace may be gone, and the time of its thaw with it.
            beganNanos = thaw.orElse(System.nanoTime());
        } else if (thaw.isPresent() && excuses > 0) {
            excuses--;
            beganNanos = thaw.getAsLong();
        }
        awaitsThaw = frozen;
    }

    private boolean isOver() {
        return !total.isZero() && spent().compareTo(total) >= 0;
    }

    private Duration spent() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }
}
