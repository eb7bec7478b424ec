package org.quorate.dlm.core;

import java.time.Duration;
import java.util.Optional;

/**
 * Sizes and times that change nothing about what is decided. Simulators draw others, so that what is rare in production
 * happens all the time.
 *
 * @param round         of the roll call, see {@link RollCall}
 * @param part          the most items in one message of a report, at least 1
 * @param keptUnused    how long a resource that nobody uses stays mastered, at least
 * @param remembered    the most unused resources kept, and the most remote masters remembered
 * @param moveAfter     uncontended requests in a row from one other node after which the master steps down
 * @param lockLimit     the most locks that this node's programs may have
 * @param deadlockAfter how long a transaction waits before deadlocks are searched for; empty: only on request
 */
public record Tuning(Duration round, int part, Duration keptUnused, int remembered, int moveAfter, int lockLimit,
        Optional<Duration> deadlockAfter) {
    private static final Duration SHORTEST_ROUND = Duration.ofSeconds(2);
    private static final int PART = 400;
    private static final Duration KEPT_UNUSED = Duration.ofMinutes(1);
    private static final int REMEMBERED = 131_072;
    private static final int MOVE_AFTER = 8;
    private static final int LOCK_LIMIT = 1_048_576;
    private static final Duration SHORTEST_DEADLOCK_WAIT = Duration.ofMillis(100);

    /**
     * That of production.
     *
     * @param token how long a node may be silent before it is taken for failed: one that is cut off altogether is to be
     *              missed by its heartbeats first
     */
    public static Tuning of(Duration token) {
        var half = token.dividedBy(2);
        return new Tuning(half.compareTo(SHORTEST_ROUND) > 0 ? half : SHORTEST_ROUND, PART, KEPT_UNUSED, REMEMBERED,
                MOVE_AFTER, LOCK_LIMIT, Optional.empty());
    }

    /** The most items in one slice of bulk work. */
    int slice() {
        return Math.ceilDiv(part, 4);
    }

    /** The most locks, of all nodes together, that a master accepts from large clients. */
    int masterLimit() {
        return 2 * lockLimit;
    }

    /** The same with automatic deadlock detection. */
    public Tuning checkingDeadlocks(Duration after) {
        return new Tuning(round, part, keptUnused, remembered, moveAfter, lockLimit,
                Optional.of(after.compareTo(SHORTEST_DEADLOCK_WAIT) > 0 ? after : SHORTEST_DEADLOCK_WAIT));
    }

    /** The same with tiny messages, slices and caches, and masters that move at once. For simulators. */
    public Tuning scaledDown(int size, Duration unused) {
        return new Tuning(round, size, unused, size, 1, lockLimit, deadlockAfter);
    }
}
