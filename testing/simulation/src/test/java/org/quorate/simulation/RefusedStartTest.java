package org.quorate.simulation;

import org.junit.jupiter.api.Test;
import org.quorate.simulation.daemon.CmanTool;

/** Somebody starts cman on a node whose cmand has failed, and the start is refused because the node held locks. */
class RefusedStartTest {
    @Test
    void nodeStillComesBackByItself() {
        Script.play(Simulation.text("three-nodes.conf"), script -> {
            script.startAll();
            var node = script.node(3);
            script.breakFenceDevice(3);
            node.cmand().orElseThrow().process().end();
            script.await("its daemons have ended", () -> node.rgmanager().isEmpty());
            script.runFor(1);

            CmanTool.startAgain(node);

            script.await("it is back", () -> node.isComplete() && script.epoch(3).quorate());
        });
    }
}
