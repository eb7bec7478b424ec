package org.quorate.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
}
