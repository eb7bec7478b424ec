package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.devices.imitation.DeviceType;
import org.quorate.systemtest.devices.imitation.PowerEvent;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;
import org.quorate.systemtest.kit.Needs;

/** The real fence_kdump as the first method, and an IPMI board as the second. No node sends that it writes a dump. */
@Tag("installed")
@Tag("nightly")
@Tag("part-boards")
class KdumpTest {
    @TempDir
    private Path folder;

    @Test
    void kdumpBeforeABoardWorksFromSetupToTheDrill() throws Exception {
        Needs.programs("/usr/sbin/fence_kdump");
        try (var bench = Bench.boot(folder, DeviceType.IPMI, "kdump")) {
            var machines = bench.machines();
            bench.createCluster("-a dump=fence_kdump -o dump/timeout=5 --fence-method dump --fence-method power");
            Blade victim = machines.owner();
            Blade survivor = machines.other(victim);
            bench.succeeds(survivor, "check --now -t 20");

            long since = System.nanoTime();
            bench.cutOff(victim);
            bench.await("the service moves", () -> machines.running().contains(survivor));
            assertThat(bench.fencedLog(survivor)).containsSubsequence("fence_kdump", "fence_ipmilan");
            assertThat(bench.steps(Step.OFF, since)).map(PowerEvent::bay).containsExactly(victim.number());
            machines.settle();

            since = System.nanoTime();
            bench.succeeds(victim, "drill --fence --force --node " + Bench.nameOf(survivor));
            assertThat(bench.steps(Step.OFF, since)).map(PowerEvent::bay).containsExactly(survivor.number());
        }
    }
}
