package org.quorate.tools.cli;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TimeZone;
import java.util.function.Supplier;

/**
 * Formats local times. It avoids {@code ZoneId} and the JDK's date formatters, which search every jar for providers and
 * load locale data: that would add a third to a command's run time.
 */
public final class ClockText {
    private static final int SECONDS_PER_DAY = 86_400;
    /** From the first day of 1970. {@code getDayOfWeek} would initialize the date formatters. */
    private static final String[] DAYS = "Thu Fri Sat Sun Mon Tue Wed".split(" ");
    private static final String[] MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

    private final Supplier<TimeZone> zone;

    /** Formats times in a zone that is looked up only when needed. */
    public ClockText(Supplier<TimeZone> zone) {
        this.zone = zone;
    }

    /** Formats times in the system's zone. */
    public static ClockText local() {
        return new ClockText(TimeZone::getDefault);
    }

    /** As ctime(3), without the newline: {@code Tue Mar  3 10:15:42 2009}. */
    public String ctime(long epochSeconds) {
        var time = at(epochSeconds);
        long day = Math.floorDiv(localSeconds(epochSeconds), SECONDS_PER_DAY);
        return DAYS[Math.floorMod(day, DAYS.length)] + " " + MONTHS[time.getMonthValue() - 1] + " "
                + padded(" ", time.getDayOfMonth()) + " " + timeOfDay(time) + " " + time.getYear();
    }

    /** Such as {@code 2009-03-03 10:15:42}. */
    public String numeric(long epochSeconds) {
        var time = at(epochSeconds);
        return time.toLocalDate() + " " + timeOfDay(time);
    }

    /** Such as {@code 10:15}, and with the date unless that is today's. */
    public String brief(long epochSeconds, long nowSeconds) {
        var time = at(epochSeconds);
        return (time.toLocalDate().equals(at(nowSeconds).toLocalDate()) ? "" : time.toLocalDate() + " ")
                + padded("0", time.getHour()) + ":" + padded("0", time.getMinute());
    }

    private LocalDateTime at(long epochSeconds) {
        return LocalDateTime.ofEpochSecond(localSeconds(epochSeconds), 0, ZoneOffset.UTC);
    }

    private long localSeconds(long epochSeconds) {
        return epochSeconds + zone.get().getOffset(epochSeconds * 1000) / 1000;
    }

    private static String timeOfDay(LocalDateTime time) {
        return padded("0", time.getHour()) + ":" + padded("0", time.getMinute()) + ":" + padded("0", time.getSecond());
    }

    private static String padded(String filler, int number) {
        return (number < 10 ? filler : "") + number;
    }
}
