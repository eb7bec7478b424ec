package org.quorate.systemtest.vm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.vm.VirtualSite.NODES;

import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Violations;

/** Faults of the node that runs the database of recipes/postgresql-lvm.md, while a client commits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class DatabaseFaults {
    private final VirtualCluster cluster;
    private final VirtualSite site;
    private Page recipe;
    private Committer client;

    DatabaseFaults(VirtualCluster cluster) {
        this.cluster = cluster;
        this.site = cluster.site();
    }

    @BeforeAll
    void addTheDatabase() throws IOException {
        recipe = Page.of("recipes/postgresql-lvm.md");
        site.switchOn(VirtualSite.CLIENT);
        site.sh(VirtualSite.CLIENT, "serve-disk");
        cluster.clear();
        cluster.follow(recipe, recipe.section("Prepare"));
        cluster.update(VirtualCluster.PAIR, VirtualCluster.BY_BOARD, recipe.block("xml"));
        site.await("the database answers", () -> site.ask("sql", "select 1").success());
        client = Committer.start(site);
    }

    @Test
    @Order(1)
    void aPulledCableOfTheBondMovesNothing() {
        int owner = owner();
        var boots = NODES.stream().map(site::boot).toList();
        String inUse = "cat /sys/class/net/bond0/bonding/active_slave";
        String cable = site.sh(owner, inUse);
        int before = client.count();

        site.monitor(owner, "set_link " + cable + " off");
        long end = System.nanoTime() + MILLISECONDS.toNanos(Guide.TOKEN_MILLIS);
        site.await("the token timeout has passed", () -> System.nanoTime() > end);

        assertThat(site.sh(owner, inUse)).isNotEqualTo(cable);
        assertThat(owner()).isEqualTo(owner);
        assertThat(NODES.stream().map(site::boot)).isEqualTo(boots);
        site.monitor(owner, "set_link " + cable + " on");
        conclude("one link of the bond pulled", before);
    }

    @Test
    @Order(2)
    void aKernelPanicEndsInARebootByTheBoard() {
        String panic = recipe.section("Test the failover").getFirst().line();
        int victim = inject("kernel panic", node -> site.at(node, panic));

        assertThat(cluster.fencingsOf(victim)).contains("fence_ipmilan");
    }

    @Test
    @Order(3)
    void aNodeWithoutPowerIsLeftOff() {
        int victim = inject("power cut", node -> site.power(node, false));

        assertThat(site.isOn(victim)).isFalse();
        site.switchOn(victim);
    }

    @Test
    @Order(4)
    void aCleanRebootHandsOverWithoutFencing() {
        int owner = owner();
        String fencings = cluster.fencingsOf(owner);

        inject("reboot", node -> site.at(node, "reboot"));

        assertThat(cluster.fencingsOf(owner)).isEqualTo(fencings);
    }

    @Test
    @Order(5)
    void theWatchdogResetsANodeWhoseCmandHangs() throws IOException {
        owner();
        cluster.armWatchdogs("", recipe.block("xml"));

        // The node must stay out after its reset: if it rejoined before its peer's wait ends, it would need no fencing.
        int victim = inject("reset by the watchdog", node -> site.sh(node,
                "systemctl disable quorate.target && sync && kill -STOP $(cat /run/cluster/cmand.pid)"));

        assertThat(cluster.fencingsOf(victim)).contains("watchdog");
        site.await("it answers again", () -> !site.boot(victim).isEmpty());
        site.sh(victim, "systemctl enable --now quorate.target");
        owner();
        cluster.assertResetByWatchdog(victim);
    }

    @Test
    @Order(6)
    void fenceScsiKeepsAPausedMachineOffTheDisk() {
        int owner = owner();
        cluster.update(VirtualCluster.WITH_WATCHDOG, VirtualCluster.BY_DISK, recipe.block("xml"));
        site.sh(owner, "fence_node -U");
        NODES.stream().filter(node -> node != owner).forEach(node -> site.sh(node, "fence_node -U"));
        String boot = site.boot(owner);

        int victim = inject("paused, with fence_scsi", node -> site.monitor(node, "stop"));
        assertThat(cluster.fencingsOf(victim)).contains("fence_scsi");
        int before = client.count();
        site.monitor(victim, "cont");

        site.await("it has reset itself", () -> !List.of("", boot).contains(site.boot(victim)));
        conclude("the paused machine resumes", before);
    }

    /** Waits until all nodes are members and the client commits, and returns the node that runs the database. */
    private int owner() {
        cluster.awaitBothNodes();
        client.awaitMore();
        var holders = NODES.stream().filter(this::holdsTheVolume).toList();
        Violations.assertNone(holders.size() > 1 ? List.of("the volume on the nodes " + holders) : List.of());
        return holders.getFirst();
    }

    private boolean holdsTheVolume(int node) {
        return site.at(node, "test -e /dev/shared/data").success();
    }

    /** Does something to the database's node, waits until another node has taken over, and returns the former. */
    private int inject(String name, IntConsumer fault) {
        int victim = owner();
        int before = client.count();
        fault.accept(victim);
        site.await("another node has the volume",
                () -> NODES.stream().filter(node -> node != victim).anyMatch(this::holdsTheVolume));
        conclude(name, before);
        return victim;
    }

    private void conclude(String name, int commitsBefore) {
        client.awaitMore();
        client.assertNothingLost();
        System.out.printf("%tT %s: no commit for %.1f s; none of %d is lost%n", System.currentTimeMillis(), name,
                client.longestPauseSince(commitsBefore).toMillis() / 1000.0, client.count());
    }
}
