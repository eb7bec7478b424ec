package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.world.WorldEvent;

/** Nodes that have just booted, and an absent node that is off, slow, hung, or running after an override. */
class BootedNodesTest {
    private static final String WEB = "service:web";
    private static final String THREE = StoredValuesScenario.conf("three-nodes.conf")
            .replace("</rm>", "<service name=\"web\"><ip address=\"10.1.1.1\"/></service></rm>");

    /** The node of each commit that was confirmed. */
    private final List<Integer> commits = new ArrayList<>();

    @ParameterizedTest(name = "it had failed before the others: {0}")
    @ValueSource(booleans = {false, true})
    void majorityPromotesNothingAfterFencingANodeThatWentOnAlone(boolean failedBefore) {
        play(THREE, script -> {
            if (failedBefore) {
                // The others' last era then lacks node 1.
                stopCommitsAndRestartNode1(script);
            }
            returnAfterOverride(script);

            script.runFor(240);
            assertThat(script.isStarted(WEB, 1)).isTrue();
            script.await("web runs again", 60, () -> script.isStarted(WEB, 2) || script.isStarted(WEB, 3));
            commits.clear();
            script.runFor(60);
            assertThat(script.epoch(1).quorate()).as("node 1 has lost its power").isFalse();
            assertThat(commits).isEmpty();

            IntStream.of(2, 3).forEach(id -> script.node(id).machine().powerOff());
            script.node(1).machine().powerOff();
            script.start(2, 3);
            script.runFor(60);
            assertThat(commits).as("the wait outlasts a power cut").isEmpty();

            script.node(1).machine().powerOn();
            script.runFor(20);
            script.node(1).stopManager(true);
            mend(script);
            script.runFor(40);
            assertThat(commits).as("node 1 is a member, but its data is not read yet").isEmpty();

            script.node(1).startManager();
            awaitCommit(script);
        });
    }

    /** Node 2 fences. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # because                    | dying | keeps its files
        the witness remembers        | 2     | false
        the fencing loses its quorum | 3     | true
        the stored name is enough    | 2 3   | true
        """)
    void theWaitForItsDataOutlastsMembersThatDieDuringTheFencing(String because, String dying, boolean keeps) {
        int[] ids = Stream.of(dying.split(" ")).mapToInt(Integer::parseInt).toArray();
        play(THREE, script -> {
            returnAfterOverride(script);
            script.await("node 1 is switched off", 300, () -> !script.node(1).machine().isOn());

            IntStream.of(ids).forEach(id -> script.node(id).machine().powerOff());
            if (!keeps) {
                script.node(2).machine().disk().remove("fenced.memory");
            }
            script.runFor(30);
            script.node(1).machine().powerOff();
            IntStream.of(ids).forEach(id -> script.node(id).machine().powerOn());

            script.await("web runs again", 90, () -> script.isStarted(WEB, 2) || script.isStarted(WEB, 3));
            commits.clear();
            script.runFor(60);
            assertThat(commits).as(because).isEmpty();
            script.node(1).machine().powerOn();
            mend(script);
            awaitCommit(script);
        });
    }

    @Test
    void fencingByHandEndsTheWaitButPromotesNothing() {
        play(THREE, script -> {
            returnAfterOverride(script);
            script.runFor(30);

            script.node(3).fenceManually(script.node(1));

            script.await("web runs again", 30, () -> script.isStarted(WEB, 2) || script.isStarted(WEB, 3));
            commits.clear();
            script.runFor(60);
            assertThat(commits).isEmpty();
            mend(script);
            awaitCommit(script);
        });
    }

    @Test
    void slowNodeKeepsItsPower() {
        play(THREE, script -> {
            script.site().nodes().forEach(node -> node.machine().powerOff());
            script.isolate(1);
            script.site().nodes().forEach(node -> node.machine().powerOn());
            script.runFor(200);

            mend(script);

            awaitCommit(script);
            assertThat(script.node(1).machine().boots()).isEqualTo(2);
        });
    }

    @Test
    void majorityGoesOnAtOnceIfTheAbsentNodeIsOff() {
        play(THREE, script -> {
            script.site().nodes().forEach(node -> node.machine().powerOff());
            commits.clear();

            script.start(2, 3);

            script.await("a commit is confirmed", 30, () -> !commits.isEmpty());
        });
    }

    @Test
    void oneOfTwoNeverFencesAPeerThatHasPower() {
        play(Simulation.text("two-nodes.conf"), script -> {
            script.shutDown(1);
            script.isolate(1);
            script.node(1).machine().powerOn();

            script.runFor(1300);

            assertThat(script.isStarted(WEB, 2)).isTrue();
            assertThat(script.node(2).machine().boots()).isEqualTo(1);
        });
    }

    @Test
    void winnerOfTheQuorumDiskKeepsItsVotesDuringTheWait() {
        play(QuorumDiskScenario.withDefaultDisk(Simulation.text("two-nodes.conf")), script -> {
            script.site().nodes().forEach(node -> node.machine().powerOff());
            script.isolate(1);

            script.site().nodes().forEach(node -> node.machine().powerOn());

            script.await("web runs again", 310, () -> script.isStarted(WEB, 1) || script.isStarted(WEB, 2));
        });
    }

    @Test
    void explicitDelayFencesTheRunningNodeAndBreaksTheInvariant() {
        assertThatThrownBy(() -> Script.play(ReturnAfterOverride.watched(Script.cluster(THREE)), script -> {
            watchCommits(script);
            script.startAll();
            returnAfterOverride(script);
            script.runFor(30);
        })).hasMessageContaining("has just booted, and fences node 1");
    }

    private void play(String conf, Consumer<Script> steps) {
        Script.play(ReturnAfterOverride.watched(Script.cluster(ReturnAfterOverride.withDefaultDelay(conf))), script -> {
            watchCommits(script);
            script.startAll();
            steps.accept(script);
        });
    }

    private void watchCommits(Script script) {
        script.site().world().watch(event -> {
            if (event instanceof WorldEvent.CountConfirmed(var node, _)) {
                commits.add(node.number());
            }
        });
    }

    /** Without the commits that node 1 would miss, the override itself loses none. */
    private static void stopCommitsAndRestartNode1(Script script) {
        script.command(1, ServiceRequest.DISABLE, "service:db", 0);
        script.runFor(5);
        script.node(1).machine().powerOff();
        script.runFor(30);
        IntStream.of(2, 3).forEach(id -> script.node(id).machine().powerOff());
        script.node(1).machine().powerOn();
    }

    private void returnAfterOverride(Script script) {
        ReturnAfterOverride.override(script.site(), script.node(1));
        awaitCommit(script);
        IntStream.of(2, 3).forEach(id -> script.node(id).machine().powerOn());
    }

    private void awaitCommit(Script script) {
        commits.clear();
        script.await("a commit is confirmed", () -> !commits.isEmpty());
    }

    private static void mend(Script script) {
        IntStream.of(2, 3).mapToObj(NodeId::new).forEach(other -> {
            script.site().links().mend(new NodeId(1), other);
            script.site().links().mend(other, new NodeId(1));
        });
    }
}
