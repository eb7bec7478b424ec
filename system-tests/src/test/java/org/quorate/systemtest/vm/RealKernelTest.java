package org.quorate.systemtest.vm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.vm.VirtualSite.NODES;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.TwoOwners;

/**
 * Follows docs/getting-started.md and recipes/postgresql-lvm.md on two virtual machines, and strikes the node that
 * runs the database while a client commits. The logs are in {@code target/vm}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("vm")
class RealKernelTest {
    private static final String DISK =
            "/dev/disk/by-path/ip-192.168.100.1:3260-iscsi-iqn.2020-01.test.quorate:shared-lun-1";
    private static final String CONF = """
            <cluster name="shop" config_version="%d">
              <totem token="%d"/>
              %s
              <clusternodes>%s</clusternodes>
              <fencedevices>
                <fencedevice name="board" agent="fence_ipmilan" username="admin" password="secret" lanplus="1"
                             cipher="3"/>
                <fencedevice name="disk" agent="fence_scsi" devices="%s"/>
              </fencedevices>
              <rm>%s</rm>
            </cluster>
            """;
    private static final String PAIR = "<cman transport='udpu' two_node='1' expected_votes='1'/>";
    private static final String WITH_ARBITER = "<cman transport='udpu'/><quorumd arbiter='192.168.100.1'/>";
    private static final String BY_BOARD =
            "<fence><method name=\"power\"><device name=\"board\" ip=\"192.168.100.12#\"/></method></fence>";
    private static final String BY_DISK = "<fence><method name=\"storage\"><device name=\"disk\"/></method></fence>"
            + "<unfence><device name=\"disk\" action=\"on\"/></unfence>";

    @TempDir
    private static Path folder;
    private static VirtualSite site;
    private static Page recipe;
    private static Committer client;
    private static int version = 100;

    @BeforeAll
    static void followTheGuideAndAddADatabase() throws IOException {
        var guide = Guide.install(folder);
        site = guide.site();
        guide.follow();

        recipe = Page.of("recipes/postgresql-lvm.md");
        guide.follow(recipe.section("Prepare"));
        update(PAIR, BY_BOARD);
        site.await("the database answers", () -> site.ask("sql", "select 1").success());
        client = Committer.start(site);
    }

    @AfterAll
    static void close() throws IOException {
        if (site != null) {
            try (VirtualSite ending = site) {
                ending.report(Path.of("target", "vm"));
            }
        }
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
        int victim = strike("kernel panic", node -> site.at(node, panic));

        assertThat(fencingsOf(victim)).contains("fence_ipmilan");
    }

    @Test
    @Order(3)
    void aNodeWithoutPowerIsLeftOff() {
        int victim = strike("power cut", node -> site.power(node, false));

        assertThat(site.isOn(victim)).isFalse();
        site.switchOn(victim);
    }

    @Test
    @Order(4)
    void aCleanRebootHandsOverWithoutFencing() {
        int owner = owner();
        String fencings = fencingsOf(owner);

        strike("reboot", node -> site.at(node, "reboot"));

        assertThat(fencingsOf(owner)).isEqualTo(fencings);
    }

    @Test
    @Order(5)
    void theWatchdogResetsANodeWhoseCmandHangs() throws IOException {
        owner();
        startArbiter();
        update(WITH_ARBITER + "<fence_daemon watchdog='/dev/watchdog' watchdog_timeout='15'/>", "");
        site.everywhere(node -> site.await("it is armed, and has the arbiter's vote",
                () -> site.sh(node, "cman_tool status").matches("(?s).*Quorum device votes: 1.*Watchdog.*")));

        int victim = strike("reset by the watchdog", node -> site.sh(node, "kill -STOP $(cat /run/cluster/cmand.pid)"));

        assertThat(fencingsOf(victim)).contains("watchdog");
        owner();
        // WDIOF_CARDRESET of linux/watchdog.h: the device has caused the last reboot.
        assertThat(site.sh(victim, "cd /sys/class/watchdog/watchdog0; echo $(cat identity bootstatus)"))
                .isEqualTo("i6300ESB timer 32");
    }

    @Test
    @Order(6)
    void fenceScsiKeepsAPausedMachineOffTheDisk() {
        owner();
        update(WITH_ARBITER, BY_DISK);
        NODES.forEach(node -> site.sh(node, "fence_node -U"));

        int victim = strike("paused, with fence_scsi", node -> site.monitor(node, "stop"));
        assertThat(fencingsOf(victim)).contains("fence_scsi");
        int before = client.count();
        site.monitor(victim, "cont");

        site.await("its old mount is refused", () -> site.at(victim,
                "journalctl -k -b all -g 'reservation conflict' -q").success());
        conclude("the paused machine resumes", before);
    }

    /** It runs beside the switch, and not in a machine. */
    private static void startArbiter() throws IOException {
        String root = "QUORATE_ROOT=" + folder.resolve("arbiter");
        String program = Build.TREE + "/usr/sbin/quorate-arbiter";
        String key = site.ask("env", root, program, "add", "shop").text();
        site.everywhere(node -> site.sh(node, "umask 077; echo '" + key + "' > /etc/cluster/arbiter.key"));
        site.begin("env", root, program, "serve");
    }

    /** Activates a configuration in which each node has these fence elements, with its number in place of "#". */
    private static void update(String sections, String fencing) {
        String nodes = NODES.stream().map(node -> ("<clusternode name=\"node#\" nodeid=\"#\">" + fencing
                + "</clusternode>").replace("#", node.toString())).collect(Collectors.joining());
        site.sh(1, "cat > next.conf <<'END' && ccs_tool update next.conf\n"
                + CONF.formatted(++version, Guide.TOKEN_MILLIS, sections, nodes, DISK, recipe.block("xml")) + "END");
    }

    /** Waits until all nodes are members and the client commits, and returns the node that runs the database. */
    private static int owner() {
        site.await("all nodes run rgmanager", () -> site.at(1, "clustat").out().lines()
                .filter(line -> line.matches(".*Online.*rgmanager.*")).count() == NODES.size());
        client.awaitMore();
        var holders = NODES.stream().filter(RealKernelTest::holdsTheVolume).toList();
        TwoOwners.assertNone(holders.size() > 1 ? List.of("the volume on the nodes " + holders) : List.of());
        return holders.getFirst();
    }

    private static boolean holdsTheVolume(int node) {
        return site.at(node, "test -e /dev/shared/data").success();
    }

    /** Does something to the database's node, waits until another node has taken over, and returns the former. */
    private static int strike(String name, IntConsumer fault) {
        int victim = owner();
        int before = client.count();
        fault.accept(victim);
        site.await("another node has the volume",
                () -> NODES.stream().filter(node -> node != victim).anyMatch(RealKernelTest::holdsTheVolume));
        conclude(name, before);
        return victim;
    }

    private static void conclude(String name, int commitsBefore) {
        client.awaitMore();
        client.assertNothingLost();
        System.out.printf("%tT %s: no commit for %.1f s; none of %d is lost%n", System.currentTimeMillis(), name,
                client.longestPauseSince(commitsBefore).toMillis() / 1000.0, client.count());
    }

    /** The lines in which the other nodes have logged that this one is fenced. */
    private static String fencingsOf(int victim) {
        String search = "grep -hE 'node%1$d is fenced|fence node%1$d dev .* result: success'".formatted(victim)
                + " /var/log/cluster/cmand.log /var/log/cluster/fenced.log";
        return NODES.stream().filter(node -> node != victim).map(node -> site.at(node, search).out())
                .collect(Collectors.joining());
    }
}
