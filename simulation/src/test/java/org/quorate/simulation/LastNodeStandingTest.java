package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.cman.NodeId;

/** Five nodes lose one after the other. */
class LastNodeStandingTest {

    @ParameterizedTest(name = "nodes fail in the order {0}")
    @ValueSource(strings = {"12345", "54321", "31524"})
    void theLastNodeRunsEveryService(String order) {
        // Without failover domains, any node may run every service.
        var conf = Simulation.text("five-nodes.conf").replaceAll(" domain=\"[^\"]*\"| exclusive=\"1\"", "");
        Script.play(Scenario.lastNodeStanding(conf), script -> {
            script.startAll();
            int last = order.charAt(4) - '0';
            order.chars().limit(4).map(digit -> digit - '0').forEach(failing -> {
                script.node(failing).machine().dismantle();
                script.await("node " + failing + " is fenced", () -> !script.epoch(last).has(new NodeId(failing))
                        && script.epoch(last).victims().isEmpty());
                script.await("every service runs", () -> script.site().services().stream().allMatch(service ->
                        IntStream.rangeClosed(1, 5).anyMatch(node -> script.isStarted(service.text(), node))));
            });
            assertThat(script.epoch(last).members()).hasSize(1);
            assertThat(script.isStarted("service:web", last)).isTrue();
        });
    }
}
