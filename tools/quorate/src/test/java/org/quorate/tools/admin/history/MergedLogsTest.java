package org.quorate.tools.admin.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.ClockText;

class MergedLogsTest {
    private static List<LogEntry> log(ZoneId zone, String text) {
        return text.lines().flatMap(line -> LogEntry.ofLogged("2030-01-31 " + line, zone).stream())
                .flatMap(entry -> LogEntry.ofSent(entry.sent()).stream()).toList();
    }

    @Test
    void theLogsOfNodesInDifferentZonesTellOneStory() {
        var logs = MergedLogs.of(Map.of("n1", log(ZoneOffset.UTC, """
                03:00:00.000 cmand INFO  epoch 7: quorate with 2 of 3 votes, 2 needed, n3 failed
                03:00:03.000 rgmanager INFO  Service service:db started
                25:61:00.000 cmand INFO  damaged
                04:00:00.000 dlmd WARN  cannot reach n2
                """), "n2", log(ZoneOffset.ofHours(8), """
                11:00:00.020 cmand INFO  epoch 7: quorate with 2 of 3 votes, 2 needed, n3 failed
                11:00:02.500 rgmanager INFO  Service service:db started
                11:00:02.600 rgmanager DEBUG all is well
                """)));

        assertThat(logs.lines(new ClockText(() -> TimeZone.getTimeZone("UTC")))).containsExactly(
                "2030-01-31 03:00:00",
                "    0.0 s  n1,n2  cmand      epoch 7: quorate with 2 of 3 votes, 2 needed, n3 failed",
                "    2.5 s  n2     rgmanager  Service service:db started",
                "    3.0 s  n1     rgmanager  Service service:db started",
                "",
                "2030-01-31 04:00:00",
                "    0.0 s  n1  dlmd  WARN: cannot reach n2");
    }

    @Test
    void aCommonLineStandsOnceAndTwoQuickStartsStayApart() {
        var logs = MergedLogs.of(Map.of("n1", log(ZoneOffset.UTC, """
                03:00:00.000 rgmanager INFO  started
                03:00:00.050 rgmanager INFO  is stopped
                """), "n2", log(ZoneOffset.UTC, """
                03:00:00.060 rgmanager INFO  is stopped
                03:00:00.100 rgmanager INFO  started
                """)));

        assertThat(logs.events()).map(event -> event.nodes() + " " + event.entry().text())
                .containsExactly("[n1] started", "[n1, n2] is stopped", "[n2] started");
    }

    @ParameterizedTest
    @CsvSource({"30m, 2030-01-31T11:30:00Z", "2030-01-30, 2030-01-29T23:00:00Z",
        "' 2030-01-31  03:00', 2030-01-31T02:00:00Z", "99999d, 1970-01-01T00:00:00Z"})
    void sinceIsALengthOrALocalTime(String text, Instant expected) throws WrongInput {
        assertThat(HistoryCommand.sinceMs(text, Instant.parse("2030-01-31T12:00:00Z").toEpochMilli(),
                ZoneOffset.ofHours(1))).isEqualTo(expected.toEpochMilli());
    }
}
