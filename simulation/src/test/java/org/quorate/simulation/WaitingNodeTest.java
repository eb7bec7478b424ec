package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.api.cman.NodeId;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceState;

/** One of two nodes has started alone and waits to fence its peer, which runs the services. */
class WaitingNodeTest {
    private static final String WEB = "service:web";
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    @Test
    void disableOnTheWaitingNodeReleasesNoLockWhenTheyMeet() {
        Script.play(Simulation.text("two-nodes.conf"), script -> {
            script.startAll();
            script.shutDown(1);
            script.await("web runs on node 2", () -> script.isStarted(WEB, 2));
            script.breakFenceDevice(2);
            script.isolate(1);
            script.start(1);
            // Each disable writes the record twice, so it overtakes the version that node 2 has.
            for (int i = 0; i < 10; i++) {
                script.command(1, ServiceRequest.DISABLE, WEB, 0);
            }
            assertThat(script.record(1, WEB).orElseThrow().state()).isEqualTo(ServiceState.DISABLED);

            script.site().links().mend(ONE, TWO);
            script.site().links().mend(TWO, ONE);
            script.await("the nodes have met", () -> script.epoch(1).has(TWO) && script.record(1, WEB).isPresent());

            assertThat(script.record(1, WEB).orElseThrow().state()).isEqualTo(ServiceState.STARTED);
            script.awaitEveryService();
        });
    }
}
