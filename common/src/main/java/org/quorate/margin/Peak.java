package org.quorate.margin;

import java.time.Duration;

/**
 * The longest time of one day that ended well.
 *
 * @param atMs        its end, in wall-clock time
 * @param limitMillis the limit at that time; 0 if there was none
 * @param paceMillis  the part of it that is no delay, but the regular wait for the next heartbeat or cycle
 * @param seenBy      the node that measured it
 */
public record Peak(long atMs, long millis, long limitMillis, long paceMillis, String seenBy) {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** The number of a moment's day. Days begin at midnight in UTC, so that all nodes count alike. */
    public static long dayOf(long atMs) {
        return Math.floorDiv(atMs, DAY_MILLIS);
    }

    /** The number of its day. */
    public long day() {
        return dayOf(atMs);
    }

    /** How long it would have been under another limit. A lower one also shortens the regular wait. */
    public long under(long otherLimitMillis) {
        if (otherLimitMillis <= 0 || otherLimitMillis >= limitMillis) {
            return millis;
        }
        long pace = Math.min(paceMillis, millis);
        return millis - pace + pace * otherLimitMillis / limitMillis;
    }
}
