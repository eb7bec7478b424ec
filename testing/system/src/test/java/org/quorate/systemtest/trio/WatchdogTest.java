package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Violations;

/** Three nodes without fence devices, whose watchdogs really reset them. The logs are in {@code target/watchdog}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("part-trio")
class WatchdogTest {
    private static final String WATCHDOG = "<fence_daemon watchdog=\"/run/watchdog\" watchdog_timeout=\"4\"/>";
    private static final String CONF = """
            <cluster name="trio" config_version="1">
              <totem token="3000"/>
              %s
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1"/>
                <clusternode name="amcluster2" nodeid="2"/>
                <clusternode name="amcluster3" nodeid="3"/>
              </clusternodes>
              <rm><service name="web"><script name="web" file="/etc/init.d/worker-web"/></service></rm>
            </cluster>
            """.formatted(WATCHDOG);
    private static final String WEB = "work:web";

    @TempDir
    private static Path folder;
    private static Trio trio;

    @BeforeAll
    static void boot() throws IOException {
        BladeWatchdog.require();
        trio = Trio.boot(folder, disk -> {
            BladeWatchdog.addTo(disk);
            Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CONF);
            var start = disk.resolve("etc/init.d/cluster.sh");
            Files.writeString(start, Files.readString(start)
                    .replace("virsh serve", ": > /run/watchdog; blade-watchdog /run/watchdog ipmi_watchdog"));
        });
        trio.settle();
    }

    @AfterEach
    void nothingWasOnTwoNodes() {
        Violations.assertNone(trio.counter().twice());
    }

    @AfterAll
    static void close() throws IOException {
        if (trio != null) {
            try (Trio ending = trio) {
                ending.report(Path.of("target", "watchdog"));
            }
        }
    }

    private static int owner() {
        trio.settle();
        trio.pid(WEB);
        return trio.where(WEB).getFirst();
    }

    /** What the device of a node has done, over all its boots; empty while the node is being reset. */
    private static List<String> device(int node) {
        return trio.at(node, "cat", "/var/log/watchdog.log").out().lines().toList();
    }

    private static long resets() {
        return IntStream.rangeClosed(1, 3).mapToLong(node -> device(node).stream().filter("fired"::equals).count())
                .sum();
    }

    private static void awaitDevices(String state) {
        trio.await("all watchdogs are " + state, () -> IntStream.rangeClosed(1, 3).mapToObj(WatchdogTest::device)
                .allMatch(lines -> !lines.isEmpty() && lines.getLast().equals(state)));
    }

    private static String waits(int node) {
        return trio.at(node, "clustat").err();
    }

    @Test
    @Order(1)
    void aNodeWhoseCmandHangsIsResetBeforeItsServiceMoves() {
        int victim = owner();
        int other = victim % 3 + 1;
        trio.await("it is armed", () -> trio.at(victim, "cman_tool", "status").out().contains("Watchdog"));
        trio.blade(victim).links(Links.NONE);
        trio.blade(victim).signal("cmand", "STOP");

        trio.await("the others wait", () -> waits(other).contains("the watchdog of amcluster" + victim));
        trio.await("it runs elsewhere", () -> trio.where(WEB).stream().anyMatch(node -> node != victim));

        assertThat(device(victim)).contains("fired");
        assertThat(trio.at(other, "cat", "/var/log/cluster/cmand.log").text())
                .contains("amcluster" + victim + " is fenced (watchdog");
        trio.blade(victim).links(Links.BOTH);
    }

    @Test
    @Order(1)
    @Tag("nightly")
    void softwareResetsANodeThatIsCutOffWhenItsDeviceDoesNot() {
        failsOverWithABrokenDevice(_ -> { });
    }

    @ParameterizedTest(name = "{0}")
    @Order(1)
    @Tag("nightly")
    @ValueSource(strings = {"kill -STOP $cmand", "kill -KILL $cmand", "kill -TERM $cmand", "cman_tool leave force",
        "kill -KILL $(pgrep -x reset-timer) $cmand"})
    void softwareResetsANodeWithoutCmandWhenItsDeviceDoesNot(String fault) {
        failsOverWithABrokenDevice(victim ->
                trio.at(victim, "sh", "-c", "cmand=$(cat /run/cluster/cmand.pid); " + fault).text());
    }

    /** The owner's cable is pulled and its service does not stop, so only a reset keeps that from running twice. */
    private static void failsOverWithABrokenDevice(IntConsumer fault) {
        int victim = owner();
        trio.await("its timer runs", () -> trio.at(victim, "pgrep", "-x", "reset-timer").success());
        trio.share("watchdog.broken", "");
        trio.share("web.hangs", "");
        trio.blade(victim).links(Links.NONE);
        fault.accept(victim);

        trio.await("it runs elsewhere", () -> trio.where(WEB).stream().anyMatch(node -> node != victim));

        assertThat(trio.where(WEB)).doesNotContain(victim);
        trio.unshare("web.hangs");
        trio.unshare("watchdog.broken");
        trio.blade(victim).links(Links.BOTH);
        trio.settle();
        assertThat(trio.at(victim, "cat", "/var/log/cluster/cmand.log").text())
                .contains("rebooting this node: cmand has not fed the watchdog in time");
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void anOutageOfTheSwitchResetsNobody() {
        owner();
        long resets = resets();

        IntStream.rangeClosed(1, 3).forEach(node -> trio.blade(node).links(Links.NONE));
        awaitDevices("disarmed");
        assertThat(trio.where(WEB)).isEmpty();
        IntStream.rangeClosed(1, 3).forEach(node -> trio.blade(node).links(Links.BOTH));

        owner();
        awaitDevices("armed");
        assertThat(resets()).isEqualTo(resets);
    }

    @Test
    @Order(3)
    @Tag("nightly")
    void aKilledCmandLeavesItsWatchdogArmed() {
        int victim = owner();

        trio.blade(victim).signal("cmand", "KILL");

        trio.await("it is reset", () -> String.join(" ", device(victim)).contains("abandoned fired"));
        owner();
    }

    @Test
    @Order(4)
    @Tag("nightly")
    void updatesChangeAndRemoveItUnderARunningService() {
        owner();
        long resets = resets();
        int pid = trio.pid(WEB);

        trio.update("/run/watchdog", "/run/missing");
        trio.await("the refusal", () -> waits(1).contains("/run/missing does not exist"));
        trio.update(WATCHDOG.replace("/run/watchdog", "/run/missing"), "<fence_daemon/>");
        awaitDevices("disarmed");
        trio.update("<fence_daemon/>", WATCHDOG);
        trio.await("it is armed", () -> trio.at(1, "cman_tool", "status").out().contains("Watchdog"));

        assertThat(trio.pid(WEB)).isEqualTo(pid);
        assertThat(resets()).isEqualTo(resets);
    }

    @Test
    @Order(5)
    @Tag("nightly")
    void aCleanStopDisarmsItAndABusyDeviceKeepsServicesAway() {
        owner();
        trio.at(3, "/etc/init.d/cluster.sh", "stop").text();
        assertThat(device(3)).endsWith("disarmed");
        assertThat(trio.at(3, "pgrep", "-x", "reset-timer").out()).isEmpty();

        trio.at(3, "sh", "-c", """
                setsid sh -c 'exec > /run/watchdog; while [ ! -e /run/enough ]; do printf V; sleep 0.5; done' \\
                    < /dev/null > /dev/null 2>&1 &
                for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit 1; done""").text();

        trio.await("it says why", () -> waits(3).contains("this node runs no service: /run/watchdog is in use"));
        assertThat(trio.clusvcadm(1, "-r", "web", "-m", "amcluster3").out())
                .containsPattern("is now running on amcluster[12]");
        assertThat(trio.where(WEB)).doesNotContain(3);
        trio.put(3, "/run/enough", "");
        trio.settle();
    }
}
