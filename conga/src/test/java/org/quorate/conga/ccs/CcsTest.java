package org.quorate.conga.ccs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;

class CcsTest {
    /** In the transcript, commands are at the margin; their output and any exit status but 0 are indented. */
    @Test
    void followsTheTranscript(@TempDir Path folder) throws IOException {
        String expected = Files.readString(Path.of("src/test/resources/org/quorate/conga/ccs/transcript.txt"));
        var actual = new StringBuilder();
        for (String command : expected.lines().filter(line -> line.startsWith("-")).toList()) {
            var out = new ByteArrayOutputStream();
            int status = new Ccs(new Paths(folder), folder, new PrintStream(out, true, UTF_8))
                    .run(Stream.concat(Stream.of("-f", folder + "/c.conf"), Stream.of(command.split(" "))).toList());
            actual.append(command + "\n" + (out.toString(UTF_8) + (status == 0 ? "" : "exit " + status)).indent(4));
        }
        assertThat(actual.toString().replace(folder + "/", "").replaceAll(" +\n", "\n")).isEqualTo(expected);
        assertThat(folder.resolve("backup")).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"new.conf, true", "etc/cluster/cluster.conf, false"})
    void writesInPlaceExceptForTheNodesOwnFile(String name, boolean inPlace, @TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("etc/cluster"));
        String old = "old".repeat(1000);
        var file = Files.writeString(root.resolve(name), old);
        try (var kept = Files.newInputStream(file)) {
            for (String command : List.of("--createcluster", "--addnode")) {
                assertThat(new Ccs(new Paths(root), root, System.out)
                        .run(List.of("-f", file.toString(), "-i", command, "a"))).isZero();
            }
            assertThat(file).content().contains("<clusternode ").doesNotContain("old");
            assertThat(new String(kept.readAllBytes(), UTF_8)).isEqualTo(inPlace ? Files.readString(file) : old);
        }
    }
}
