package org.quorate.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitReporterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # last                   | now                       | printed
        ''                       | it has run on n1 for 5 s  | true
        it has run on n1 for 8 s | it has run on n1 for 11 s | false
        it has run on n1 for 8 s | it has run on n2 for 8 s  | true
        2 services are starting  | 1 services are starting   | true
        it has run on n1 for 8 s | ''                        | false
        """)
    void printsAReasonOnce(String last, String now, boolean printed) {
        assertThat(WaitReporter.isNews(now, last)).isEqualTo(printed);
    }

    @Test
    void remindsOnlyAPersonOfAReasonThatLasts() {
        assertThat(twoMinutes(new WaitReporter.Lines(true))).containsExactly("a start", "a start (15 s so far)",
                "a start (30 s so far)", "a start (60 s so far)", "a start (120 s so far)");
        assertThat(twoMinutes(new WaitReporter.Lines(false))).containsExactly("a start");
    }

    private static Stream<String> twoMinutes(WaitReporter.Lines lines) {
        return LongStream.rangeClosed(1, 40).mapToObj(look -> lines.next("a start", Duration.ofSeconds(3 * look)))
                .flatMap(Optional::stream);
    }
}
