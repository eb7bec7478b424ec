package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSimTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private int run(String... args) {
        return ClusterSim.run(List.of(args), new PrintStream(printed, true, StandardCharsets.UTF_8));
    }

    private String text() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void printsTheTrace() {
        assertThat(run("7", "--minutes", "1")).isZero();
        assertThat(text()).contains("quorate", "no more faults", "Outcome");
    }

    @Test
    void takesAnyConfiguration(@TempDir Path folder) throws IOException {
        var file = folder.resolve("cluster.conf");
        try (var fixture = ClusterSim.class.getResourceAsStream("three-nodes.conf")) {
            Files.copy(fixture, file);
        }
        assertThat(run("3", "--conf", file.toString(), "--minutes", "1")).isZero();
        assertThat(text()).contains("node3");
    }

    @Test
    void reportsErrorsInAFile(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("cluster.conf"), "<cluster/>").toString();
        assertThat(run("3", "--conf", file)).isEqualTo(2);
        assertThat(run("3", "--conf", file + "x")).isEqualTo(2);
        assertThat(text()).isEqualTo(file + " is not a valid configuration; see ccs_config_validate -f " + file
                + "\ncannot read " + file + "x: java.nio.file.NoSuchFileException: " + file + "x\n");
    }

    @Test
    void drawsAConfiguration() {
        assertThat(run("3", "--random", "--minutes", "1")).isZero();
        assertThat(text()).contains("is restarted in order");
    }

    @Test
    void explainsInvalidArguments() {
        assertThat(run()).isEqualTo(2);
        assertThat(run("seven")).isEqualTo(2);
        assertThat(run("7", "--hours", "1")).isEqualTo(2);
        assertThat(run("7", "--minutes")).isEqualTo(2);
        assertThat(run("7", "--random", "--central")).isEqualTo(2);
        assertThat(text().lines()).hasSize(5).allMatch(line -> line.endsWith("try './quorate replay --help'"));
        assertThat(text()).contains("SEED", "'seven'", "'--hours'", "'--minutes'", "mutually exclusive");
    }

    @Test
    void printsHelpWithoutASeed() {
        assertThat(run("--help")).isZero();
        assertThat(text()).contains("quorate replay", "--lasting", "Exit status");
    }

    @Test
    void bashCompletesItsOptions() throws IOException {
        assertThat(run("--completion")).isZero();
        var bash = new ProcessBuilder("bash", "-c", text() + """
                compopt() { :; } # the builtin needs a terminal
                COMP_LINE='./quorate replay 7 --ra' COMP_WORDS=(./quorate replay 7 --ra) COMP_CWORD=3
                _complete_quorate
                echo "${COMPREPLY[@]}"
                """).redirectErrorStream(true).start();
        assertThat(bash.getInputStream()).hasContent("--random");
    }
}
