package org.quorate.qdisk.core;

import java.time.Duration;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.time.Moment;

/**
 * The extra time that a node gets after a fault that all may have shared. Such a fault ends at a different moment on
 * each node: initiators log in again on their own timers, and a router answers one node before the other.
 *
 * <p>It delays only evictions and reboots. Who holds the votes is decided as ever, so the lease rules are untouched.
 */
final class SharedFault {
    /** Longer than the usual retry timers of iSCSI, multipath and ARP. */
    static final Duration GRACE = Duration.ofSeconds(60);

    private final QuorumDiskConfig.Timing timing;
    /** One grace period after this node last got the disk back; in the past if it never lost it. */
    private Moment recentUntil;

    SharedFault(QuorumDiskConfig.Timing timing, Moment now) {
        this.timing = timing;
        recentUntil = now;
    }

    void diskReturned(Moment now) {
        recentUntil = now.plus(GRACE);
    }

    /** Whether this node was itself without the disk within the grace period. */
    boolean diskWasAway(Moment now) {
        return now.isBefore(recentUntil);
    }

    /** Whether so many successful cycles are within the grace period. Counting them bounds it if the disk flaps. */
    boolean covers(int cycles) {
        return timing.interval().multipliedBy(cycles).compareTo(GRACE) <= 0;
    }
}
