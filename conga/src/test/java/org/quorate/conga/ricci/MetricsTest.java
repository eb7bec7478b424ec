package org.quorate.conga.ricci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.config.AcceptedWarning;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.ProblemKind;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;
import org.quorate.margin.Timed;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.testing.SourceTree;

class MetricsTest {
    private static final NodeStatus STATUS = NodeStatus.stopped(List.of());

    private static CmanReply.Node node(String name, String first, String second) {
        return new CmanReply.Node(1, name, "Member", 1, 1, 1, 0, List.of(), 0, "", false,
                List.of(new Link(1, name, "", first, 0, ""), new Link(2, name + "-b", "", second, 0, "")));
    }

    static String text(NodeStatus status, List<CmanReply.Node> linked, Margins margins) throws IOException {
        return new String(Metrics.text(Metrics.of(status, linked, margins, List.of())), UTF_8);
    }

    @Test
    void showsInstancesAndTheJudgement() throws IOException {
        var status = new NodeStatus("c", "n1", 1, new ClusterStatus.Quorum(1, true, 1, 1, 1, 0),
                List.of(new ClusterStatus.Node("n1", 1, 1, "member", true, false, 1, 0, 0, List.of())), true, false,
                List.of(), List.of(), List.of(new ClusterStatus.Instance("service:db", "n1", "failed", "", "")),
                Evidence.NONE);
        assertThat(text(status, List.of(), Margins.NONE).lines()).contains(
                "quorate_instance_state{node=\"n1\",service=\"service:db\",state=\"failed\"} 1.0",
                "quorate_health{verdict=\"warning\"} 1.0", "quorate_health{verdict=\"well\"} 0.0",
                "quorate_problems{kind=\"instance-failed\",severity=\"warning\",subject=\"service:db\"} 1.0");
    }

    @Test
    void showsReplicasAndAcceptedWarnings() throws IOException {
        var status = new NodeStatus("c", "n1", 1, new ClusterStatus.Quorum(1, true, 1, 1, 1, 0), List.of(), true, true,
                List.of(), List.of(), List.of(new ClusterStatus.Instance("db", "n1", "replica", "-1", "", "replica",
                        false, 5_000_000_000L)),
                new Evidence(List.of(), Map.of(), List.of(), List.of(),
                        List.of(new AcceptedWarning("locked", "", 9000, "a drill")), 7000, List.of(), List.of(),
                        List.of()));
        assertThat(text(status, List.of(), Margins.NONE).lines()).contains(
                "quorate_instance_role{node=\"n1\",role=\"replica\",service=\"db\"} 1.0",
                "quorate_instance_score{node=\"n1\",service=\"db\"} -1.0",
                "quorate_instance_can_take_over{node=\"n1\",service=\"db\"} 0.0",
                "quorate_instance_lag_bytes{node=\"n1\",service=\"db\"} 5.0E9",
                "quorate_fence_tested_timestamp_seconds 7.0", "quorate_health{verdict=\"well\"} 1.0",
                "quorate_problems_of_kind{kind=\"locked\",severity=\"warning\"} 0.0",
                "quorate_accepted_until_timestamp_seconds{kind=\"locked\",subject=\"\"} 9.0");
    }

    @Test
    void countsEveryKindOfProblem() throws IOException {
        assertThat(text(STATUS, List.of(), Margins.NONE).lines()
                .filter(line -> line.startsWith("quorate_problems_of_kind{")))
                .hasSameSizeAs(ProblemKind.values()).filteredOn(line -> !line.endsWith(" 0.0"))
                .containsExactly("quorate_problems_of_kind{kind=\"no-member\",severity=\"unknown\"} 1.0");
    }

    @Test
    void onlyAResourceWithAHealthCheckHasItsGauge() throws IOException {
        var resources = Stream.of(ResourceFact.Health.values()).map(health -> new ResourceFact(ServiceName.parse("web"),
                "n1", "", health.text(), 0, ResourceFact.State.STARTED, false, health, "")).toList();

        assertThat(new String(Metrics.text(Metrics.of(STATUS, List.of(), Margins.NONE, resources)), UTF_8).lines())
                .filteredOn(line -> line.startsWith("quorate_health_check")).containsExactly(
                        "quorate_health_check_passes{resource=\"fails\",service=\"service:web\"} 0.0",
                        "quorate_health_check_passes{resource=\"passes\",service=\"service:web\"} 1.0",
                        "quorate_health_check_passes{resource=\"wavers\",service=\"service:web\"} 0.0");
    }

    @Test
    void guideAndAlertRulesNameTheseMetrics() throws IOException {
        var names = Metrics.of(STATUS, List.of(), Margins.NONE, List.of()).stream()
                .map(one -> one.getMetadata().getName()).collect(Collectors.toSet());
        assertThat(names(Files.readString(SourceTree.at("docs/metrics.md")))).isEqualTo(names);
        assertThat(names(Files.readString(SourceTree.at("docs/prometheus-alerts.yml")))).isSubsetOf(names);
        assertThat(names(Files.readString(SourceTree.at("docs/grafana.json")))).isSubsetOf(names);
    }

    private static Set<String> names(String text) {
        return Pattern.compile("quorate_\\w+").matcher(text).results().map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    @Test
    void hasAGaugeForEachLinkWhoseStateIsKnown() throws IOException {
        String text = text(STATUS, List.of(node("n2", Link.DOWN, Link.UP), node("n3", Link.UP, Link.UNUSED),
                node("n4", Link.UNKNOWN, Link.UNKNOWN)), Margins.NONE);

        assertThat(text.lines().filter(line -> line.startsWith("quorate_link_up"))).containsExactly(
                "quorate_link_up{link=\"1\",node=\"n2\"} 0.0", "quorate_link_up{link=\"1\",node=\"n3\"} 1.0",
                "quorate_link_up{link=\"2\",node=\"n2\"} 1.0");
        assertThat(text(STATUS, List.of(node("n2", "", "").withLinks(List.of())), Margins.NONE))
                .doesNotContain("link_up");
    }

    /** A silence of 8.25 of 10 s, and so many services whose checks take 1 ms more each. */
    static Margins margins(int services) {
        var silence = Margin.ofOne(Timed.ofNode(Timed.Kind.SILENCE, "n2"), new Limit(10_000, "token"), 8250, 1000,
                7000);
        return new Margins(Stream.concat(Stream.of(silence), IntStream.rangeClosed(1, services).mapToObj(number ->
                Margin.ofOne(new Timed(Timed.Kind.AGENT, "service:s" + number, "fs:a\"b", "status", 10),
                        new Limit(1000, "timeout"), number, 0, 9000))).toList(), List.of());
    }

    @Test
    void hasTheTightestMarginsOfEachKind() throws IOException {
        var lines = text(STATUS, List.of(), margins(1000)).lines()
                .filter(line -> line.startsWith("quorate_margin_")).toList();
        String silence = "{action=\"\",kind=\"silence\",part=\"\",subject=\"n2\"} ";

        assertThat(lines).hasSize(4 * (1 + 32)).contains("quorate_margin_longest_seconds" + silence + "8.25",
                "quorate_margin_limit_seconds" + silence + "10.0", "quorate_margin_close_peaks" + silence + "1.0",
                "quorate_margin_longest_timestamp_seconds" + silence + "7.0",
                "quorate_margin_longest_seconds{action=\"status:10\",kind=\"agent\",part=\"fs:a\\\"b\","
                        + "subject=\"service:s969\"} 0.969");
    }
}
