package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.disk.SimulatedDisk;
import org.quorate.simulation.world.WorldEvent;

/** Two nodes and a third vote: who wins a split, and what the last node survives. */
class ThirdVoteTest {
    private static final String TWO = Simulation.text("two-nodes.conf");

    private static Simulation pair(String vote, String fencing) {
        var conf = vote.equals("disk") ? QuorumDiskScenario.withDefaultDisk(TWO) : QuorumDiskScenario.withArbiter(TWO);
        return fencing.equals("devices") ? Script.cluster(conf)
                : WatchdogScenario.cluster(1, WatchdogScenario.withWatchdog(WatchdogScenario.withoutDevices(conf), 4));
    }

    /** Node 1 is the first master, and node 2 runs all services. */
    private static void start(Script script) {
        script.withoutLockUsers();
        script.startAll();
        script.runFor(15);
        script.site().services().forEach(service -> script.place(service.text(), 2));
        script.runFor(10);
    }

    private static boolean runsAll(Script script, int node) {
        return script.site().services().stream().allMatch(service -> script.isStarted(service.text(), node));
    }

    /** The nodes that lose quorum or power from now on. */
    private static List<Integer> harmed(Script script) {
        var nodes = new ArrayList<Integer>();
        script.site().world().watch(event -> {
            if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && !epoch.quorate()) {
                nodes.add(node.number());
            } else if (event instanceof WorldEvent.PoweredOff(var node)) {
                nodes.add(node.number());
            }
        });
        return nodes;
    }

    private static void pauseVote(Script script, SimulatedDisk.Defect defect, int seconds) {
        var repair = script.site().disk().orElseThrow().breakPath(new NodeId(2), defect);
        script.runFor(seconds);
        repair.run();
        script.runFor(30);
    }

    private static void settlePeer(Script script) {
        script.node(1).machine().dismantle();
        script.await("node 1 is settled",
                () -> script.epoch(2).members().size() == 1 && script.epoch(2).victims().isEmpty());
        script.runFor(2);
    }

    @ParameterizedTest(name = "{0} and {1}")
    @CsvSource({"disk, devices", "arbiter, devices", "disk, watchdogs", "arbiter, watchdogs"})
    void theNodeWithTheServicesWinsASplit(String vote, String fencing) {
        Script.play(pair(vote, fencing), script -> {
            start(script);
            var harmed = harmed(script);
            script.isolate(1);
            script.runFor(120);
            assertThat(harmed).contains(1).doesNotContain(2);
            assertThat(runsAll(script, 2)).isTrue();
        });
    }

    /**
     * The wait for a watchdog is 24.2 s. The election of a new master must fit into it. If only cmand hangs, qdiskd
     * stays the master until the node is reset, so the election begins up to the watchdog's 4 s later.
     */
    @ParameterizedTest
    @CsvSource({"power, 25", "hang, 29", "cable, 25"})
    void theLossOfAMasterWithTheServicesDelaysNoFailover(String fault, int seconds) {
        Script.play(pair("arbiter", "watchdogs"), script -> {
            start(script);
            if (fault.equals("power")) {
                script.node(2).machine().powerOff();
            } else if (fault.equals("hang")) {
                script.node(2).watchdog().neverFires();
                script.process(2, "cmand").hangCore(true);
                script.isolate(2);
            } else {
                script.site().disk().orElseThrow().breakPath(new NodeId(2), SimulatedDisk.Defect.FAILING_WRITES);
                script.isolate(2);
            }
            script.await("node 1 takes over", seconds, () -> script.epoch(1).quorate()
                    && script.epoch(1).members().size() == 1 && script.epoch(1).victims().isEmpty());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk", "arbiter"})
    void aWinnerThatCannotFenceGivesTheVoteUp(String vote) {
        Script.play(pair(vote, "devices"), script -> {
            start(script);
            script.breakFenceDevice(1);
            script.isolate(1);
            script.await("the other node takes over", 100, () -> runsAll(script, 1));
        });
    }

    @Test
    void theSidesTakeTurnsUntilOneCanFence() {
        Script.play(pair("arbiter", "devices"), script -> {
            start(script);
            var repair = script.site().fences().disconnect();
            script.breakFenceDevice(2);
            script.isolate(1);
            script.await("node 1 has its turn", 100, () -> script.epoch(1).quorate() && !script.epoch(2).quorate());
            repair.run();
            script.await("node 2 succeeds", 100, () -> script.epoch(2).quorate() && runsAll(script, 2));
        });
    }

    @Test
    void aWinnerKeepsTheVoteIfNobodyCouldUseIt() {
        Script.play(pair("arbiter", "devices"), script -> {
            start(script);
            var harmed = harmed(script);
            script.breakFenceDevice(1);
            script.node(1).machine().powerOff();
            script.runFor(200);
            assertThat(harmed).doesNotContain(2);
        });
    }

    @ParameterizedTest(name = "{0} and {1}: {2} for {3} s")
    @CsvSource({"disk, watchdogs, HANGING_WRITES, 10", "disk, watchdogs, FAILING_READS, 10",
        "disk, devices, FAILING_WRITES, 10", "arbiter, watchdogs, HANGING_WRITES, 300",
        "arbiter, devices, FAILING_WRITES, 300"})
    void theLastNodeSurvivesAPause(String vote, String fencing, SimulatedDisk.Defect defect, int seconds) {
        Script.play(pair(vote, fencing), script -> {
            start(script);
            settlePeer(script);
            var harmed = harmed(script);
            pauseVote(script, defect, seconds);
            assertThat(harmed).isEmpty();
        });
    }

    @Test
    void theLastNodeSurvivesAPauseBeforeItsPeerIsSettled() {
        Script.play(pair("arbiter", "watchdogs"), script -> {
            start(script);
            script.node(1).machine().powerOff();
            script.await("node 1 is a victim", () -> !script.epoch(2).victims().isEmpty());
            script.runFor(2);
            var harmed = harmed(script);
            pauseVote(script, SimulatedDisk.Defect.FAILING_WRITES, 10);
            assertThat(harmed).isEmpty();
        });
    }

    @Test
    void thePeerCannotStartBesideALastNodeThatHasLostTheArbiter() {
        Script.play(pair("arbiter", "watchdogs"), script -> {
            start(script);
            script.shutDown(1);
            script.runFor(5);
            script.site().disk().orElseThrow().breakPath(new NodeId(2), SimulatedDisk.Defect.FAILING_WRITES);
            script.isolate(1);
            script.node(1).machine().powerOn();
            script.runFor(120);
            assertThat(script.epoch(1).quorate()).isFalse();
            assertThat(runsAll(script, 2)).isTrue();
        });
    }

    @Test
    void eitherNodeStartsAloneAfterAnOrderlyShutdown() {
        Script.play(pair("arbiter", "watchdogs"), script -> {
            start(script);
            script.shutDown(1);
            script.await("node 2 holds both votes", () -> script.epoch(2).members().getFirst().votes() == 2);
            script.shutDown(2);
            script.node(1).machine().powerOn();
            script.await("node 1 runs the services", 90, () -> runsAll(script, 1));
        });
    }

    @Test
    void aPeerThatReachesTheArbiterGetsItsVoteBack() {
        Script.play(pair("arbiter", "watchdogs"), script -> {
            start(script);
            script.shutDown(1);
            script.await("node 2 holds both votes", () -> script.epoch(2).members().getFirst().votes() == 2);
            script.isolate(1);
            script.node(1).machine().powerOn();
            script.runFor(30);
            script.node(2).machine().powerOff();
            script.await("node 1 runs the services", 90, () -> runsAll(script, 1));
        });
    }
}
