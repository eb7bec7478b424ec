package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.disk.SimulatedDisk;

/** A partition that knows an outdated past gets quorum, while a node that it has not seen fail runs a service. */
class OverlookedNodeTest {
    private static final String THREE_NODES = Simulation.text("three-nodes.conf");
    private static final String WEB = "service:web";

    @Test
    void theDisksNewPartitionFencesANodeThatJoinedItsFormerOne() {
        Script.play(QuorumDiskScenario.withDefaultDisk(THREE_NODES), script -> {
            script.withoutLockUsers();
            script.startAllWithMaster(2);
            script.shutDown(3);
            script.breakFenceDevice(1);
            script.isolate(1);
            script.await("node1 has lost quorum", () -> !script.epoch(1).quorate());
            script.start(3);
            script.runFor(10);
            int boots = script.node(3).machine().boots();
            script.node(2).machine().pause();
            script.node(3).machine().pause();
            script.await("node1 runs web", () -> script.isStarted(WEB, 1));
            assertThat(hasLostPower(script, 3, boots)).isTrue();
        });
    }

    @Test
    void anOverrideFencesANodeThatItSawLeave() {
        Script.play(THREE_NODES, script -> {
            script.withoutLockUsers();
            script.startAll();
            script.shutDown(2);
            script.breakFenceDevice(3);
            script.isolate(3);
            script.await("node3 has lost quorum", () -> !script.epoch(3).quorate());
            script.start(2);
            int boots = script.node(2).machine().boots();
            CmanTool.expect(script.node(3), 1);
            script.await("node3 runs web", () -> script.isStarted(WEB, 3));
            assertThat(hasLostPower(script, 2, boots)).isTrue();
        });
    }

    @Test
    void anOverrideKeepsANodeOffUntilTheOtherIsOffToo() {
        Script.play(THREE_NODES, script -> {
            script.startAll();
            script.breakFenceDevice(3);
            script.isolate(3);
            script.await("node3 has lost quorum", () -> !script.epoch(3).quorate());
            var repairs = IntStream.of(1, 2).mapToObj(level -> script.site().fences().deny(new NodeId(1), level))
                    .toList();
            CmanTool.expect(script.node(3), 1);
            script.await("node2 is off", () -> !script.node(2).machine().isOn());
            script.runFor(30);
            assertThat(script.node(2).machine().isOn()).isFalse();

            // Somebody switches it on, and it joins node1.
            script.start(2);
            int boots = script.node(2).machine().boots();
            repairs.forEach(Runnable::run);
            script.await("node3 runs web", () -> script.isStarted(WEB, 3));
            assertThat(hasLostPower(script, 2, boots)).isTrue();
        });
    }

    @Test
    void nodesThatWereAbsentWhenFewerVotesWereExpectedFormNoSecondQuorum() {
        Script.play(Simulation.text("five-nodes.conf"), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.shutDown(5);
            script.shutDown(4);
            CmanTool.expect(script.node(1), 3);
            script.await("two votes are enough", () -> script.epoch(3).quorum() == 2);
            script.shutDown(3);
            assertStayInquorate(script, 3, 4, 5);
        });
    }

    @Test
    void nodesThatWereAbsentWhenAnotherGotMoreVotesFormNoSecondQuorum() {
        Script.play(THREE_NODES, script -> {
            script.withoutLockUsers();
            script.startAll();
            script.shutDown(3);
            CmanTool.vote(script.node(1), script.node(1), 3);
            script.await("node1 is enough", () -> script.epoch(2).quorum() == 3);
            script.shutDown(2);
            assertStayInquorate(script, 2, 3);
        });
    }

    @Test
    void nodesWithoutVotesComeBackWithTheirDisk() {
        Script.play(QuorumDiskScenario.withDefaultDisk(THREE_NODES), script -> {
            script.startAllWithMaster(1);
            for (var node : script.site().nodes()) {
                CmanTool.vote(script.node(1), node, 0);
                script.runFor(2);
            }
            assertThat(script.epoch(1).members()).allMatch(member -> member.votes() == 0);
            var repairs = script.site().nodes().stream().map(node -> script.site().disk().orElseThrow()
                    .breakPath(node.machine().id(), SimulatedDisk.Defect.FAILING_WRITES)).toList();
            script.runFor(40);
            repairs.forEach(Runnable::run);
            script.runFor(20);
            script.awaitEveryService();
        });
    }

    private static void assertStayInquorate(Script script, int... nodes) {
        script.separate(nodes);
        int boots = script.node(1).machine().boots();
        IntStream.of(nodes).forEach(id -> script.node(id).machine().powerOn());
        script.await("they have met", () -> script.epoch(nodes[0]).members().size() == nodes.length);
        script.runFor(60);
        assertThat(script.epoch(nodes[0]).quorate()).isFalse();
        assertThat(hasLostPower(script, 1, boots)).isFalse();
        assertThat(script.record(1, WEB).orElseThrow().state()).isEqualTo(ServiceState.STARTED);
    }

    private static boolean hasLostPower(Script script, int node, int boots) {
        return !script.node(node).machine().isOn() || script.node(node).machine().boots() > boots;
    }
}
