package org.quorate.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import java.util.TimeZone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockTextTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final DateTimeFormatter CTIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US);
    private static final DateTimeFormatter NUMERIC = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.US);

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "Europe/Berlin", "America/St_Johns", "Australia/Lord_Howe", "GMT-11:00"})
    void agreesWithTheJdksFormatters(String zone) {
        var times = new ClockText(() -> TimeZone.getTimeZone(zone));

        for (long second : new Random(FIRST_SEED + 1).longs(2000, 0, 1L << 32).toArray()) {
            var time = Instant.ofEpochSecond(second).atZone(ZoneId.of(zone));
            assertThat(times.ctime(second)).isEqualTo(CTIME.format(time));
            assertThat(times.numeric(second)).isEqualTo(NUMERIC.format(time));
        }
    }
}
