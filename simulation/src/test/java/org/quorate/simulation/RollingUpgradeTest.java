package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.simulation.daemon.Cmand;
import org.quorate.simulation.daemon.SimulatedNode;

/** Nodes change from the quorum rules of release 0.2.0 to voting records, and back, with the services running. */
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
            // While the last node is down, the others form a record. It returns as it was, and node1 goes back too.
            restart(script, last, true);
            assertThat(script.site().nodes()).noneMatch(RollingUpgradeTest::hasRecord);
            restart(script, 1, true);

            restart(script, 1, false);
            restart(script, last, false);
            assertThat(script.site().nodes()).allMatch(RollingUpgradeTest::hasRecord);
        });
    }

    private static void restart(Script script, int id, boolean formerRelease) {
        int other = id == 1 ? 2 : 1;
        script.shutDown(id);
        assertThat(script.epoch(other).quorate()).isTrue();
        script.node(id).installs(formerRelease);
        script.start(id);
        script.awaitEveryService();
        script.runFor(15);
    }

    private static boolean hasRecord(SimulatedNode node) {
        return !node.machine().disk().getOrDefault(Cmand.VOTES, VotingHistory.BLANK).equals(VotingHistory.BLANK);
    }
}
