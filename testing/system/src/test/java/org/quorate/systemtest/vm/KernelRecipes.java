package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.vm.VirtualSite.CLIENT;
import static org.quorate.systemtest.vm.VirtualSite.NODES;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Page;

/** The recipes, and parts of recipes, that need a kernel's NFS server, DRBD or bonding. */
abstract class KernelRecipes {
    private final VirtualCluster cluster;
    private final VirtualSite site;

    KernelRecipes(VirtualCluster cluster) {
        this.cluster = cluster;
        this.site = cluster.site();
    }

    @BeforeEach
    void beginWithoutServices() {
        cluster.clear();
    }

    @Test
    void anNfsClientKeepsItsMountAndItsLock() throws IOException {
        var page = Page.of("recipes/nfs.md");
        var beforeTheCut = page.commands().stream().takeWhile(command -> !command.line().startsWith("poweroff"))
                .toList();
        cluster.follow(page, beforeTheCut);
        site.sh(CLIENT, "systemd-run flock /mnt/drill/lock sleep infinity");
        site.await("node1 has granted the lock", () -> hasTheLock(1));

        cluster.follow(page, page.commands().subList(beforeTheCut.size(), page.commands().size()));

        assertThat(hasTheLock(2)).as("the client has reclaimed its lock on node2").isTrue();
        site.power(CLIENT, false);
    }

    private boolean hasTheLock(int server) {
        return site.at(server, "inode=$(stat -c %i /srv/files/drill/lock) && grep \"WRITE .*:$inode \" /proc/locks")
                .success();
    }

    @Test
    void drbdSwitchesOverFailsOverAndCatchesUp() throws IOException {
        var page = Page.of("recipes/drbd.md");

        cluster.follow(page, page.commands());

        assertThat(NODES.stream().map(node -> site.sh(node, "drbdadm role mirror")))
                .containsExactly("Secondary/Primary", "Primary/Secondary");
    }

    /** Here bond1 has the clients and bond0 the heartbeats; the Tomcat recipe has them the other way round. */
    @Test
    void anAddressStaysOnHalfABondAndLeavesADeadOne() {
        String address = "192.168.110.30";
        var boots = NODES.stream().map(site::boot).toList();
        cluster.update(VirtualCluster.PAIR, VirtualCluster.BY_BOARD, """
                <service name="app" recovery="relocate">
                  <ip address="%s" monitor_link="1"><action name="status" depth="*" interval="10"/></ip>
                </service>""".formatted(address));
        site.await("the address answers", () -> answers(address));
        int owner = cluster.holdersOf(address).getFirst();
        var cables = List.of("eth2", "eth3");

        for (String cable : cables) {
            site.monitor(owner, "set_link " + cable + " off");
            site.await("the other link is active", () -> cables.stream().filter(other -> !other.equals(cable))
                    .anyMatch(site.sh(owner, "cat /sys/class/net/bond1/bonding/active_slave")::equals));
            assertThat(answers(address)).as("without " + cable).isTrue();
            assertThat(cluster.holdersOf(address)).containsExactly(owner);
            site.monitor(owner, "set_link " + cable + " on");
            site.await("the link is back", () -> !site.sh(owner, "cat /proc/net/bonding/bond1").contains("down"));
        }
        cables.forEach(cable -> site.monitor(owner, "set_link " + cable + " off"));
        site.await("the address answers elsewhere", () -> answers(address));

        assertThat(cluster.holdersOf(address)).hasSize(1).doesNotContain(owner);
        assertThat(NODES.stream().map(site::boot)).as("no node is fenced").isEqualTo(boots);
        cables.forEach(cable -> site.monitor(owner, "set_link " + cable + " on"));
    }

    private boolean answers(String address) {
        return site.ask("env", "ping", "-c", "1", "-w", "3", address).success();
    }
}
