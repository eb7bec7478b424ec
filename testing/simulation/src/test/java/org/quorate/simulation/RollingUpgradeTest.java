package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.simulation.daemon.Cmand;
import org.quorate.simulation.daemon.SimulatedNode;

/** Nodes change between the rules of release 0.6.0 and these with the services running, or start after 0.2.0. */
class RollingUpgradeTest {

    @ParameterizedTest(name = "{0}, quorum disk: {1}")
    @CsvSource({"three-nodes.conf, false", "three-nodes.conf, true", "two-nodes.conf, false", "two-nodes.conf, true"})
    void nobodyIsFencedAndQuorumLasts(String fixture, boolean disk) {
        var conf = Simulation.text(fixture);
        Script.play(disk ? QuorumDiskScenario.withDefaultDisk(conf) : conf, script -> {
            int last = script.site().nodes().size();
            script.site().nodes().forEach(node -> node.installs(true));
            script.withoutLockUsers();
            script.startAll();
            script.site().world().whenFencing((by, victim) -> fail("node %s fences node %s", by, victim));

            IntStream.range(1, last).forEach(id -> restart(script, id, false));
            // The last node returns as it was, and node1 goes back too.
            restart(script, last, true);
            assertThat(script.site().nodes()).allMatch(RollingUpgradeTest::hasRecord);
            restart(script, 1, true);

            restart(script, 1, false);
            restart(script, last, false);
            assertThat(script.site().nodes()).allMatch(RollingUpgradeTest::hasRecord);
        });
    }

    @ParameterizedTest(name = "{0}, quorum disk: {1}")
    @CsvSource({"three-nodes.conf, false", "three-nodes.conf, true", "two-nodes.conf, true"})
    void firstRecordAfterAFullStopWaitsUntilTheAbsentNodeIsOff(String fixture, boolean disk) {
        var conf = Simulation.text(fixture);
        Script.play(disk ? QuorumDiskScenario.withDefaultDisk(conf) : conf, script -> {
            int absent = script.site().nodes().size();
            script.site().nodes().forEach(node -> node.hasFilesWithoutRecords(40));
            script.node(1).installs(true);
            var recordsAtFencing = new ArrayList<Boolean>();
            script.site().world().whenFencing((_, _) -> recordsAtFencing.add(hasRecord(script.node(1))));

            IntStream.range(1, absent).forEach(id -> script.node(id).machine().powerOn());
            script.await("the first record", () -> hasRecord(script.node(1)));

            assertThat(recordsAtFencing).containsOnly(false);
            script.start(absent);
            script.awaitEveryService();
        });
    }

    private static void restart(Script script, int id, boolean lastRelease) {
        int other = id == 1 ? 2 : 1;
        script.shutDown(id);
        assertThat(script.epoch(other).quorate()).isTrue();
        script.node(id).installs(lastRelease);
        script.start(id);
        script.awaitEveryService();
        script.runFor(15);
    }

    private static boolean hasRecord(SimulatedNode node) {
        return !node.machine().disk().getOrDefault(Cmand.VOTES, VotingHistory.BLANK).equals(VotingHistory.BLANK);
    }
}
