package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/** Runs every command of the recipes that need no kernel of their own. The logs are in {@code target/recipes}. */
@Tag("installed")
@Tag("nightly")
class RecipesTest implements RecipeCases {
    @TempDir
    private Path folder;

    @Override
    public RecipeSite boot(String name, int machines, String unit) throws Exception {
        return RecipeSite.boot(folder, name, machines, 2, unit);
    }

    @Test
    void virtualMachineWithLiveMigration() throws Exception {
        Needs.programs("libvirtd", "virsh", "qemu-system-x86_64");
        try (var site = RecipeSite.boot(folder, "vm", 2, 2, "none.service")) {
            site.awaitBoot();
            var machines = site.machines();
            machines.everywhere("sh /etc/libvirt/start");
            machines.sh(machines.machine(1), "virsh define /etc/libvirt/app.xml");
            site.createCluster();

            site.follow("virtual-machine.md");

            assertThat(machines.sh(machines.machine(2), "cat /var/log/libvirt/qemu/app.log"))
                    .as("it arrived running, left running, and booted after the power cut")
                    .containsSubsequence("-incoming", "reason=migrated", "starting up");
        }
    }
}
