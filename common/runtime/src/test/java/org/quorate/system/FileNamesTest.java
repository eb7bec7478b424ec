package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileNamesTest {
    @ParameterizedTest
    @CsvSource({"web-1_a.b, web-1_a.b", "a b, a%20b", "a:b, a%3Ab", "a%20b, a%2520b", "../x, ..%2Fx"})
    void escapesAllButLettersAndDigits(String name, String expected) {
        assertThat(FileNames.of(name)).isEqualTo(expected);
    }

    @Test
    void differentNamesGetDifferentFiles(@TempDir Path folder) throws IOException {
        var letters = List.of("a", "_", " ", "%", "~", "/", "数", "网", "\n", "\u200B", "𠮷");
        for (String start : letters) {
            for (String end : letters) {
                for (int length : new int[] {1, 52, 159, 1000}) {
                    Files.createFile(folder.resolve(FileNames.of(start.repeat(length) + end)));
                }
            }
        }
        assertThat(folder.toFile().list()).hasSize(letters.size() * letters.size() * 4);
    }
}
