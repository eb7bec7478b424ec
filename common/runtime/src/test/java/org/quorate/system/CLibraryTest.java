package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CLibraryTest {
    @Test
    void callsAFunctionWithoutArguments() {
        assertThat(CLibrary.call("getpid")).isEqualTo(ProcessHandle.current().pid());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 7, -Integer.MAX_VALUE})
    void anIntKeepsItsSignInBothDirections(int number) {
        try (var arena = Arena.ofConfined()) {
            assertThat(CLibrary.call("atoi", arena.allocateFrom(Integer.toString(number)).address())).isEqualTo(number);
        }
        assertThat(CLibrary.call("abs", number)).isEqualTo(Math.abs(number));
    }

    @Test
    void knowsWhichFunctionsExist() {
        assertThat(CLibrary.has("poll")).isTrue();
        assertThat(CLibrary.has("no_such_function")).isFalse();
    }
}
