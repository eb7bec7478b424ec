package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The Promela model of the voting rules holds in small configurations, and every short cut breaks it. */
@Tag("system")
class VotingModelTest {
    private static final Path MODEL = Path.of("..", "model");

    /** The name and the expected result of each configuration of the tier {@code ci}. */
    static List<Arguments> configurations() throws IOException {
        return Files.readAllLines(MODEL.resolve("configurations")).stream()
                .map(line -> line.split(" +"))
                .filter(columns -> columns.length > 4 && columns[1].equals("ci"))
                .map(columns -> Arguments.of(columns[0], columns[4].equals("holds") ? "holds" : "breaks " + columns[4]))
                .toList();
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("configurations")
    void searchGivesExpectedResult(String name, String expected) throws IOException, InterruptedException {
        for (var program : List.of("spin", "gcc")) {
            assumeTrue(new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0,
                    "needs " + program);
        }
        var check = new ProcessBuilder(MODEL.resolve("check").toString(), name).redirectErrorStream(true).start();
        var output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(check.waitFor()).as(output).isZero();
        assertThat(output).containsPattern("(?m)^" + name + " .*  " + expected + "$");
    }
}
