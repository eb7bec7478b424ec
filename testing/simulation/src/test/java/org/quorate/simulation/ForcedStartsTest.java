package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.invariant.ForcedStartsHold;
import org.quorate.simulation.world.WorldEvent;

/** Two nodes, of which one is forced to start the database while the other is off. Node 2 has the better score. */
class ForcedStartsTest {
    private static final String DB = "service:db";
    private static final String PAIR = ReturnAfterOverride.withDefaultDelay(
            StoredValuesScenario.conf("two-nodes.conf"));

    /** The node of each commit that was confirmed. */
    private final List<Integer> commits = new ArrayList<>();

    @ParameterizedTest(name = "node {0} is forced, and the rgmanager of node {1} is late")
    @CsvSource({"1, 0", "1, 1", "1, 2", "2, 0", "2, 1", "2, 2"})
    void forcedNodeWinsWhenBothReturn(int forced, int late) {
        play(script -> {
            goOnAloneAndReboot(script, 3 - forced);
            forceAlone(script, forced);

            bootBoth(script, late);

            assertThat(nextCommit(script)).isEqualTo(forced);
            script.runFor(10);
            script.place(DB, 3 - forced);
            assertThat(nextCommit(script)).as("once it has followed, it may lead").isEqualTo(3 - forced);
        });
    }

    @ParameterizedTest(name = "the rgmanager of node {0} is late")
    @ValueSource(ints = {0, 1, 2})
    void oppositeForcesPromoteNothingUntilOneSideIsChosen(int late) {
        play(script -> {
            forceAlone(script, 1);
            forceAlone(script, 2);

            bootBoth(script, late);
            script.runFor(60);

            assertThat(commits).isEmpty();
            assertThat(waitsFor(script))
                    .containsPattern("separately, node1 since a forced start at \\S+ and node2 since a forced start");
            assertThat(why(script.command(2, ServiceRequest.FORCE, DB, 0))).contains("stay: node1 or node2");
            ForcedStartsScenario.force(script.site(), script.node(1));
            assertThat(nextCommit(script)).isEqualTo(1);
            bootBoth(script, 0);
            nextCommit(script);
        });
    }

    @Test
    void overruledNodeThatHasCommittedSinceTheForceIsARival() {
        play(script -> {
            goOnAloneAndReboot(script, 2);
            forceAlone(script, 1);
            bootAlone(script, 2);
            nextCommit(script);

            bootBoth(script, 0);
            script.runFor(60);

            assertThat(commits).isEmpty();
            assertThat(waitsFor(script)).contains("node2 since a start at");
        });
    }

    @ParameterizedTest(name = "node {0} is chosen")
    @ValueSource(ints = {1, 2})
    void forcedNodeGetsNoInstanceBesideARivalPrimary(int chosen) {
        play(script -> {
            goOnAloneAndReboot(script, 2);
            forceAlone(script, 1);
            bootAlone(script, 2);
            nextCommit(script);

            script.start(1);
            script.runFor(60);

            assertThat(script.isStarted(DB, 2)).isTrue();
            assertThat(script.resources(DB + "@1", 1)).isEmpty();
            assertThat(why(script.command(1, ServiceRequest.FORCE, DB, 1))).contains("stop that service first");
            if (chosen == 1) {
                script.command(1, ServiceRequest.DISABLE, DB, 0);
                assertThat(ask(script, new RgRequest.InstancesQuery(), RgReply.Instances.class).instances())
                        .extracting(row -> row.note().replaceFirst(" at \\S+$", "")).containsExactly(
                                "has gone on separately since a forced start", "has gone on separately since a start");
            }
            ForcedStartsScenario.force(script.site(), script.node(chosen));
            assertThat(nextCommit(script)).isEqualTo(chosen);
            script.await("both have an instance", () -> IntStream.of(1, 2)
                    .noneMatch(node -> script.resources(DB + "@" + node, node).isEmpty()));
        });
    }

    @Test
    void absentNodeThatOnlyVotesDelaysNoColdStartAfterAForce() {
        play(ReturnAfterOverride.withDefaultDelay(StoredValuesScenario.conf("three-nodes.conf")), script -> {
            bootWithVoter(script, 1, 2, 3);
            nextCommit(script);
            script.node(1).stopManager(true);
            script.runFor(40);
            bootWithVoter(script, 1);
            CmanTool.expect(script.node(1), 1);
            script.runFor(60);
            assertThat(commits).isEmpty();
            ForcedStartsScenario.force(script.site(), script.node(1));
            nextCommit(script);

            bootWithVoter(script, 1, 2, 3);

            assertThat(nextCommit(script)).isEqualTo(1);
        });
    }

    /** Node 3 runs no rgmanager. */
    private void bootWithVoter(Script script, int... nodes) {
        cutPower(script);
        IntStream.of(nodes).forEach(node -> script.node(node).machine().powerOn());
        script.node(3).stopManager(false);
        script.runFor(30);
    }

    private void play(Consumer<Script> steps) {
        play(PAIR, script -> {
            script.startAll();
            steps.accept(script);
        });
    }

    private void play(String conf, Consumer<Script> steps) {
        Script.play(Script.cluster(conf).always(new ForcedStartsHold()), script -> {
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.CountConfirmed(var node, _)) {
                    commits.add(node.number());
                }
            });
            steps.accept(script);
        });
    }

    /** Each start gives the node's values a higher era. */
    private void goOnAloneAndReboot(Script script, int node) {
        script.node(3 - node).machine().powerOff();
        script.runFor(40);
        for (int boots = 0; boots < 2; boots++) {
            bootAlone(script, node);
            nextCommit(script);
        }
    }

    private void forceAlone(Script script, int node) {
        bootAlone(script, node);
        script.runFor(30);
        assertThat(commits).isEmpty();
        ForcedStartsScenario.force(script.site(), script.node(node));
        nextCommit(script);
    }

    private void bootAlone(Script script, int node) {
        cutPower(script);
        script.start(node);
    }

    private void bootBoth(Script script, int late) {
        cutPower(script);
        script.site().nodes().forEach(node -> node.machine().powerOn());
        if (late != 0) {
            script.node(late).stopManager(false);
            script.runFor(60);
            script.node(late).startManager();
        }
    }

    private void cutPower(Script script) {
        script.site().nodes().forEach(node -> node.machine().powerOff());
        script.runFor(5);
        commits.clear();
    }

    private int nextCommit(Script script) {
        commits.clear();
        script.await("a commit is confirmed", () -> !commits.isEmpty());
        return commits.getFirst();
    }

    private static String why(RgReply reply) {
        return ((RgReply.Ended) reply).why();
    }

    private static String waitsFor(Script script) {
        return ask(script, new RgRequest.ExplainQuery(ForcedStartsScenario.DATABASE), RgReply.Explained.class)
                .explanation().waitsFor();
    }

    private static <T> T ask(Script script, RgRequest query, Class<T> type) {
        var reply = new AtomicReference<RgReply>();
        script.node(1).rgmanager().orElseThrow().ask(query, reply::set);
        script.await("the answer", () -> reply.get() != null);
        return type.cast(reply.get());
    }
}
