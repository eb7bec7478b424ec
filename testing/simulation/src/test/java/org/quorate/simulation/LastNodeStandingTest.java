package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;

/** Five nodes with last_node_standing, which fail one after the other. */
class LastNodeStandingTest {
    /** Without failover domains, any node may run every service. */
    private static final String CONF = Scenario.lastNodeStanding(
            Simulation.text("five-nodes.conf").replaceAll(" domain=\"[^\"]*\"| exclusive=\"1\"", ""));

    @ParameterizedTest(name = "nodes fail in the order {0}")
    @ValueSource(strings = {"12345", "54321", "31524"})
    void theLastNodeRunsEveryService(String order) {
        Script.play(CONF, script -> {
            script.startAll();
            int last = order.charAt(4) - '0';
            order.chars().limit(4).map(digit -> digit - '0').forEach(failing -> {
                script.node(failing).machine().dismantle();
                awaitFenced(script, failing, last);
                awaitServices(script);
            });
            assertThat(script.epoch(last).members()).hasSize(1);
            assertThat(script.isStarted("service:web", last)).isTrue();
        });
    }

    @Test
    void nodesThatLostTheirVotesTakeOverOnceTheOthersAreOff() {
        Script.play(CONF, script -> {
            loseTheMajority(script, node -> script.node(node).machine().powerOff());

            script.await("the takeover has ended", () -> script.epoch(1).quorate());
            awaitServices(script);
        });
    }

    /** The members cannot tell this from nodes that are off. The script's invariants watch for a second owner. */
    @Test
    void devicesThatWronglySayOffCauseFencingButNoSecondOwner() {
        Script.play(CONF, script -> {
            var attempted = new TreeSet<Integer>();
            loseTheMajority(script, node -> script.site().fences().deny(new NodeId(node), 1));
            script.site().world().whenFencing((by, victim) -> {
                if (by.number() == 1) {
                    attempted.add(victim.number());
                }
            });

            script.runFor(90);

            assertThat(attempted).containsAnyOf(2, 3);
        });
    }

    /** Leaves the votes to the nodes 2 to 4. Then 2 and 3 get this fault and are cut off, and 1 and 5 return. */
    private static void loseTheMajority(Script script, IntConsumer fault) {
        script.startAll();
        IntStream.of(1, 5).forEach(failing -> {
            script.node(failing).machine().powerOff();
            awaitFenced(script, failing, 4);
        });
        IntStream.of(2, 3).forEach(fault);
        script.breakFenceDevice(4);
        script.separate(2, 3);
        IntStream.of(1, 5).forEach(node -> script.node(node).machine().powerOn());
    }

    private static void awaitFenced(Script script, int victim, int member) {
        script.await("node " + victim + " is fenced",
                () -> !script.epoch(member).has(new NodeId(victim)) && script.epoch(member).victims().isEmpty());
    }

    private static void awaitServices(Script script) {
        script.await("every service runs", () -> script.site().services().stream().allMatch(service ->
                IntStream.rangeClosed(1, 5).anyMatch(node -> script.isStarted(service.text(), node))));
    }
}
