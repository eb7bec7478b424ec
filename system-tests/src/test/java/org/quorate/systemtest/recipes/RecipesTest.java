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
class RecipesTest {
    @TempDir
    private Path folder;

    @Test
    void nginxOnASharedDisk() throws Exception {
        Needs.programs("nginx", "mkfs.ext4");
        try (var site = RecipeSite.boot(folder, "nginx", 2, 2, "nginx.service")) {
            site.createCluster();
            enableAsDebianDoes(site, "nginx");

            site.follow("nginx.md");

            assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    void tomcatOnTwoBlades() throws Exception {
        Needs.programs("/usr/share/tomcat10/bin/catalina.sh");
        try (var site = RecipeSite.boot(folder, "tomcat", 2, 2, "tomcat10.service")) {
            site.openFirewall();
            enableAsDebianDoes(site, "tomcat10");

            site.follow("tomcat.md");

            assertOnlyNode2RunsTheUnit(site);
        }
    }

    @Test
    void twoCloudMachinesWithAnArbiter() throws Exception {
        Needs.programs("nginx", "/usr/lib/postgresql/15/bin/postgres");
        try (var site = RecipeSite.boot(folder, "cloud", 3, 2, "nginx.service")) {
            site.openFirewall();
            // The real agent must never run: it would call the cloud. A security group replaces the firewall.
            site.machines().everywhere("grep -q '^# Stands in' /usr/sbin/fence_aliyun"
                    + " && nft flush ruleset && : > /etc/nftables.conf");
            enableAsDebianDoes(site, "nginx");

            site.follow("cloud.md");

            assertOnlyNode2RunsTheUnit(site);
            assertThat(site.machines().switched()).containsExactly("blade 1 off", "blade 1 on");
        }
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

    private static void enableAsDebianDoes(RecipeSite site, String unit) {
        site.machines().everywhere("systemctl enable " + unit);
    }

    private static void assertOnlyNode2RunsTheUnit(RecipeSite site) {
        assertThat(site.machines().running()).containsExactly(site.machines().machine(2));
        assertThat(site.machines().twice()).isEmpty();
    }
}
