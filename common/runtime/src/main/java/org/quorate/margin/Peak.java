package org.quorate.margin;

import java.time.Duration;
import org.quorate.wire.Positional;

/**
 * The longest time of one day that ended well.
 *
 * @param atMs        its end, in wall-clock time
 * @param limitMillis the limit at that time; 0 if there was none
 * @param paceMillis  the part of it that is no delay, but the regular wait for the next heartbeat or cycle, or
 *                    one that a fence agent is told to make
 * @param seenBy      the node that measured it
 */
public record Peak(long atMs, long millis, long limitMillis, long paceMillis, String seenBy) implements Positional {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** The number of a moment's day. Days begin at midnight in UTC, so that all nodes count alike. */
    public static long dayOf(long atMs) {
        return Math.floorDiv(atMs, DAY_MILLIS);
    }

    /** The number of its day. */
    public long day() {
        return dayOf(atMs);
    }

    /** The part of it that is a delay. */
    public long delayMillis() {
        return Math.max(0, millis - paceMillis);
    }

    /** How long a silence would have been under another token timeout. A lower one makes the heartbeats faster. */
    long under(long tokenMillis) {
        return tokenMillis <= 0 || tokenMillis >= limitMillis ? millis
                : delayMillis() + (millis - delayMillis()) * tokenMillis / limitMillis;
    }
}
