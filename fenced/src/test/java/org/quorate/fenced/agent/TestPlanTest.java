package org.quorate.fenced.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.NodeId;

class TestPlanTest {
    private static final int NODES = 8;

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # domain | node | tests   | because
          12345678 | 1  | 2345678 | the master tests all others
          12345678 | 3  | 1245678 | so does the third in line
          12345678 | 4  | 123     | the fourth is third in line for those before it
          12345678 | 5  | ''      | the fifth would fence nobody first
          345678   | 5  | 1234678 | it moves up when others are away
        """)
    void theThreeThatWouldFenceANodeFirstTestItsDevices(String domain, int node, String tests, String because) {
        assertThat(round(plan(node, domain))).as(because).isEqualTo(tests);
    }

    @Test
    void aNodeThatMovesUpTestsWhatItHasNotTestedYet() {
        var plan = plan(4, "12345678");
        round(plan);

        assertThat(plan.follow(domain("2345678"))).isTrue();
        assertThat(plan.testedMillis()).isZero();
        assertThat(round(plan)).isEqualTo("5678");
        assertThat(plan.follow(domain("2345678"))).isFalse();
    }

    @Test
    void anUpdateRepeatsOnlyTheTestsOfChangedDevices() {
        var plan = plan(1, "12345678");
        round(plan);

        plan.use(config("secret", "<service name='web'/>"));
        assertThat(round(plan)).isEmpty();
        assertThat(plan.testedMillis()).isPositive();

        plan.use(config("other", ""));
        assertThat(round(plan)).as("the password of node 6 has changed").isEqualTo("6");
    }

    @Test
    void theOthersTakeTurnsAndCoverEveryNode() {
        var plan = plan(7, "12345678");
        round(plan);

        var turns = IntStream.range(1, NODES).mapToObj(_ -> {
            plan.routine();
            return round(plan);
        });

        assertThat(turns).containsExactlyInAnyOrder("1", "2", "3", "4", "5", "6", "8");
    }

    private static TestPlan plan(int node, String domain) {
        var plan = new TestPlan(node);
        plan.use(config("secret", ""));
        plan.follow(domain(domain));
        return plan;
    }

    private static List<NodeId> domain(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toList();
    }

    private static String round(TestPlan plan) {
        var tested = new StringBuilder();
        for (var next = plan.next(); next.isPresent(); next = plan.next()) {
            tested.append(next.get().id());
            plan.done(next.get(), 1);
        }
        return tested.toString();
    }

    private static ClusterConfig config(String passwordOfSixth, String services) {
        var nodes = IntStream.rangeClosed(1, NODES).mapToObj(node -> """
                <clusternode name="node%1$d" nodeid="%1$d"><fence><method name="1">
                <device name="board" ipaddr="10.0.0.%1$d" passwd="%2$s"/></method></fence></clusternode>
                """.formatted(node, node == 6 ? passwordOfSixth : "secret")).collect(Collectors.joining());
        return ClusterConfig.read("""
                <cluster name="test" config_version="1"><rm>%s</rm><clusternodes>%s</clusternodes>
                <fencedevices><fencedevice name="board" agent="fence_ipmilan"/></fencedevices></cluster>
                """.formatted(services, nodes).getBytes(UTF_8)).config().orElseThrow();
    }
}
