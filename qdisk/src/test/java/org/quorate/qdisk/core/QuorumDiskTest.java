package org.quorate.qdisk.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** Two cores on one disk. After every second, at most one of them has the votes. */
class QuorumDiskTest {
    private final ScriptedDisk disk = new ScriptedDisk();
    private ScriptedNode one;
    private ScriptedNode two;
    private Moment now = Moment.START;

    @ParameterizedTest
    @CsvSource({"'', 9", "tko=\"5\", 10", "upgrade_wait=\"4\", 11", "master_wait=\"6\", 12", "tko_up=\"4\", 11",
        "interval=\"2\", 18"})
    void theLowestNodeBecomesMasterAfterTheConfiguredCycles(String attributes, int second) {
        start(attributes);
        assertThat(one.history()).contains("\n" + second + " Log[line=Assuming master role]");
        assertThat(two.status()).isEqualTo("""
                Time Stamp: now
                Node ID: 2
                Score: 1/1 (Minimum required = 1)
                Current state: Running
                Initializing Set: { }
                Visible Set: { 1 2 }
                Master Node ID: 1
                Quorate Set: { 1 2 }
                """);
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # master's fault | options              | it logs                | it reboots | it is killed
          DISK_FAILS     | ''                   | has evicted this node  | true       | true
          DISK_FAILS     | reboot="0"           | initializing again     | false      | true
          DISK_FAILS     | allow_kill="0"       | has evicted this node  | true       | false
          DISK_FAILS     | io_timeout="1"       | (io_timeout)           | true       | true
          DISK_FAILS     | max_error_cycles="2" | Exit[why=2 cycles      | false      | true
          DISK_HANGS     | ''                   | No successful I/O      | false      | true
          DISK_HANGS     | io_timeout="1"       | (io_timeout)           | true       | true
          DISK_HANGS     | paranoid="1"         | (paranoid)             | true       | true
          PAUSED         | paranoid="1"         | (paranoid)             | true       | true
          PAUSED         | ''                   | lease was not renewed  | true       | true
          WRITES_LOST    | ''                   | block just written     | true       | true
          NO_SCORE       | ''                   | Score insufficient     | true       | true
          NO_SCORE       | reboot="0"           | Score insufficient     | false      | false
          CMAND_HANGS    | ''                   | cmand does not answer  | false      | false
        """)
    void theOtherNodeTakesOver(ScriptedNode.Fault fault, String options, String line, boolean reboots, boolean killed) {
        start(options);
        one.faults().add(fault);
        pass(20);
        one.faults().clear();
        pass(20);

        assertThat(two.hasVotes()).isTrue();
        assertThat(one.history()).contains(line);
        assertThat(one.history().contains("Reboot[")).as("reboots").isEqualTo(reboots);
        assertThat(two.history().contains("Kill[node=n1")).as("is killed").isEqualTo(killed);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK_FAILS", "NO_SCORE", "PAUSED"})
    void aFaultOfAllNodesCostsOnlyTheVotes(ScriptedNode.Fault fault) {
        start("");
        one.faults().add(fault);
        two.faults().add(fault);
        pass(30);
        assertThat(one.hasVotes() || two.hasVotes()).isFalse();
        one.faults().clear();
        pass(2);
        two.faults().clear();
        pass(20);
        assertThat(one.hasVotes()).isTrue();
        assertThat(one.history() + two.history()).doesNotContain("Reboot", "evicted");
    }

    @ParameterizedTest(name = "{0} for {1} s, and {2} s more on node 2")
    @CsvSource(delimiter = '|', textBlock = """
        # fault of both | for | node 2 is later by | node 2 is removed
          DISK_STALLS   | 15  | 6                  | false
          DISK_STALLS   | 15  | 55                 | false
          DISK_STALLS   | 3   | 20                 | false
          DISK_STALLS   | 300 | 55                 | false
          DISK_STALLS   | 15  | 63                 | true
          DISK_STALLS   | 0   | 7                  | true
          DISK_FAILS    | 1   | 55                 | false
          DISK_FAILS    | 15  | 63                 | true
          PAUSED        | 15  | 20                 | false
          NO_SCORE      | 15  | 55                 | false
          NO_SCORE      | 300 | 55                 | false
          NO_SCORE      | 15  | 65                 | true
          NO_SCORE      | 0   | 10                 | true
        """)
    void aSharedFaultMayEndUpToAMinuteLaterOnOneNode(ScriptedNode.Fault fault, int both, int later, boolean removed) {
        endUnevenly(fault, both);
        pass(later);
        two.faults().clear();
        pass(80);
        assertThat(one.hasVotes()).isTrue();
        assertThat(one.history()).doesNotContain("Reboot");
        assertThat(one.history().contains("Kill[") || two.history().contains("Reboot[")).isEqualTo(removed);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK_STALLS", "NO_SCORE"})
    void aNodeThatIsNoLongerHeardGetsNoExtraTime(ScriptedNode.Fault fault) {
        endUnevenly(fault, 15);
        pass(20);
        assertThat(one.history() + two.history()).contains("waiting up to 60 s").doesNotContain("Kill[", "Reboot[");
        one.hears(List.of(new NodeId(1)));
        two.hears(List.of(new NodeId(2)));
        pass(2);
        assertThat(one.history() + two.history()).containsAnyOf("Kill[node=n2", "Reboot[why=the score");
    }

    @Test
    void aFlappingDiskDoesNotProlongTheWaitForEver() {
        endUnevenly(ScriptedNode.Fault.DISK_FAILS, 15);
        for (int flap = 0; flap < 4; flap++) {
            pass(20);
            one.faults().add(ScriptedNode.Fault.DISK_FAILS);
            pass(1);
            one.faults().clear();
        }
        assertThat(one.history()).contains("Node 2 evicted");
    }

    /** Gives both nodes a fault, and ends it on node 1. */
    private void endUnevenly(ScriptedNode.Fault fault, int seconds) {
        start("");
        one.faults().add(fault);
        two.faults().add(fault);
        pass(seconds);
        one.faults().clear();
    }

    @Test
    void anEvictionOutlivesARestartOfTheMaster() {
        start("allow_kill='0'");
        two.faults().add(ScriptedNode.Fault.PAUSED);
        pass(10);
        assertThat(one.history()).contains("Node 2 evicted");

        one = new ScriptedNode(1, "allow_kill='0'", disk, now);
        pass(5);
        two.faults().clear();
        pass(2);
        assertThat(two.history()).contains("Reboot[why=node 1 has evicted this node");
    }

    @Test
    void aMasterSurvivesTheLateWriteOfItsPredecessor() {
        start("");
        var second = new NodeId(2);
        one.faults().add(ScriptedNode.Fault.PAUSED);
        for (int i = 0; i < 30 && !two.history().contains("Node 1 evicted"); i++) {
            pass(1);
        }
        var beforeEviction = disk.blocks().get(second);
        pass(1);
        // The write of the eviction is held up on its way to the disk.
        var eviction = disk.blocks().put(second, beforeEviction);
        assertThat(eviction.evictions()).isNotEmpty();
        two.faults().add(ScriptedNode.Fault.DISK_HANGS);
        one.faults().clear();
        pass(20);
        assertThat(one.hasVotes()).isTrue();

        disk.blocks().put(second, eviction);
        pass(20);
        assertThat(one.hasVotes()).isTrue();
        assertThat(one.history()).containsOnlyOnce("ignoring a late eviction by node 2").doesNotContain("Reboot");
    }

    @Test
    void aCleanStopHandsOverWithoutTimeoutOrEviction() {
        start("");
        one.on(new QdiskEvent.StopRequested());
        pass(4);
        assertThat(two.hasVotes()).isTrue();
        pass(20);
        assertThat(one.history()).endsWith("Stopped[]");
        assertThat(two.history()).contains("Node 1 shutdown").doesNotContain("evicted");
    }

    @Test
    void aNodeWithShorterTimingWaitsForTheMastersOwnTimeout() {
        one = new ScriptedNode(1, "", disk);
        two = new ScriptedNode(2, "tko='20'", disk);
        one.faults().add(ScriptedNode.Fault.NO_SCORE);
        pass(40);
        assertThat(two.hasVotes()).isTrue();
        one.faults().clear();
        two.faults().add(ScriptedNode.Fault.PAUSED);
        pass(30);
        assertThat(one.hasVotes()).isTrue();
        assertThat(one.history()).contains("interval x tko = 20 s, this node has 4 s");
    }

    @ParameterizedTest(name = "for {0} s")
    @CsvSource({"10, true", "14, false"})
    void theLastMemberKeepsTheVotesThroughAPause(int seconds, boolean keeps) {
        startAlone();
        one.faults().add(ScriptedNode.Fault.DISK_STALLS);
        pass(seconds);
        one.faults().clear();
        pass(3);
        assertThat(one.history().contains("Giving up master role")).isNotEqualTo(keeps);
    }

    /** Its cmand hears of no later lease, and so keeps the long one. */
    @ParameterizedTest(name = "its block is unreadable: {0}")
    @ValueSource(booleans = {false, true})
    void aSuccessorWaitsForTheLastLongLease(boolean unreadable) {
        start("");
        one.isAlone();
        two.faults().add(ScriptedNode.Fault.PAUSED);
        pass(1);
        one.faults().add(ScriptedNode.Fault.CMAND_HANGS);
        one.hears(List.of(new NodeId(1), new NodeId(2)));
        pass(1);
        one.faults().add(ScriptedNode.Fault.PAUSED);
        if (unreadable) {
            disk.destroy(1);
        }
        two.faults().clear();
        pass(25);
        assertThat(two.hasVotes()).isTrue();
    }

    private void startAlone() {
        start("");
        two.on(new QdiskEvent.StopRequested());
        one.isAlone();
        pass(2);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # services on node 2 | winner | because
          0                  | 1      | the master wins a tie
          1                  | 2      | more services win
        """)
    void servicesDecideASplit(int services, int winner, String because) {
        start("");
        two.on(new QdiskEvent.ServicesCounted(services));
        pass(10);
        assertThat(one.hasVotes()).as("without watchdogs the master stays until then").isTrue();
        one.hears(List.of(new NodeId(1)));
        two.hears(List.of(new NodeId(2)));
        pass(10);
        assertThat((winner == 1 ? one : two).hasVotes()).as(because).isTrue();
    }

    @Test
    void membersOnDifferentDisksGetNoVotes() {
        one = new ScriptedNode(1, "", disk);
        two = new ScriptedNode(2, "", new ScriptedDisk());
        pass(30);
        assertThat(one.history()).contains("Node 2 uses another quorum disk").doesNotContain("master role");
    }

    @Test
    void stopCmanLeavesWithoutAnInitialScore() {
        one = new ScriptedNode(1, "stop_cman='1'", disk);
        two = new ScriptedNode(2, "stop_cman='1'", disk);
        one.faults().add(ScriptedNode.Fault.NO_SCORE);
        pass(30);
        assertThat(one.history()).endsWith("leaveCluster=true]");
        assertThat(two.hasVotes()).isTrue();
    }

    @Test
    void reactionsChangeLive() {
        start("");
        var next = ScriptedNode.cluster("io_timeout='1'");
        one.on(new QdiskEvent.Reconfigured(QuorumDiskConfig.of(next).orElseThrow(), next.nodes()));
        one.faults().add(ScriptedNode.Fault.DISK_HANGS);
        pass(5);
        assertThat(one.history()).contains("(io_timeout)");
    }

    private void start(String attributes) {
        one = new ScriptedNode(1, attributes, disk);
        two = new ScriptedNode(2, attributes, disk);
        pass(30);
        assertThat(one.hasVotes()).isTrue();
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            one.advanceTo(now);
            two.advanceTo(now);
            assertThat(one.hasVotes() && two.hasVotes()).as("both have the votes").isFalse();
            now = now.plus(Duration.ofSeconds(1));
        }
    }
}
