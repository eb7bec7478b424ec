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
    private static final String[] DAYS = "Mon Tue Wed Thu Fri Sat Sun".split(" ");
    private static final String[] MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

    private final Supplier<TimeZone> zone;

    /** Formats times in a zone that is looked up only when needed. */
    public ClockText(Supplier<TimeZone> zone) {
        this.zone = zone;
    }

    /** Formats times in the system's zone, and starts loading it so that it is ready when a daemon has answered. */
    public static ClockText local() {
        var times = new ClockText(TimeZone::getDefault);
        Thread.ofPlatform().daemon().name("time-zone").start(() -> times.at(0));
        return times;
    }

    /** As ctime(3), without the newline: {@code Tue Mar  3 10:15:42 2009}. */
    public String ctime(long epochSeconds) {
        var time = at(epochSeconds);
        return DAYS[time.getDayOfWeek().ordinal()] + " " + MONTHS[time.getMonthValue() - 1] + " "
                + padded(" ", time.getDayOfMonth()) + " " + timeOfDay(time) + " " + time.getYear();
    }

    /** Such as {@code 2009-03-03 10:15:42}. */
    public String numeric(long epochSeconds) {
        var time = at(epochSeconds);
        return time.toLocalDate() + " " + timeOfDay(time);
    }

    // Synchronized so that two threads never initialize java.time's interdependent classes at once.
    private synchronized LocalDateTime at(long epochSeconds) {
        int offsetSeconds = zone.get().getOffset(epochSeconds * 1000) / 1000;
        return LocalDateTime.ofEpochSecond(epochSeconds + offsetSeconds, 0, ZoneOffset.UTC);
    }

    private static String timeOfDay(LocalDateTime time) {
        return padded("0", time.getHour()) + ":" + padded("0", time.getMinute()) + ":" + padded("0", time.getSecond());
    }

    private static String padded(String filler, int number) {
        return (number < 10 ? filler : "") + number;
    }
}
