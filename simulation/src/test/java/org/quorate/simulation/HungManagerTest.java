package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** An rgmanager hangs while its node's heartbeats go on. */
class HungManagerTest {
    @Test
    void isNoticedWhileEpochsKeepChanging() {
        Script.play(Simulation.text("three-nodes.conf"), script -> {
            script.startAll();
            var hung = script.process(3, "rgmanager");
            hung.pause();

            for (int epochs = 0; epochs < 6 && hung.isAlive(); epochs++) {
                script.process(2, "fenced").end();
                script.runFor(8);
            }

            assertThat(hung.isAlive()).as("the hung manager's node still runs").isFalse();
        });
    }
}
