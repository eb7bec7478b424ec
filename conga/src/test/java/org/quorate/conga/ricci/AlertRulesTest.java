package org.quorate.conga.ricci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.testing.SourceTree;

/** The shipped alert rules and the metrics, as Prometheus reads them. */
@Tag("system")
class AlertRulesTest {
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
    private static final Path RULES = SourceTree.at("docs/prometheus-alerts.yml");

    @TempDir
    private Path folder;

    private static void promtool(String input, String... arguments) throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "needs promtool");
        var process = new ProcessBuilder(Stream.concat(Stream.of(PROMTOOL.toString()), Stream.of(arguments)).toList())
                .redirectErrorStream(true).start();
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void metricsAreWellFormed() throws Exception {
        promtool(MetricsTest.text(NodeStatus.stopped(List.of()), List.of(), MetricsTest.margins(2)),
                "check", "metrics");
    }

    @Test
    void rulesPassTheirCases() throws Exception {
        promtool("", "check", "rules", "--lint-fatal", RULES.toString());
        promtool("", "test", "rules", "src/test/prometheus/alerts.yml");
    }

    @Test
    void everyLastingProblemButANoticeRaisesOneAlertUntilItEnds() throws Exception {
        var series = new StringBuilder();
        var checks = new StringBuilder();
        for (var kind : ProblemKind.values()) {
            for (String node : List.of("n1", "n2")) {
                series.append("""
                        {series: 'quorate_problems{instance="%s",kind="%s",severity="%s"}', values: 1x30 stale},
                        """.formatted(node, kind.text(), kind.severity().text()));
            }
            checks.append("""
                    {expr: 'count(ALERTS{alertstate="firing",kind="%s"})', eval_time: 30m, exp_samples: [%s]},
                    """.formatted(kind.text(), kind.severity() == Severity.NOTICE ? "" : "{labels: '{}', value: 1}"));
        }
        promtool("", "test", "rules", Files.writeString(folder.resolve("kinds.yml"), """
                {rule_files: ['%s'], tests: [{interval: 1m, input_series: [%s], promql_expr_test: [%s
                {expr: 'ALERTS{kind!=""}', eval_time: 32m, exp_samples: []}]}]}
                """.formatted(RULES, series, checks)).toString());
    }
}
