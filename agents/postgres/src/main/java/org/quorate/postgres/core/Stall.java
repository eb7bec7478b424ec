package org.quorate.postgres.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.time.Moment;

/** Measures for how long a position has not changed. */
final class Stall {
    /** The position at the last look. */
    private long position;
    /** When that position was first seen; empty after a reset. */
    private Optional<Moment> since = Optional.empty();

    /** Notes the position, and returns for how long it has been the same. */
    Duration at(long current, Moment now) {
        if (since.isEmpty() || current != position) {
            position = current;
            since = Optional.of(now);
        }
        return since.get().until(now);
    }

    boolean exceeds(Duration limit, long current, Moment now) {
        return at(current, now).compareTo(limit) >= 0;
    }

    void reset() {
        since = Optional.empty();
    }
}
