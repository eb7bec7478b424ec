package org.quorate.cause;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedStartTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "no licence", "returned 1 (generic error)"})
    void findsTheErrorOnlyForTheNodeThatIsNamed(String error) {
        assertThat(FailedStart.errorIn(FailedStart.reason("n10", error), "n10")).contains(error);
        assertThat(FailedStart.errorIn(FailedStart.reason("n10", error), "n1")).isEmpty();
    }
}
