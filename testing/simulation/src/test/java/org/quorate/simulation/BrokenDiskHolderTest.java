package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** A node that still writes to the quorum disk is broken in another way. */
class BrokenDiskHolderTest {
    @ParameterizedTest(name = "{0}, the master is node {1}")
    @CsvSource({"three-nodes.conf, 1", "three-nodes.conf, 2", "five-nodes.conf, 1", "five-nodes.conf, 2"})
    void aNodeThatIsNotHeardDoesNotWinByItsOutdatedView(String fixture, int master) {
        Script.play(withDisk(fixture), script -> {
            script.site().group().judgeSilenceLocally();
            script.startAllWithMaster(master);
            var others = script.site().nodes().stream().map(node -> node.machine().id())
                    .filter(id -> id.number() != 1).toList();
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && others.contains(node)) {
                    assertThat(epoch.quorate()).as("node %s is quorate", node).isTrue();
                }
            });

            others.forEach(other -> script.site().links().cut(new NodeId(1), other));

            // The disk must decide at once: the others wait only 18 s for it.
            script.await("the others go on", 17, () -> script.epoch(2).isVictim(new NodeId(1)));
            script.runFor(60);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-nodes.conf", "three-nodes.conf"})
    void aMasterWhoseLockDaemonHangsIsFenced(String fixture) {
        Script.play(withDisk(fixture), script -> {
            script.startAllWithMaster(1);

            script.process(1, "dlmd").pause();

            script.await("node1 is fenced", () -> !script.node(1).machine().isOn());
        });
    }

    @Test
    void aMasterThatHearsNobodyIsFenced() {
        Script.play(withDisk("three-nodes.conf"), script -> {
            script.site().group().judgeSilenceLocally();
            script.startAllWithMaster(1);

            IntStream.of(2, 3).forEach(other -> script.site().links().cut(new NodeId(other), new NodeId(1)));

            script.await("node1 is fenced", () -> !script.node(1).machine().isOn());
        });
    }

    private static String withDisk(String fixture) {
        return QuorumDiskScenario.withDefaultDisk(Simulation.text(fixture));
    }
}
