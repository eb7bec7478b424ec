package org.quorate.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.wire.internal.PassedTest;

class DaemonAnswersTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        n1 has tested at 5, n2 has tested at 3             | [5]
        n1 has tested at 5, n2 has tested at 7             | [7]
        n1 has tested at 5, n2 has tested at 7, n2 offline | [5]
        n1 has tested at 5, alone, check fails             | []
        """)
    void theLatestPassedTestOfAMemberCountsUnlessAnotherHasFailed(String facts, String timesMs) {
        var passed = new Scene(facts).viewOf("n1").evidence().passedTests();

        assertThat(passed.stream().map(PassedTest::atMs).toList()).hasToString(timesMs);
    }
}
