package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;

/** Nodes have started apart from a peer that runs the services, and wait to fence it. */
class WaitingNodeTest {
    private static final String WEB = "service:web";

    @Test
    void oneOfTwoWaitsWithoutQuorumAndJoins() {
        Script.play(Simulation.text("two-nodes.conf"), script -> {
            script.startAll();
            script.shutDown(1);
            script.await("web runs on node 2", () -> script.isStarted(WEB, 2));
            script.isolate(1);
            script.node(1).machine().powerOn();
            script.runFor(120);
            assertThat(script.epoch(1).takeover().kind()).isEqualTo(Takeover.Kind.WAITING);
            assertThat(script.epoch(1).quorate()).isFalse();

            mend(script, 1, 2);

            script.await("the nodes have met", () -> script.epoch(1).quorate() && script.record(1, WEB).isPresent());
            assertThat(script.node(2).machine().boots()).isEqualTo(1);
            script.awaitEveryService();
        });
    }

    @Test
    void disableDuringATakeoverReleasesNoLockWhenThePeerReturns() {
        Script.play(Simulation.text("three-nodes.conf"), script -> {
            script.startAll();
            script.place(WEB, 3);
            script.breakFenceDevice(3);
            script.node(3).machine().pause();
            IntStream.of(1, 2).forEach(id -> script.node(id).machine().powerOff());
            script.start(1, 2);
            // Each disable writes the record twice, so it overtakes the version that node 3 has.
            for (int i = 0; i < 10; i++) {
                script.command(1, ServiceRequest.DISABLE, WEB, 0);
            }
            assertThat(script.record(1, WEB).orElseThrow().state()).isEqualTo(ServiceState.DISABLED);

            script.node(3).machine().resume();

            script.await("the nodes have met", () -> script.epoch(1).has(new NodeId(3)));
            script.runFor(10);
            script.command(1, ServiceRequest.ENABLE, WEB, 0);
            script.awaitEveryService();
        });
    }

    private static void mend(Script script, int one, int other) {
        script.site().links().mend(new NodeId(one), new NodeId(other));
        script.site().links().mend(new NodeId(other), new NodeId(one));
    }
}
