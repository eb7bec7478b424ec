package org.quorate.conga.activity;

import java.util.List;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;

/**
 * The margins of a cluster, ready to be drawn.
 *
 * @param days       the number of days that are kept
 * @param unanswered the members whose records are missing
 */
public record MarginCharts(List<Chart> all, int days, List<String> unanswered) {
    /** The longest times of one timed thing, and today's limit. */
    public record Chart(String kind, String subject, String part, String action, long limitMs, String setting,
            long longestMs, List<Day> days) {}

    /** The longest time of a day, as it would be under today's limit. */
    public record Day(long atMs, long ms, boolean close, String seenBy) {}

    public static MarginCharts of(Margins margins) {
        return new MarginCharts(margins.all().stream().map(MarginCharts::chartOf).toList(), Margin.DAYS,
                margins.unanswered());
    }

    private static Chart chartOf(Margin margin) {
        var timed = margin.timed();
        var close = margin.closeDays();
        return new Chart(timed.kind().text(), timed.subject(), timed.part(), timed.call(), margin.limit().millis(),
                margin.limit().setting(), margin.longestMillis(), margin.days().stream()
                        .map(one -> new Day(one.atMs(), margin.millisOf(one), close.contains(one), one.seenBy()))
                        .toList());
    }
}
