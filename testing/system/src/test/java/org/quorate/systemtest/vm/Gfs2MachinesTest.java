package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.vm.VirtualSite.NODES;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Page;

/**
 * GFS2 on shared LVM on two whole machines, where the daemons meet the kernel's own devices, udev and systemd. The logs
 * are in {@code target/gfs2-machines}.
 */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-vm-gfs2")
class Gfs2MachinesTest {
    private static final String KERNEL = "<dlm kernel='1'/>";
    private static final List<String> CLUSTER_CABLES = List.of("eth0", "eth1");

    private final Page recipe = Page.of("recipes/gfs2.md");
    private final String service = recipe.blocks("xml").getLast();
    private VirtualSite site;
    private VirtualCluster cluster;
    private Appender writers;

    Gfs2MachinesTest() throws IOException {}

    @Test
    void aShutdownAndAResetByTheWatchdogLoseNoRecord(@TempDir Path folder) throws IOException {
        var guide = Guide.install(folder);
        try (var opened = guide.site()) {
            site = opened;
            cluster = new VirtualCluster(site);
            writers = new Appender(site);
            try {
                guide.setUp();
                followTheRecipe(guide);
                rebootUnderTheMount();
                cutOffUnderTheWatchdog();
                stopAllAndCheckTheDisk();
            } finally {
                site.report(Path.of("target", "gfs2-machines"));
            }
        }
    }

    private void followTheRecipe(Guide guide) throws IOException {
        cluster.awaitBothNodes();
        site.everywhere(node -> {
            assertThat(site.at(node, "test -e /sys/module/dlm").success()).as("the module is loaded").isFalse();
            site.sh(node, "sed -i 's/.*use_lvmlockd = 0/use_lvmlockd = 1/' /etc/lvm/lvm.conf");
        });
        cluster.update(VirtualCluster.PAIR + KERNEL, VirtualCluster.BY_BOARD, "");
        site.everywhere(node -> site.sh(node, "quorate open-firewall"));
        guide.follow(recipe.section("Shared LVM").stream().filter(one -> !one.line().startsWith("quorate config"))
                .map(one -> new Page.Command(one.heading(), one.where(), one.line().replace("100G", "100M")
                        .replace("/dev/mapper/mpatha", "/dev/vdc").replace("-j 3", "-j 2 -J 8"), one.printed()))
                .toList());
        cluster.update(VirtualCluster.PAIR + KERNEL, VirtualCluster.BY_BOARD, service);
        for (int node : NODES) {
            writers.startOn(node);
        }
        assertThat(site.sh(1, "stat -Lc %a /dev/misc/dlm-control /dev/misc/dlm_lvm_shop")).isEqualTo("600\n600");
    }

    private void rebootUnderTheMount() throws IOException {
        say("node2 reboots");
        String boot = site.boot(2);
        String fencings = cluster.fencingsOf(2);

        site.at(2, "reboot");

        site.await("node2 is back", () -> !List.of("", boot).contains(site.boot(2)));
        writers.awaitMoreFrom(1);
        writers.startOn(2);
        assertThat(cluster.fencingsOf(2)).isEqualTo(fencings);
        assertThat(site.sh(1, "dmesg")).doesNotContain("Replaying journal");
        writers.assertNothingLost(2);
    }

    /** Without its mount, the node would stop its services and stay up. */
    private void cutOffUnderTheWatchdog() throws IOException {
        cluster.armWatchdogs(KERNEL, service);
        say("node2 is cut off");
        writers.awaitMoreFrom(2);

        CLUSTER_CABLES.forEach(cable -> site.monitor(2, "set_link " + cable + " off"));

        site.await("node2 counts as reset", () -> cluster.fencingsOf(2).contains("watchdog"));
        writers.awaitMoreFrom(1);
        assertThat(site.sh(1, "dmesg")).contains("Replaying journal");
        writers.assertNothingLost(1);
        CLUSTER_CABLES.forEach(cable -> site.monitor(2, "set_link " + cable + " on"));
        site.await("node2 answers", () -> !site.boot(2).isEmpty());
        cluster.assertResetByWatchdog(2);
        writers.startOn(2);
        writers.assertNothingLost(2);
    }

    /** LVM puts the first volume behind 1 MiB of metadata. */
    private void stopAllAndCheckTheDisk() {
        say("both nodes stop");
        var boots = NODES.stream().map(site::boot).toList();

        site.sh(1, "quorate stop --all --force");

        site.everywhere(node -> assertThat(site.sh(node, "ls /sys/kernel/dlm")).isEmpty());
        assertThat(NODES.stream().map(site::boot)).isEqualTo(boots);
        site.sh(1, "blockdev --flushbufs /dev/vdc; fsck.gfs2 -n $(losetup --show -f -o 1M /dev/vdc)");
    }

    private static void say(String step) {
        System.out.printf("%tT %s%n", System.currentTimeMillis(), step);
    }
}
