package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.api.cman.NodeId;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.invariant.CutOffByMore;
import org.quorate.simulation.invariant.OneQuorum;

/**
 * The known defects of the quorum rules, step by step: a partition fences only the nodes that it saw fail, while a
 * third one runs a service. Once the rules are corrected, these scripts must end without a violation.
 */
class OverlookedNodeTest {
    private static final String THREE_NODES = Simulation.text("three-nodes.conf");
    private static final String WITH_DISK = QuorumDiskScenario.withDefaultDisk(THREE_NODES);

    @Test
    void detectsANodeThatJoinedTheDisksFormerPartition() {
        assertThat(failure(untilRelease(WITH_DISK), OverlookedNodeTest::diskMovesToAnOutdatedNode))
                .startsWith("overlooked node: [node1] release the locks of [node2] while node3");
    }

    @Test
    void detectsANodeThatAnOverrideDoesNotFence() {
        assertThat(failure(untilRelease(THREE_NODES), OverlookedNodeTest::overrideBesideAQuorum))
                .startsWith("overlooked node: [node3] release the locks of [node1] while node2");
    }

    @Test
    void countingAKnownDefectDoesNotHideTwoOwners() {
        var known = new KnownQuorumDefects();

        assertThat(failure(known.recordedIn(Script.cluster(WITH_DISK)), script -> {
            diskMovesToAnOutdatedNode(script);
            script.site().resources().started(new NodeId(3), "service:mail", "script:other");
        })).startsWith("two owners: ");
        assertThat(known.report(1)).contains("in 1 of 1 runs", "./quorate replay 1: two quorate partitions");
    }

    @Test
    void noDefectIsKnownWithoutADiskOrAnOverride() {
        var cluster = new KnownQuorumDefects().recordedIn(Script.cluster(Simulation.text("expects-too-few.conf")));

        assertThat(failure(cluster, script -> {
            IntStream.rangeClosed(1, 2).forEach(one -> IntStream.rangeClosed(3, 4).forEach(other -> {
                script.site().links().cut(new NodeId(one), new NodeId(other));
                script.site().links().cut(new NodeId(other), new NodeId(one));
            }));
            script.start(1, 2, 3, 4);
        })).startsWith("two quorate partitions: ");
    }

    private static void diskMovesToAnOutdatedNode(Script script) {
        script.startAllWithMaster(2);
        script.shutDown(3);
        script.breakFenceDevice(1);
        script.isolate(1);
        script.await("node1 has lost quorum", () -> !script.epoch(1).quorate());
        script.start(3);
        script.runFor(10);
        script.node(2).machine().pause();
        script.node(3).machine().pause();
        script.runFor(90);
    }

    private static void overrideBesideAQuorum(Script script) {
        script.startAll();
        script.shutDown(2);
        script.breakFenceDevice(3);
        script.isolate(3);
        script.await("node3 has lost quorum", () -> !script.epoch(3).quorate());
        script.start(2);
        CmanTool.expect(script.node(3), 1);
        script.runFor(30);
    }

    /** Goes on after the invariants that see the second quorum, to show that the release is seen by itself. */
    private static Simulation untilRelease(String conf) {
        return Script.cluster(conf).goingOnAfter(violation -> violation.rule() instanceof OneQuorum
                || violation.rule() instanceof CutOffByMore);
    }

    private static String failure(Simulation cluster, Consumer<Script> steps) {
        return assertThrows(SimulationFailure.class, () -> Script.play(cluster, steps)).what();
    }
}
