package org.quorate.systemtest.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Machines;

/**
 * The installed units start and stop a whole node in order, and a unit that is a resource is on one node and never on
 * both, whatever befalls it, its manager or its node.
 *
 * <p>One site for all cases, because booting it is the most of each. What the nodes logged is in
 * {@code target/systemd}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class SystemdTest {
    private static final List<String> DAEMONS = List.of("ccsd", "cmand", "dlmd", "fenced", "rgmanager");
    private static final List<String> AROUND_GFS2 = List.of("dlmd", "dlm", "rgmanager");
    /** The stand-ins for what services need; see the site's {@code /etc/boot}. */
    private static final List<String> NEEDS = List.of("libvirtd", "blk-availability", "multipathd", "iscsid",
            "networking", "san", "vm");
    private static final Duration STOPPING = Duration.ofSeconds(90);

    @TempDir
    private static Path folder;
    private static Machines nodes;

    @BeforeAll
    static void boot() throws IOException {
        nodes = Machines.bootWithSystemd(folder);
        try {
            nodes.settle();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @AfterEach
    void theUnitWasNeverOnBoth() {
        assertThat(nodes.twice()).isEmpty();
    }

    @AfterAll
    static void close() throws IOException {
        if (nodes != null) {
            try (Machines ending = nodes) {
                ending.report(Path.of("target", "systemd"));
            }
        }
    }

    @Test
    @Order(1)
    void aDaemonStartsWhenTheOneBeforeItIsReady() {
        for (Blade blade : nodes.all()) {
            assertThat(moments(blade, DAEMONS, "ExecMainStart", "ActiveEnter")).as(blade.name()).isSorted();
            assertThat(moments(blade, AROUND_GFS2, "ExecMainStart", "ActiveEnter")).as(blade.name()).isSorted();
        }
    }

    @Test
    @Order(1)
    void daemonsAreProtectedFromALackOfMemory() {
        Blade node = nodes.owner();
        assertThat(List.of("cmand", "dlmd", "fenced", "rgmanager")).allSatisfy(daemon -> assertThat(nodes.sh(node,
                "grep VmLck /proc/$(cat /run/cluster/%1$s.pid)/status; systemctl show -p MemorySwapMax %1$s"
                        .formatted(daemon))).as(daemon).doesNotContain(" 0 kB").contains("MemorySwapMax=0"));
        // Many containers do not allow a lower score.
        String lowest = nodes.sh(node, "choom -n -1000 -p $$ > /dev/null; cat /proc/$$/oom_score_adj");
        assertThat(DAEMONS).allSatisfy(daemon -> assertThat(nodes.sh(node,
                "cat /proc/$(cat /run/cluster/" + daemon + ".pid)/oom_score_adj")).as(daemon).isEqualTo(lowest));
    }

    @Test
    @Order(2)
    void timerChecksTheFenceDevicesOnOneNode() {
        nodes.everywhere("""
                mkdir -p /run/systemd/system/fence_check.timer.d && cd /run/systemd/system/fence_check.timer.d &&
                printf '[Timer]\\nOnActiveSec=0\\nAccuracySec=1ms\\nRandomizedDelaySec=0\\n' > now.conf &&
                systemctl enable --now fence_check.timer""");
        for (Blade blade : nodes.all()) {
            nodes.await("the check has ended",
                    () -> nodes.sh(blade, "systemctl show -P ExecMainCode fence_check").equals("1\n"));
        }
        assertThat(nodes.all()).map(blade -> nodes.sh(blade, "systemctl show -P Result,ExecMainStatus fence_check"))
                .containsExactlyInAnyOrder("success\n0\n", "success\n3\n");
    }

    /** The first boot had no list yet, so the unit ran then. */
    @Test
    @Order(2)
    void anEnabledUnitStartsByTheClusterAndNotAtBoot() {
        Blade owner = nodes.owner();
        Blade idle = nodes.other(owner);
        owner.run("clusvcadm", "-e", "early", "-m", "amcluster" + owner.number()).text();
        idle.run(STOPPING, "systemctl", "stop", "quorate.target").text();

        idle.powerOff();
        idle.powerOn();
        nodes.settle();

        assertThat(nodes.sh(idle, "systemctl show -P ExecMainStartTimestampMonotonic early")).isEqualTo("0\n");
        assertThat(nodes.sh(idle, "systemctl is-enabled early")).startsWith("enabled");
        owner.run("clusvcadm", "-r", "early").text();
        assertThat(nodes.sh(idle, "systemctl is-active early")).isEqualTo("active\n");
        owner.run("clusvcadm", "-d", "early").text();
    }

    /** Membership and locks are a node's life. The other daemons start anew, and neither those nor the unit notice. */
    @Test
    @Order(3)
    void daemonsDieAndTheNodeLivesOn() {
        Blade owner = nodes.owner();
        Optional<String> process = nodes.process(owner);
        Map<String, OptionalLong> before = daemons(owner, DAEMONS);
        List<String> victims = List.of("ccsd", "fenced", "rgmanager");
        victims.forEach(victim -> owner.signal(victim, "KILL"));
        nodes.await("others in their place", () -> victims.stream().allMatch(victim ->
                owner.pidOf(victim).isPresent() && !owner.pidOf(victim).equals(before.get(victim))));
        nodes.settle();
        assertThat(nodes.process(owner)).isEqualTo(process);
        assertThat(before).containsAllEntriesOf(daemons(owner, List.of("cmand", "dlmd")));
    }

    private static Map<String, OptionalLong> daemons(Blade blade, List<String> names) {
        return names.stream().collect(Collectors.toMap(Function.identity(), blade::pidOf));
    }

    /** By the manager that found it running: the unit itself says nothing of being restarted. */
    @Test
    @Order(4)
    void restartsAKilledUnitInPlace() {
        Blade owner = nodes.owner();
        Optional<String> process = nodes.process(owner);
        owner.run("systemctl", "kill", "--signal=KILL", "web").text();
        nodes.await("another process", () -> nodes.process(owner).filter(p -> !Optional.of(p).equals(process))
                .isPresent());
        nodes.settle();
        assertThat(nodes.owner()).isEqualTo(owner);
    }

    @Test
    @Order(5)
    void relocatesTheUnitOnRequest() {
        Blade owner = nodes.owner();
        owner.run("clusvcadm", "-r", "web").text();
        assertThat(nodes.owner()).isEqualTo(nodes.other(owner));
    }

    /** Also when the machine goes off, where systemd wants all units to stop at once. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        systemctl stop quorate.target   | systemctl start cman && systemctl start rgmanager
        systemctl start shutdown.target | systemctl start quorate.target
        """)
    @Order(6)
    void aNodeStopsFromWithinAndHandsItOver(String how, String start) {
        Blade owner = nodes.owner();
        owner.run(STOPPING, "sh", "-c", how).text();
        awaitAllUnitsStopped(owner);
        assertThat(moments(owner, List.of("app", "web"), "ActiveExit", "InactiveEnter")).isSorted();
        assertThat(moments(owner, DAEMONS.reversed(), "ActiveExit", "InactiveEnter")).isSorted();
        assertThat(moments(owner, AROUND_GFS2.reversed(), "ActiveExit", "InactiveEnter")).isSorted();
        assertThat(nodes.owner()).isEqualTo(nodes.other(owner));
        assertThat(nodes.switched()).as("nobody was fenced").isEmpty();
        nodes.sh(owner, start);
        nodes.settle();
    }

    /** The stand-in for hibernation fails while a service or cmand runs. */
    @Test
    @Order(6)
    void aNodeLeavesBeforeItSleeps() {
        Blade owner = nodes.owner();

        owner.run(STOPPING, "systemctl", "start", "hibernate").text();

        assertThat(nodes.owner()).isEqualTo(nodes.other(owner));
        assertThat(nodes.switched()).as("nobody was fenced").isEmpty();
        nodes.sh(owner, "systemctl start quorate.target");
        nodes.settle();
    }

    /** systemd orders only through units that run, so nothing may depend on ccsd's order. */
    @Test
    @Order(7)
    void networkAndStorageOutliveTheServicesAtShutdownEvenWithoutCcsd() {
        Blade owner = nodes.owner();
        nodes.sh(owner, "systemctl start " + String.join(" ", NEEDS) + " && systemctl stop ccsd");
        owner.run(STOPPING, "systemctl", "start", "shutdown.target").text();
        awaitAllUnitsStopped(owner);
        assertThat(NEEDS).allSatisfy(need -> assertThat(
                moments(owner, List.of("rgmanager", need), "ActiveExit", "InactiveEnter")).as(need).isSorted());
        assertThat(moments(owner, List.of("cmand", "networking"), "ActiveExit", "InactiveEnter")).isSorted();
        assertThat(nodes.switched()).as("nobody was fenced").isEmpty();
        nodes.sh(owner, "systemctl start quorate.target");
        nodes.settle();
    }

    private static void awaitAllUnitsStopped(Blade blade) {
        nodes.await("no process of any unit", () -> blade.run("grep", "-q", "populated 0",
                "/sys/fs/cgroup/system.slice/cgroup.events").success());
    }

    @Test
    @Order(7)
    void initScriptsDriveTheUnitsInBothOrders() {
        Blade idle = nodes.other(nodes.owner());
        String states = "systemctl show -P ActiveState " + String.join(" ", DAEMONS) + " | grep . | sort -u";
        nodes.sh(idle, "for s in rgmanager fenced cman ccsd; do /etc/init.d/$s stop || exit; done");
        assertThat(nodes.sh(idle, states)).isEqualTo("inactive\n");
        nodes.sh(idle, "/etc/init.d/cman start && /etc/init.d/rgmanager start");
        assertThat(nodes.sh(idle, states)).isEqualTo("active\n");
        nodes.sh(idle, "/etc/init.d/rgmanager stop && /etc/init.d/cman stop");
        assertThat(nodes.sh(idle, states)).isEqualTo("inactive\n");
        // ccsd's start is held up until the script has said what it waits for.
        assertThat(nodes.sh(idle, """
                mkdir -p /run/systemd/system/ccsd.service.d && cd /run/systemd/system/ccsd.service.d &&
                printf '[Service]\\nExecStartPre=sh -c "until grep -q waiting /run/said; do sleep .1; done"' > slow.conf
                systemctl daemon-reload && /etc/init.d/ccsd start 2> /run/said && cat /run/said"""))
                .contains("waiting for systemd to start ccsd.service");
        nodes.sh(idle, "for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
        nodes.settle();
        assertThat(nodes.switched()).as("nobody was fenced").isEmpty();
    }

    @Test
    @Order(8)
    void failsOverAfterAPowerCut() {
        Blade owner = nodes.owner();
        Blade other = nodes.other(owner);
        owner.powerOff();
        nodes.await("the unit on the other node", () -> nodes.process(other).isPresent());
        assertThat(nodes.switched()).as("a node that was off is left off").isEmpty();
        assertThat(nodes.sh(other, "clustat; cman_tool status")).doesNotContain("fence_ack_manual");
        owner.powerOn();
    }

    @Test
    @Order(9)
    void qdiskdStartsAndStopsWithCmanOnceItIsConfigured() {
        Blade node = nodes.owner();
        assertThat(node.pidOf("qdiskd")).isEmpty();
        node.run(STOPPING, "sh", "-ec", """
                systemctl stop rgmanager fenced dlmd cmand ccsd
                truncate -s 1M /var/qdisk
                echo y | QUORATE_ROOT=/var/empty mkqdisk -c /var/qdisk -l units
                echo '<cluster name="alone" config_version="9"><quorumd device="/var/qdisk" votes="1" reboot="0"/>
                  <clusternodes><clusternode name="amcluster%d" nodeid="1"/></clusternodes>
                </cluster>' > /etc/cluster/cluster.conf
                systemctl start cmand
                cman_tool wait -q -t 60
                """.formatted(node.number())).text();
        assertThat(node.run("cman_tool", "status").text()).contains("Quorum device votes: 1");
        node.run(STOPPING, "systemctl", "stop", "cmand").text();
        assertThat(moments(node, List.of("qdiskd", "cmand"), "ActiveExit", "InactiveEnter")).isSorted();
    }

    /** When each of these units did this and that, one after the other, in microseconds since the machine's start. */
    private static List<Long> moments(Blade blade, List<String> units, String... changes) {
        List<Long> moments = blade.run("sh", "-c", "for unit in " + String.join(" ", units) + "; do for change in "
                + String.join(" ", changes) + "; do systemctl show -P ${change}TimestampMonotonic $unit; done; done")
                .text().lines().map(Long::valueOf).toList();
        assertThat(moments).as("it is known when").doesNotContain(0L);
        return moments;
    }
}
