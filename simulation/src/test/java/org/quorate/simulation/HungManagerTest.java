package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An rgmanager hangs while its node's heartbeats go on. */
class HungManagerTest {
    private static final String DB = "service:db";

    @ParameterizedTest(name = "{0}, node {1}, quorum disk: {2}")
    @CsvSource({"two-nodes.conf, 1, false", "two-nodes.conf, 2, false", "two-nodes.conf, 1, true",
        "two-nodes.conf, 2, true", "three-nodes.conf, 1, false", "three-nodes.conf, 3, false"})
    void isNoticedOnAQuietDay(String fixture, int hung, boolean disk) {
        var conf = Simulation.text(fixture);
        Script.play(disk ? QuorumDiskScenario.withDefaultDisk(conf) : conf, script -> {
            script.startAll();
            script.place(DB, hung);
            script.runFor(30);

            script.process(hung, "rgmanager").pause();
            script.kill(DB, "script:db", hung);

            script.await("db runs again", () -> script.site().resources().all().contains("script:db"));
            assertThat(script.site().nodes()).as("nodes that were fenced")
                    .filteredOn(node -> !node.machine().isOn() || node.machine().boots() > 1)
                    .containsExactly(script.node(hung));
        });
    }

    @ParameterizedTest(name = "token {0} ms, silent for {1} s")
    @CsvSource({"10000, 20, false", "40000, 50, true", "40000, 70, false"})
    void hasTimeForItsReportByTheTokenTimeout(int token, int seconds, boolean spared) {
        var conf = Simulation.text("three-nodes.conf").replace("token=\"1000\"", "token=\"" + token + "\"");
        Script.play(conf, script -> {
            script.startAll();
            var hung = script.process(3, "rgmanager");
            hung.pause();
            script.process(2, "fenced").end();

            script.runFor(seconds);

            assertThat(script.epoch(1).has(script.node(3).machine().id()) && hung.isAlive()).isEqualTo(spared);
        });
    }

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
