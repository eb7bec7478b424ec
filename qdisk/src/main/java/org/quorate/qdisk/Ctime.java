package org.quorate.qdisk;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Local time in the format of ctime(3), without the locale data that names of days and months would load. */
final class Ctime {
    private static final DateTimeFormatter NUMBERS = DateTimeFormatter.ofPattern("ppd HH:mm:ss uuuu", Locale.ROOT);

    private Ctime() {}

    static String of(Instant instant) {
        var time = instant.atZone(ZoneId.systemDefault());
        return abbreviated(time.getDayOfWeek()) + " " + abbreviated(time.getMonth()) + " " + NUMBERS.format(time);
    }

    private static String abbreviated(Enum<?> value) {
        return value.name().charAt(0) + value.name().substring(1, 3).toLowerCase(Locale.ROOT);
    }
}
