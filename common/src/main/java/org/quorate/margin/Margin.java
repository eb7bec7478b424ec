package org.quorate.margin;

import java.util.Comparator;
import java.util.List;

/**
 * The record of one timed thing beside today's limit.
 *
 * @param days one peak for each day on which it was timed, oldest first; never empty
 */
public record Margin(Timed timed, Limit limit, List<Peak> days) {
    /** How many days are kept. */
    public static final int DAYS = 30;
    /** A time is close from this share of its limit on. */
    public static final double CLOSE = 0.75;

    public Margin {
        days = List.copyOf(days);
    }

    /** The length of a peak under today's limit. */
    public long millisOf(Peak peak) {
        return peak.under(limit.millis());
    }

    /** The longest peak; of equal ones the latest. */
    public Peak longest() {
        return days.stream().max(Comparator.comparingLong(this::millisOf).thenComparingLong(Peak::atMs)).orElseThrow();
    }

    /** The length of the longest peak under today's limit. */
    public long longestMillis() {
        return millisOf(longest());
    }

    /** The share of the limit that the longest peak takes; 0 without a limit. */
    public double used() {
        return limit.millis() == 0 ? 0 : (double) longestMillis() / limit.millis();
    }

    /** The peaks that are close to today's limit, or beyond it. */
    public List<Peak> closeDays() {
        return days.stream().filter(peak -> limit.millis() > 0 && millisOf(peak) >= CLOSE * limit.millis()).toList();
    }

    /** The same record beside another limit. */
    public Margin beside(Limit other) {
        return new Margin(timed, other, days);
    }
}
