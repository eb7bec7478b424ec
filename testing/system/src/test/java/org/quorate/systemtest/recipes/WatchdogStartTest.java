package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Needs;

/** Types Getting started on three machines that have watchdogs, and no fence device. */
@Tag("installed")
@Tag("nightly")
@Tag("part-recipes")
class WatchdogStartTest {
    @Test
    void gettingStartedWorksWithWatchdogs(@TempDir Path folder) throws Exception {
        BladeWatchdog.require();
        Needs.programs("nginx");
        BladeWatchdog.addTo(folder.resolve("disks/disk"));
        try (var site = RecipeSite.boot(folder, "watchdogs", 3, 3, "nginx.service")) {
            var machines = site.machines();
            site.awaitBoot();

            site.followInstalled(GettingStarted.of(GettingStarted.Fencing.WATCHDOGS, 3).commands());

            assertThat(machines.running()).containsExactly(machines.machine(3));
            assertThat(machines.twice()).isEmpty();
            assertThat(machines.switched()).as("no fence device was used").isEmpty();
        }
    }
}
