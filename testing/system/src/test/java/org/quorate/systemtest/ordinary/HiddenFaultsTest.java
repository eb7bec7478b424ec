package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Violations;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The table of docs/dev/hidden-fault-tests.md. Each fault is planted on both standbys of three nodes. Either
 * {@code quorate check --now} names it, or the service survives a power cut of its owner.
 *
 * <p>{@code -Dquorate.faults=REGEX} chooses rows.
 */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-verdict")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HiddenFaultsTest extends OneCluster {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String JOB = "/etc/init.d/job";
    private static final String STATE = "/var/lib/cluster";
    private static final String KEY = "/etc/cluster/authkey";
    /** That of fence-agents, and the suite's own, which would stand in for it. */
    private static final String FENCE_AGENT = "/usr/sbin/fence_bladecenter /usr/share/quorate/fence/fence_bladecenter";
    /** An address on a network of its own, and a database whose agent reads its score and its lag from files. */
    private static final String SERVICES = """
            <service name='front' with='shop'><ip address='10.99.0.100'/></service>
            <service name='db' instances='all'><ocf name='db' provider='test' type='Db'/><primary/></service></rm>""";
    private static final String PREPARE = """
            ip link add front type veth peer name cable
            ip address add 10.99.0.$(hostname | tr -dc 0-9)/24 dev front
            ip link set front up; ip link set cable up
            mkdir -p /usr/lib/ocf/resource.d/test; cd /usr/lib/ocf/resource.d/test; cat > Db <<'END'
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="Db"><version>1.1</version><parameters/><actions>
                <action name="monitor" timeout="20" interval="2"/><action name="promote" timeout="20"/>
                <action name="demote" timeout="20"/></actions></resource-agent>' ;;
            start | demote) echo 0 > /run/db ;;
            promote) echo 8 > /run/db ;;
            stop) rm -f /run/db ;;
            monitor)
                [ -e /run/db ] || exit 7
                crm_master -l reboot -v "$(cat /run/db.score 2> /dev/null || echo 5)"
                crm_attribute -l reboot -n lag-db -v 4096
                exit "$(cat /run/db)" ;;
            esac
            END
            chmod +x Db""";

    HiddenFaultsTest() {
        super(Layout.THREE, "hidden-faults");
    }

    /** A row: what is wrong, the kind of problem that names it, and how to plant and to repair it. */
    record Fault(String what, String kind, Runnable plant, Runnable repair) {
        @Override
        public String toString() {
            return what;
        }
    }

    @BeforeAll
    void addServices() {
        // Where the kernel refuses an overlay, a node has this machine's own folder.
        assumeTrue(cluster.nodes().stream().allMatch(node -> node.run("sh", "-c", "for d in /etc /usr; do"
                + " findmnt -no SOURCE -T $d; done").text().lines().allMatch(node.name()::equals)), "needs overlayfs");
        cluster.nodes().forEach(node -> sh(node, PREPARE));
        change("", "");
        awaitWell();
    }

    private void onStandbys(String command) {
        cluster.others(owner()).forEach(node -> sh(node, command));
    }

    private void change(String from, String to) {
        update(Layout.THREE.configuration().replace("</rm>", SERVICES).replaceAll(from, to), "--force");
    }

    private JsonNode check(String options) {
        var output = owner().run(LIMIT, "sh", "-c", "quorate check --json " + options);
        try {
            return new ObjectMapper().readTree(output.out());
        } catch (JacksonException malformed) {
            throw new AssertionError(output.toString(), malformed);
        }
    }

    private void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(40)).untilAsserted(assertion);
    }

    /** A repaired fence device stays a problem until its next test. */
    private void awaitWell() {
        eventually(() -> {
            var report = check("-t 10");
            report = report.findValuesAsString("kind").stream().anyMatch(kind -> kind.matches("fence-.*|wrong-plug"))
                    ? check("-t 10 --now") : report;
            assertThat(report.get("verdict").asString()).as("%s", report).isEqualTo("well");
        });
    }

    private Fault standbys(String what, String kind, String plant, String repair) {
        return new Fault(what, kind, () -> onStandbys(plant), () -> onStandbys(repair));
    }

    /** A command makes another file of this one, which it finds in $f. */
    private Fault file(String what, String kind, String file, String change) {
        return standbys(what, kind, "f=$(realpath " + file + "); echo $f > /run/changed; cp -p $f /run/kept; " + change,
                "f=$(cat /run/changed); cp -p /run/kept $f.kept; mv $f.kept $f");
    }

    /** A system's files are covered with a changed copy of the first, which the command finds in $f. */
    private Fault program(String what, String kind, String files, String change) {
        return standbys(what, kind, "set -- $(realpath " + files + "); echo $* > /run/changed; f=/etc/cover;"
                + " cp -p $1 $f; " + change + "; for p; do mount --bind $f $p; done",
                "umount -l $(cat /run/changed); rm /etc/cover");
    }

    private Fault setting(String what, String kind, String from, String to) {
        return new Fault(what, kind, () -> change(from, to), () -> change("", ""));
    }

    private Fault order(String what, String kind, String give, String withdraw) {
        return new Fault(what, kind, () -> sh(owner(), give), () -> sh(owner(), withdraw));
    }

    private String remount(String path, String option) {
        return "mount --bind %1$s %1$s; mount -o remount,bind,%2$s %1$s".formatted(path, option);
    }

    private String fill(String path) {
        return "mount -t tmpfs -o size=4k full %1$s; head -c 4096 /dev/zero > %1$s/filler".formatted(path);
    }

    private List<Fault> named() {
        return List.of(
                standbys("`/var/lib/cluster` is read-only", "state-read-only", remount(STATE, "ro"), "umount " + STATE),
                standbys("The voting record cannot be replaced", "state-read-only",
                        remount(STATE + "/cmand.votes", "ro"), "umount " + STATE + "/cmand.votes"),
                standbys("`/var/lib/cluster` is full", "state-full", fill(STATE), "umount " + STATE),
                file("The cluster key is deleted", "key-unusable", KEY, "rm $f"),
                file("The cluster key is replaced", "key-unusable", KEY, "tr a-y0-8 b-z1-9 < /run/kept > $f"),
                file("cluster.conf is deleted", "file-differs", "/etc/cluster/cluster.conf", "rm $f"),
                file("The script is missing", "node-lacks", JOB, "rm $f"),
                file("The script has Windows line ends", "node-lacks", JOB, "sed -i 's/$/\\r/' $f"),
                file("The script is not executable", "script-unusable", JOB, "chmod -x $f"),
                file("The script is empty", "script-unusable", JOB, ": > $f"),
                file("The script's interpreter is missing", "script-unusable", JOB, "sed -i 1s/bash/ksh88/ $f"),
                standbys("The script is on a mount with `noexec`", "script-unusable", remount("/etc/init.d", "noexec"),
                        "umount /etc/init.d"),
                standbys("The script is on a mount that hangs", "unchecked", "mv %1$s /etc/job; ln -s /san/job %1$s;"
                        .formatted(JOB) + " kill -STOP $(cat /run/san.pid)",
                        "kill -CONT $(cat /run/san.pid); mv /etc/job " + JOB),
                standbys("The script also starts at boot", "starts-at-boot",
                        "mkdir -p /etc/rc3.d; ln -s ../init.d/job /etc/rc3.d/S50job", "rm /etc/rc3.d/S50job"),
                standbys("The address's interface has no carrier", "no-network", "ip link set cable down",
                        "ip link set cable up"),
                standbys("The address's interface is down", "no-network", "ip link set front down",
                        "ip link set front up"),
                standbys("No interface is in the address's network", "no-network",
                        "ip address del 10.99.0.$(hostname | tr -dc 0-9)/24 dev front",
                        "ip address add 10.99.0.$(hostname | tr -dc 0-9)/24 dev front"),
                program("The program `ip` is not executable", "node-lacks", "$(command -v ip)", "chmod -x $f"),
                program("A resource agent is not executable", "node-lacks", "/usr/share/cluster/script.sh",
                        "chmod -x $f"),
                program("The fence agent is not executable", "fence-device-fails", FENCE_AGENT, "chmod -x $f"),
                program("The fence agent lacks a Python module", "fence-device-fails", FENCE_AGENT,
                        "sed -i '1a import missing_module' $f"),
                standbys("Only the owner reaches the fence device", "fence-device-fails",
                        "ip route add unreachable 192.168.110.47", "ip route del unreachable 192.168.110.47"),
                setting("The fence device's password is wrong", "fence-device-fails", "PASSW0RD\"",
                        "wrong\" login_timeout=\"1\" shell_timeout=\"1\""),
                setting("Two nodes have the same plug", "fence-settings", "blade='2'", "blade='1'"),
                setting("No node has a fence method", "no-fencing", "<fence>.*</fence>", ""),
                setting("The watchdog device is missing", "watchdog-fails", "<cman/>",
                        "<cman/><fence_daemon watchdog='/run/no-watchdog'/>"),
                order("Starts are still locked", "locked", "clusvcadm -l", "clusvcadm -u"),
                order("The service is still frozen", "service-frozen", "clusvcadm -Z shop", "clusvcadm -U shop"),
                new Fault("No replica can be promoted", "no-fit-replica", () -> replicas().forEach(node ->
                        sh(node, "echo -1 > /run/db.score")),
                        () -> cluster.nodes().forEach(node -> sh(node, "rm -f /run/db.score"))));
    }

    private List<Fault> harmless() {
        return List.of(standbys("`/var/log/cluster` is full", "", fill("/var/log/cluster"), ""),
                standbys("`/tmp` is read-only", "", remount("/tmp", "ro"), ""),
                standbys("`arping` is not executable", "", "mount --bind /dev/null $(command -v arping)", ""),
                standbys("fenced's and rgmanager's caches are deleted", "",
                        "cd " + STATE + "; rm -f fenced.devices rgmanager-agents.cache", ""));
    }

    private List<Blade> replicas() {
        return cluster.nodes().stream().filter(node -> sh(node, "cat /run/db").equals("0")).toList();
    }

    Stream<Fault> chosen() {
        var wanted = Pattern.compile(System.getProperty("quorate.faults", ""));
        return named().stream().filter(fault -> wanted.matcher(fault.what()).find());
    }

    @Test
    @Order(1)
    void thePageHasTheseRows() throws IOException {
        assertThat(Files.readString(Build.HOME.resolve("docs/dev/hidden-fault-tests.md")).lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Fault ")))
                .containsExactlyElementsOf(Stream.concat(named().stream(), harmless().stream()).map(fault -> "| "
                        + fault + " | " + (fault.kind().isEmpty() ? "None; the service comes back"
                                : "`" + fault.kind() + "`") + " |").toList());
    }

    /** An agent's check, or ccsd's look at the key, may come a moment after the test of the fence devices. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    @Order(2)
    void theCheckNames(Fault fault) {
        long start = System.nanoTime();
        fault.plant().run();
        try {
            eventually(() -> {
                var report = check("--now -t 3");
                assertThat(report.findValuesAsString("kind")).as("%s", report).contains(fault.kind());
                assertThat(report.get("verdict").asString()).isNotIn("well", "busy");
            });
        } finally {
            fault.repair().run();
        }
        awaitWell();
        System.out.println(fault + ": " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
    }

    @Test
    @Order(3)
    void aFailedFenceCheckReachesTheVerdictOfAllNodesAtOnce() {
        Blade tester = cluster.others(owner()).getFirst();
        assertThat(sh(owner(), "quorate check -t 10")).containsPattern("; fence devices tested \\d+ (s|min) ago$");
        assertThat(Cluster.asNobody(owner(), "quorate check --now").err()).contains("only root");
        sh(tester, "ip route add unreachable 192.168.110.47; ! fence_check -f; ip route del unreachable"
                + " 192.168.110.47");
        assertThat(check("-t 10").findValuesAsString("kind")).contains("fence-device-fails");
        sh(tester, "fence_check -f");
        assertThat(check("-t 10").get("verdict").asString()).isEqualTo("well");
    }

    @Test
    @Order(4)
    void aCrashOfThePrimaryIsAWarningThatCanBeAccepted() {
        assertThat(check("-t 10").get("instances")).map(one -> one.get("role").asString() + " "
                        + one.get("canTakeOver") + " " + one.get("lagBytes"))
                .containsExactlyInAnyOrder("primary false -1", "replica true 4096", "replica true 4096");
        cluster.nodes().forEach(node -> sh(node, "! grep -q 8 /run/db || rm /run/db"));
        eventually(() -> assertThat(owner().run("quorate", "check", "-t", "10").out())
                .startsWith("WARNING: db failed a short while ago\n"));

        sh(owner(), "quorate accept service-recovered db --for 1h --reason 'a drill'");
        eventually(() -> assertThat(Cluster.asNobody(cluster.others(owner()).getLast(), "quorate check -t 10").text())
                .startsWith("OK: ").contains("accepted: db failed a short while ago", ": a drill"));
        sh(owner(), "quorate accept --withdraw service-recovered");
        assertThat(check("-t 10").get("verdict").asString()).isEqualTo("warning");
        sh(owner(), "clusvcadm -Z db; clusvcadm -U db");
    }

    @Test
    @Order(5)
    void theServiceSurvivesWhatTheCheckDoesNotName() {
        awaitWell();
        harmless().forEach(fault -> fault.plant().run());
        var report = check("--now -t 10");
        assertThat(report.get("verdict").asString()).as("%s", report).isEqualTo("well");

        Blade lost = owner();
        lost.powerOff();

        cluster.await("another owner", () -> cluster.owner().filter(node -> node != lost).isPresent());
        eventually(() -> assertThat(owner().run("clustat", "-x").out().lines()
                .filter(line -> line.contains("<group ") && line.contains("state_str=\"started\"")
                        && !line.contains(" owner=\"node" + lost.number()))).hasSize(3));
        Violations.assertNone(cluster.service().twoOwners());
    }
}
