package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.SlowDisk;
import org.quorate.systemtest.kit.Violations;

/** Ordinary events on three nodes with only watchdogs. The logs are in {@code target/healthy-nodes}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class HealthyNodesTest {
    private static final String CONF = """
            <cluster name="trio" config_version="1">
              <cman transport="udpu" wait_for_all="0"/>
              <totem token="3000"/>
              <fence_daemon watchdog="/run/watchdog" watchdog_timeout="4"/>
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1"/>
                <clusternode name="amcluster2" nodeid="2"/>
                <clusternode name="amcluster3" nodeid="3"/>
              </clusternodes>
              <rm><service name="web"><script name="web" file="/etc/init.d/worker-web"/></service></rm>
            </cluster>
            """;
    private static final String WEB = "work:web";
    private static final String LOG = "/var/log/cluster/cmand.log";
    /** Longer than the lease and the watchdog's timeout together, and than the token timeout. */
    private static final Duration PAST_A_RESET = Duration.ofSeconds(10);

    @TempDir
    private static Path folder;
    private static Trio trio;

    @BeforeAll
    static void boot() throws IOException {
        BladeWatchdog.require();
        trio = Trio.boot(folder, disk -> {
            BladeWatchdog.addTo(disk);
            SlowDisk.addTo(disk);
            Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CONF);
            var start = disk.resolve("etc/init.d/cluster.sh");
            Files.writeString(start, Files.readString(start).replace("virsh serve", "[ -e /run/watchdog ] || {"
                    + " : > /run/watchdog; blade-watchdog /run/watchdog; }"));
        });
    }

    @AfterEach
    void nothingWasOnTwoNodes() {
        Violations.assertNone(trio.counter().twice());
    }

    @AfterAll
    static void close() throws IOException {
        if (trio != null) {
            try (Trio ending = trio) {
                ending.report(Path.of("target", "healthy-nodes"));
            }
        }
    }

    /** Puts the service on a node of the complete cluster, and returns its process. */
    private static int place(int node) {
        trio.settle();
        trio.pid(WEB);
        if (!trio.where(WEB).contains(node)) {
            trio.clusvcadm(node, "-r", "web", "-m", "amcluster" + node).text();
        }
        trio.awaitOn(node, WEB);
        return trio.pid(WEB);
    }

    private static void keepsRunning(int pid, Duration time) {
        Awaitility.await("the service runs on").during(time).atMost(time.plusSeconds(5))
                .failFast(() -> !trio.running(WEB).equals(OptionalInt.of(pid))).until(() -> true);
    }

    private static long lines(int node, String file, String text) {
        return trio.at(node, "cat", file).text().lines().filter(line -> line.contains(text)).count();
    }

    private static List<Long> resets() {
        return Stream.of(1, 2, 3).map(node -> lines(node, "/var/log/watchdog.log", "fired")).toList();
    }

    private static CompletableFuture<String> cluster(int node, String action) {
        return CompletableFuture.supplyAsync(
                () -> trio.blade(node).run(Duration.ofMinutes(3), "/etc/init.d/cluster.sh", action).text(),
                Thread::startVirtualThread);
    }

    private static void startAgain(Integer... nodes) {
        Stream.of(nodes).map(node -> cluster(node, "start")).toList().forEach(CompletableFuture::join);
    }

    @Test
    void aStalledDiskResetsNobody() {
        int pid = place(1);
        var resets = resets();

        trio.put(2, SlowDisk.STALLS, "");
        cluster(3, "stop").join();
        keepsRunning(pid, PAST_A_RESET);

        assertThat(trio.at(1, "cman_tool", "status").text()).as("the record has not formed").contains("Nodes: 3");
        trio.at(2, "rm", SlowDisk.STALLS).text();
        trio.await("it forms", () -> trio.at(1, "cman_tool", "status").text().contains("Nodes: 2"));
        assertThat(resets()).isEqualTo(resets);
        startAgain(3);
    }

    @Test
    void aShutdownOfAllWaitsForASlowStopAndAnyMajorityStartsAgain() {
        int pid = place(1);
        var resets = resets();

        trio.share("web.hangs", "");
        var stops = Stream.of(1, 2, 3).map(node -> cluster(node, "stop")).toList();
        keepsRunning(pid, PAST_A_RESET.plusSeconds(4));
        trio.unshare("web.hangs");
        stops.forEach(CompletableFuture::join);

        assertThat(resets()).isEqualTo(resets);
        startAgain(2, 3);
        trio.pid(WEB);
        startAgain(1);
    }

    @Test
    void theLastNodeGoesOnWhenTheOthersHaveLeft() {
        int pid = place(1);

        cluster(3, "stop").join();
        cluster(2, "stop").join();
        keepsRunning(pid, PAST_A_RESET);

        assertThat(trio.at(1, "cman_tool", "status").text()).contains("Expected votes: 1");
        startAgain(2, 3);
        assertThat(trio.at(1, "cman_tool", "status").text()).contains("Expected votes: 3");
    }

    @Test
    void aBrokenLinkBetweenTheOtherNodesStopsNothing() {
        int pid = place(3);

        trio.at(1, "ip", "route", "add", "blackhole", "192.168.110.22").text();
        trio.at(2, "ip", "route", "add", "blackhole", "192.168.110.21").text();
        keepsRunning(pid, Duration.ofSeconds(45));

        Stream.of(1, 2).forEach(node -> trio.at(node, "ip", "route", "flush", "type", "blackhole"));
        trio.settle();
    }

    @Test
    void aNodeThatReturnsWithoutLocksIsNoVictim() {
        place(1);
        long settled = lines(1, LOG, "amcluster3 is fenced (watchdog");
        trio.blade(3).links(Links.NONE);
        trio.await("it is waited out", () -> lines(1, LOG, "amcluster3 is fenced (watchdog") > settled);
        long exits = linesOfSurvivors("amcluster3 must exit");

        trio.blade(3).links(Links.BOTH);
        trio.await("it has returned", () -> linesOfSurvivors("amcluster3 must exit") > exits);

        assertThat(trio.at(1, "fence_tool", "ls").text()).containsPattern("victim count +0");
        assertThat(linesOfSurvivors("ran without a watchdog")).isZero();
    }

    /** A node logs nothing of a round that it has not finished when the next one begins. */
    private long linesOfSurvivors(String text) {
        return lines(1, LOG, text) + lines(2, LOG, text);
    }

    @Test
    void votingRecordsFromABackupGiveNoVote() {
        place(1);
        trio.at(3, "cp", "-a", "/var/lib/cluster/cmand.votes", "/root/backup").text();
        cluster(3, "stop").join();
        startAgain(3);
        assertThat(lines(3, LOG, "was copied or restored")).isZero();
        cluster(3, "stop").join();

        trio.at(3, "cp", "-a", "/root/backup", "/var/lib/cluster/cmand.votes").text();
        startAgain(3);

        assertThat(lines(3, LOG, "cmand.votes was copied or restored")).isOne();
    }

    @Test
    void anUpdateIsOrderedByItsVotingRecord() {
        place(1);
        var record = trio.at(1, "sed", "-n", "s/^formed \\([0-9]*\\) .*/\\1/p", "/var/lib/cluster/cmand.votes").text();

        trio.update("<rm>", "<rm>\n");

        assertThat(trio.at(2, "sed", "-n", "2s/epoch //p", "/var/lib/cluster/history/agreed").text()).isEqualTo(record);
    }
}
