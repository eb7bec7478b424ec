package org.quorate.tools.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.xml.ClusterFile;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.Health;
import org.quorate.health.ProblemKind;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.wire.internal.ResourceFact;

class StatusScreenTest {
    private static final ClusterStatus.Node NODE =
            new ClusterStatus.Node("n1", 1, 1, "member", true, false, 7, 0, 0, List.of());

    private static ClusterStatus.Service service(String name, String state) {
        return new ClusterStatus.Service("service:" + name, state, state.equals("started") ? "n1" : "", "", 0, 0, false,
                false);
    }

    private static HealthReport report(List<ClusterStatus.Service> services, ClusterStatus.Instance... instances) {
        return new HealthReport(new ClusterStatus("shop", "n1", 7, new ClusterStatus.Quorum(1, true, 1, 1, 1, 0),
                List.of(NODE), true, false, services, List.of(instances), Evidence.NONE), new Health(List.of()), 0);
    }

    @Test
    void showsNodesServicesAndInstances() {
        var report = report(List.of(service("db", "started"), service("old", "disabled")),
                new ClusterStatus.Instance("service:db", "n1", "primary", "1", "alone\033[2J"),
                new ClusterStatus.Instance("service:db", "n2", "replica", "10", ""));

        assertThat(new StatusScreen(report, false, false).text()).isEqualTo("""
                OK: no problem now; 'quorate check' also predicts the failure of each node

                Cluster shop is quorate with 1 of 1 votes, at version 7 of cluster.conf.

                Node  State   Notes
                n1    member  this node

                Service  State     Node  Notes
                db       started   n1
                         primary   n1    alone [2J
                         replica   n2    score 10
                old      disabled
                """);
        assertThat(new StatusScreen(report, false, true).text()).contains("\033[32mstarted\033[0m")
                .satisfies(text -> assertThat(text.replaceAll("\033\\[\\d+m", ""))
                        .isEqualTo(new StatusScreen(report, false, false).text()));
    }

    @Test
    void manyServicesFitOneScreenWithoutHidingAFault() {
        var report = report(IntStream.range(0, 1000).mapToObj(n -> service("s" + n, n == 700 ? "failed" : "started"))
                .toList());

        assertThat(new StatusScreen(report, false, false).text()).contains("s700      failed", "999 more  started  n1")
                .hasLineCount(10);
        assertThat(new StatusScreen(report, true, false).text()).hasLineCount(1008);
    }

    @Test
    void aNodeThatIsNoMemberSaysWhy() {
        var screen = new StatusScreen(new HealthReport(ClusterStatus.stopped(List.of()), Health.unread("it hangs"), 0),
                false, false);

        assertThat(screen.text()).startsWith("UNKNOWN: ").contains("it hangs");
        assertThat(screen.exitStatus()).isEqualTo(1);
    }

    @Test
    void showsEachResourceBelowItsParent() {
        var db = ServiceName.parse("db");
        var screen = new StatusScreen(report(List.of(service("db", "started"))), true, false,
                Optional.of(new ResourceRows(List.of(
                        new ResourceFact(db, "n1", "fs:a", "fs:a", 0, ResourceFact.State.STARTED, true),
                        new ResourceFact(db, "n1", "fs:a/ip:b", "ip:b", 1, ResourceFact.State.GIVEN_UP, false)))));

        assertThat(screen.text()).endsWith("""
                Resource  State     Service  Node  Notes
                fs:a      started   db       n1    paused
                  ip:b    given-up  db       n1
                """);
        assertThat(screen.json()).contains("\"path\" : \"fs:a/ip:b\"");
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | present | expected | device | shown  | because
          1 1   | 2       | 1        | -1     | 2 of 2 | a healthy pair has no quorum device, which cmand gives as -1
          1 1   | 1       | 1        | -1     | 1 of 2 | the survivor of a pair lacks the vote of its peer
          1 1   | 3       | 3        | 1      | 3 of 3 | an arbiter has a vote
          2 1   | 3       | 3        | 1      | 3 of 3 | the survivor holds the vote of its fenced peer
          1 1 1 | 2       | 3        | -1     | 2 of 3 | one of three nodes is absent
          1 1 1 | 2       | 1        | -1     | 2 of 2 | an override expects fewer votes than are present
        """)
    void countsEachVoteOnce(String votes, int present, int expected, int device, String shown, String because) {
        var nodes = Stream.of(votes.split(" ")).map(one -> new ClusterStatus.Node("n1", 1, Integer.parseInt(one),
                "member", true, false, 7, 0, 0, List.of())).toList();
        var status = new ClusterStatus("shop", "n1", 7, new ClusterStatus.Quorum(1, true, present, 1, expected, device),
                nodes, true, false, List.of(), List.of(), Evidence.NONE);

        assertThat(new StatusScreen(new HealthReport(status, new Health(List.of()), 0), false, false).text())
                .as(because).contains("with " + shown + " votes");
    }

    @Test
    void showsAcceptancesWhoseWarningsHaveEnded() {
        var accepted = ClusterFile.parse(("<accepted_warning kind='no-failover' names='db n1' reason='soon'"
                + " until='2030-01-01T00:00:00Z'/>").getBytes(StandardCharsets.UTF_8)).root()
                .flatMap(AcceptedWarning::of).orElseThrow();
        var pair = new ClusterStatus("shop", "n1", 7, new ClusterStatus.Quorum(1, true, 2, 1, 1, -1),
                List.of(NODE, NODE), true, false, List.of(), List.of(),
                new Evidence(List.of(), Map.of(), List.of(), List.of(), List.of(accepted), 0, List.of(), List.of()));

        assertThat(new StatusScreen(new HealthReport(pair, new Health(List.of()), 0), false, false).text())
                .contains("accepted: no-failover db n1 until 2030-01-01T00:00:00Z: soon");
    }

    @Test
    void showsEveryStandingOrder() {
        var health = new Health(List.of(ProblemKind.RESOURCE_PAUSED.ofService("service:db", "script:job"),
                ProblemKind.UPDATE_PENDING.ofService("service:db", "n1", "6"),
                ProblemKind.SERVICE_ABANDONED.ofService("service:old", "n1"),
                ProblemKind.SERVICE_BANNED.ofService("service:db", "n2")));
        var screen = new StatusScreen(new HealthReport(report(List.of(service("db", "started"))).status(), health, 0),
                false, false);

        assertThat(screen.text()).endsWith("""
                db       started  n1    script:job paused, update pending, banned from n2
                old      removed  n1    may still run
                """);
        assertThat(screen.json()).containsIgnoringWhitespaces("""
                "pausedResources": ["script:job"], "updatePending": true, "bans": [{"node": "n2", "until": ""}]""");
    }
}
