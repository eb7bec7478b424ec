package org.quorate.tools.admin.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.AcceptedWarning;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Survey;
import org.quorate.system.Paths;
import org.quorate.tools.admin.Quorate;
import org.quorate.tools.cli.Display;
import tools.jackson.databind.ObjectMapper;

class HealthReportTest {
    @TempDir
    Path root;

    private static HealthReport report(String severity) {
        return new HealthReport(ClusterStatus.stopped(List.of()), new Health(List.of(new HealthProblem("some-kind",
                severity, "n2", List.of("n2"), "n2 is odd", "a|b\n\"中", "Mend it.", 1000, "n1"))), 181_000);
    }

    @ParameterizedTest
    @CsvSource({"notice, 0, OK, 1", "busy, 0, OK, 4", "warning, 1, WARNING, 4", "critical, 2, CRITICAL, 4",
        "unknown, 3, UNKNOWN, 4"})
    void exitsAsANagiosPlugin(String severity, int status, String word, int lines) {
        assertThat(report(severity).exitStatus()).isEqualTo(status);
        assertThat(report(severity).text(false)).startsWith(word + ": ").hasLineCount(lines);
        assertThat(report(severity).text(true)).endsWith(
                severity + ": n2 is odd (for 3 min, seen by n1)\n    Cause: a b \"中\n    Mend it.");
    }

    @Test
    void aTerminalGetsColourAndWrappingBelowTheFirstLine() {
        var report = new HealthReport(ClusterStatus.stopped(List.of()),
                new Health(List.of(ProblemKind.MAINTENANCE.ofNode("a-node-with-a-long-name"))), 0);

        assertThat(report.text(false, new Display(30, true)).replace("\033", "^").lines()).containsExactly(
                "^[33mWARNING^[0m: a-node-with-a-long-name is drained",
                "^[33mwarning^[0m:", "    a-node-with-a-long-name is", "    drained",
                "    It takes no services until", "    you run",
                "    ^[1mquorate node resume a-node-with-a-long-name^[0m.");
    }

    @Test
    void printsProblemsAsTheApiDoes() throws IOException {
        var mapper = new ObjectMapper();
        var json = mapper.readTree(report("warning").json());
        assertThat(json.get("verdict").asString()).isEqualTo("warning");
        assertThat(mapper.treeToValue(json.get("problems"), HealthProblem[].class))
                .containsExactlyElementsOf(report("warning").health().problems());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -1   | 0
            0    | 0; fence devices not tested by all members yet
            1000 | 0; fence devices tested 3 min ago
            """)
    void showsTheAgeOfTheTestsAndAnAcceptedWarning(long testedMs, String ending) {
        var status = new ClusterStatus("c", "n1", 1, new ClusterStatus.Quorum(1, true, 1, 1, 1, 0), List.of(), true,
                true, List.of(), List.of(), new Evidence(List.of(), Map.of(), List.of(), List.of(),
                        List.of(new AcceptedWarning("locked", "", 999_000, "a drill")), testedMs, List.of(),
                        List.of(), List.of()));
        var report = new HealthReport(status, Health.of(Survey.local(status)), 181_000);
        assertThat(report.text(false).lines()).containsExactly(
                "OK: c is well, but for accepted warnings: 1; nodes: 0, services running: 0 of 0, notices: " + ending,
                "accepted: Starts are locked (seen by n1)", "    Until 1970-01-01T00:16:39Z: a drill");
        assertThat(report.without(Map.of("n2", "busy")).text(false))
                .startsWith("UNKNOWN: n2 has not tested the fence devices\n");
    }

    @Test
    void knowsNothingWithoutCmand() {
        assertThat(HealthReport.of(new Paths(root), Duration.ofSeconds(1), 0).text(false))
                .startsWith("UNKNOWN: This machine has no cluster\n");
    }

    @Test
    void givesUpOnACmandThatHangs() throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(paths.socket("cmand")));
            assertThat(HealthReport.of(paths, Duration.ofMillis(100), 0).text(false))
                    .startsWith("UNKNOWN: ").contains("cmand runs but does not answer");
        }
    }

    @ParameterizedTest
    @CsvSource({"check --jsno", "check -t 0", "check -t x", "check n1"})
    void wrongUsageIsUnknownNotCritical(String line) {
        var err = new StringWriter();
        assertThat(Quorate.commandLine().setErr(new PrintWriter(err)).execute(line.split(" "))).isEqualTo(3);
        assertThat(err.toString()).hasLineCount(1);
    }
}
