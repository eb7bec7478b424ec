package org.quorate.margin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarginTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Timed SILENCE = Timed.ofNode(Timed.Kind.SILENCE, "n2");
    private static final Limit TOKEN = new Limit(10_000, "token");

    private final MarginBook book = new MarginBook();

    @ParameterizedTest(name = "{8}")
    @CsvSource(delimiter = '|', textBlock = """
        # kind  | took  | pace  | limit | now   | its pace | days | verdict
        SILENCE | 8000  | 1000  | 10000 | 10000 | 0     | 1 | DANGEROUS | 8 of 10 s
        SILENCE | 7400  | 1000  | 10000 | 10000 | 0     | 9 | CLEAR     | less than three quarters, however often
        SILENCE | 8000  | 1000  | 10000 | 16000 | 0     | 3 | CLEAR     | the timeout has been raised
        SILENCE | 5000  | 1000  | 10000 | 6000  | 0     | 1 | DANGEROUS | the timeout has been lowered
        SILENCE | 6050  | 6000  | 60000 | 3000  | 0     | 9 | CLEAR     | the heartbeats were slower then
        SILENCE | 2700  | 300   | 3000  | 3000  | 0     | 2 | CLOSE     | a busy machine with a short timeout
        SILENCE | 2700  | 300   | 3000  | 3000  | 0     | 3 | DANGEROUS | the same on three days
        SILENCE | 900   | 100   | 1000  | 1000  | 0     | 1 | CLEAR     | one delay below a second
        AGENT   | 99000 | 0     | 0     | 0     | 0     | 5 | CLEAR     | there is no limit
        AGENT   | 25000 | 0     | 30000 | 30000 | 0     | 1 | DANGEROUS | a slow check
        DISK    | 3600  | 1000  | 4000  | 4000  | 1000  | 1 | DANGEROUS | a slow disk with the default timing
        DISK    | 5010  | 5000  | 20000 | 4000  | 1000  | 9 | CLEAR     | the interval was longer then
        FENCE   | 63000 | 60000 | 80000 | 80000 | 60000 | 3 | CLEAR     | a configured delay is not the device's time
        FENCE   | 76000 | 60000 | 80000 | 20000 | 0     | 1 | DANGEROUS | the delay has been removed
        """)
    void judgesByTodaysLimit(Timed.Kind kind, long took, long pace, long then, long now, long paceNow, int days,
            Closeness verdict, String because) {
        var margin = new Margin(Timed.ofNode(kind, "n"), new Limit(now, "", paceNow),
                IntStream.range(0, days).mapToObj(day -> new Peak(day * DAY, took, then, pace, "n1")).toList());

        assertThat(Closeness.of(margin)).as(because).isEqualTo(verdict);
        assertThat(Closeness.of(margin.brief())).as("in brief").isEqualTo(verdict);
    }

    @Test
    void keepsTheLongestOfEachOfThirtyDays() {
        for (int day = 0; day < 40; day++) {
            for (long millis : List.of(1100L, 2000L + day, 1500L)) {
                book.add(Margin.ofOne(SILENCE, TOKEN, millis, 1000, day * DAY + millis));
            }
        }
        var margin = book.all().getFirst();

        assertThat(margin.days()).map(Peak::millis)
                .isEqualTo(IntStream.range(2010, 2040).mapToObj(millis -> (long) millis).toList());
        assertThat(margin.recent(68 * DAY).orElseThrow().days()).map(Peak::day).containsExactly(39L);
        assertThat(margin.recent(69 * DAY)).isEmpty();
    }

    @Test
    void slowHeartbeatsOfTheMorningHideNoSilenceOfTheEvening() {
        book.add(Margin.ofOne(SILENCE, new Limit(100_000, "token"), 10_000, 10_000, 1));
        book.add(Margin.ofOne(SILENCE, TOKEN, 8000, 1000, 2));

        assertThat(book.all().getFirst().longestMillis()).isEqualTo(8000);
    }

    @Test
    void aClockThatWasWrongErasesNothing() {
        book.add(Margin.ofOne(SILENCE, TOKEN, 8000, 1000, 100 * DAY));
        book.add(Margin.ofOne(SILENCE, TOKEN, 9000, 1000, 900 * DAY));
        book.trim(900 * DAY);

        assertThat(book.all().getFirst().recent(101 * DAY).orElseThrow().longestMillis()).isEqualTo(8000);
    }

    @Test
    void dropsTheExpiredAndThenTheFastestOfAKindThatIsFull() {
        book.add(Margin.ofOne(SILENCE, TOKEN, 1, 0, 50 * DAY));
        book.add(Margin.ofOne(new Timed(Timed.Kind.AGENT, "old", "", "", 0), TOKEN, 99_999, 0, 0));
        for (int millis = 1; millis <= 9000; millis++) {
            book.add(Margin.ofOne(new Timed(Timed.Kind.AGENT, "s" + millis, "", "", 0), TOKEN, millis, 0, 50 * DAY));
        }
        book.trim(50 * DAY);

        assertThat(book.all()).hasSize(2001).filteredOn(one -> !one.timed().equals(SILENCE))
                .allMatch(one -> one.longestMillis() > 7000 && one.longestMillis() <= 9000);
    }
}
