package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlameTest {

    /** Each word is a version, and each letter a line. */
    @ParameterizedTest
    @CsvSource({"abc, 111", "abc axc, 121", "abc ac abc, 131", "ab xab xaby, 2113", "abcd bd, 11"})
    void namesTheVersionThatLastChangedEachLine(String versions, String expected) {
        var blame = new Blame();
        int number = 0;
        for (String letters : versions.split(" ")) {
            blame.add(++number, new ConfigText(String.join("\n", letters.split(""))));
        }
        assertThat(blame.lines()).map(line -> String.valueOf(line.version())).containsExactly(expected.split(""));
    }
}
