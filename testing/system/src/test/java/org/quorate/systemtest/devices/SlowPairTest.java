package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.devices.imitation.Behaviour;
import org.quorate.systemtest.devices.imitation.DeviceType;
import org.quorate.systemtest.devices.imitation.PowerEvent;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;
import org.quorate.systemtest.kit.Needs;

/**
 * Two nodes with {@code two_node} lose each other, and both still reach the Redfish boards. A board answers at once,
 * and cuts the power later. The service is on the node with the higher id, which would lose a tie.
 */
@Tag("installed")
@Tag("part-devices")
class SlowPairTest {
    @TempDir
    private Path folder;

    /** Issue 67 of chaos/powerman has measured 6 s for a Redfish board of an HPE Cray EX235a. */
    @Test
    void theOwnerSurvivesASplitWithBoardsOfSixSeconds() throws Exception {
        try (var bench = pair(6)) {
            assertOwnerSurvivesSplit(bench);
        }
    }

    @ParameterizedTest(name = "{0} s")
    @ValueSource(ints = {0, 15})
    @Tag("nightly")
    void theOwnerSurvivesASplitBeforeAndAfterADrillHasMeasuredTheBoards(int seconds) throws Exception {
        try (var bench = pair(seconds)) {
            Blade first = bench.machines().machine(1);
            assertThat(bench.succeeds(first, "check --now -v -t 20")).contains("guess");
            assertOwnerSurvivesSplit(bench);
            bench.machines().settle();

            for (Blade node : bench.machines().all()) {
                bench.succeeds(bench.machines().other(node), "drill --fence --force --node " + Bench.nameOf(node));
            }

            assertThat(bench.succeeds(first, "check --now -v -t 20")).doesNotContain("guess");
            assertOwnerSurvivesSplit(bench);
        }
    }

    /** The owner still hears its peer, so only the peer's farewell tells it in time that the race has begun. */
    @Test
    @Tag("nightly")
    void theOwnerSurvivesIfOnlyItsPeerGoesDeaf() throws Exception {
        Needs.programs("nft");
        try (var bench = pair(15)) {
            var machines = bench.machines();
            assertOwnerSurvives(bench, () -> machines.sh(machines.machine(1), "nft 'add table inet fault; add chain"
                    + " inet fault in { type filter hook input priority 0; }; add rule inet fault in ip saddr"
                    + " 192.168.110.22 drop'"));
            assertThat(machines.sh(machines.machine(2), "cat /var/log/cluster/cmand.log"))
                    .contains("amcluster1 has gone on without this node");
        }
    }

    /** A vCenter calls a suspended machine off too, so the fencing starts the machine for a moment. */
    @ParameterizedTest
    @EnumSource(names = {"REDFISH", "VCENTER"})
    @Tag("nightly")
    void theStandbyDoesNotWaitForAnOwnerThatIsOffOnceADrillHasTestedThePlug(DeviceType type) throws Exception {
        try (var bench = Bench.boot(folder, type, "off-" + type)) {
            bench.createCluster("");
            var machines = bench.machines();
            Blade owner = machines.machine(2);
            Blade standby = machines.machine(1);
            bench.succeeds(standby, "drill --fence --force --node " + Bench.nameOf(owner));
            bench.succeeds(owner, "service move web " + Bench.nameOf(owner));
            bench.succeeds(standby, "check --now -t 20");
            int known = bench.fencedLog(standby).length();

            owner.powerOff();

            bench.await("the failover", () -> machines.process(standby).isPresent());
            assertThat(bench.fencedLog(standby).substring(known)).doesNotContain("waits at most")
                    .containsSubsequence("its fence device says that it is off", "if it is still off", "success");
        }
    }

    private Bench pair(int seconds) throws Exception {
        var bench = Bench.boot(folder, DeviceType.REDFISH, "pair-" + seconds);
        try {
            bench.devices().behave(Behaviour.PROMPT.withSwitching(Duration.ofSeconds(seconds)));
            bench.createCluster("");
            return bench;
        } catch (RuntimeException | AssertionError failed) {
            bench.close();
            throw failed;
        }
    }

    private static void assertOwnerSurvivesSplit(Bench bench) {
        assertOwnerSurvives(bench, bench::split);
    }

    private static void assertOwnerSurvives(Bench bench, Runnable split) {
        var machines = bench.machines();
        Blade owner = machines.machine(2);
        if (!machines.owner().equals(owner)) {
            bench.succeeds(owner, "service move web " + Bench.nameOf(owner));
        }
        var process = machines.process(owner);
        long since = System.nanoTime();

        split.run();

        // The loser can give no order after this, and the log already has those that are still to be carried out.
        bench.awaitStep(Step.OFF, since);
        assertThat(bench.steps(Step.ORDERED_OFF, since)).map(PowerEvent::bay).containsOnly(1);
        bench.awaitStep(Step.ON, since);
        assertThat(bench.steps(Step.OFF, since)).map(PowerEvent::bay).containsExactly(1);
        assertThat(machines.process(owner)).isPresent().isEqualTo(process);
    }
}
