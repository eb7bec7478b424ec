package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Real daemons on a shared disk. Each test has several steps, as booting takes longest. Logs: {@code target/qdisk}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class QuorumDiskClusterTest {
    private static final String STATUS_FILE = " status_file='/run/cluster/status'";

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;

    @BeforeEach
    void open() throws IOException {
        Needs.root();
        network = NamespaceHosts.open(folder);
    }

    /** Closing kills the FUSE servers with the pid namespace, and that releases all I/O that hangs in them. */
    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
        }
        if (cluster != null) {
            cluster.end(test.getTestMethod().orElseThrow().getName());
        }
    }

    @Test
    void theLastOfThreeNodesGoesOn() throws Exception {
        cluster = new DiskCluster(folder, List.of(network.a(), network.b(), network.c()));
        var quorumd = "<quorumd label='trio' cman_label='qdisk'%s><heuristic program='true'/></quorumd>";
        cluster.install(quorumd.formatted(STATUS_FILE));
        try (var disk = LoopDevice.create(network.a(), folder.resolve("disk"), 512)) {
            for (var host : cluster.hosts()) {
                disk.attachTo(host);
            }
            DiskCluster.mkqdisk(network.a(), disk.path(), "trio").well();
            cluster.boot(cluster.hosts());
            var last = cluster.others(cluster.master()).getLast();
            commandsShowTheDisk(last);
            DiskCluster.mkqdisk(last, disk.path(), "trio").refused(255, "in use by a running qdiskd");
            var lostQuorum = inquorateEpochs(last);

            for (var host : cluster.others(last)) {
                cluster.crash(host, last);
            }

            cluster.until("takeover", () -> cluster.fenced().size() == 2 && cluster.runsService(last));
            assertThat(cluster.fenced()).doesNotHaveDuplicates().doesNotContain(last.name());
            assertThat(inquorateEpochs(last)).isEqualTo(lostQuorum);
            assertThat(last.run("cman_tool", "status").out()).contains("Nodes: 1\n", "Total votes: 3\n");
            settingsChangeLive(last, quorumd.formatted(" votes='4' status_file='/run/cluster/moved'"));
            votesEndWithTheDaemon(last);
        }
    }

    private void commandsShowTheDisk(Host host) throws Exception {
        assertThat(host.run("cman_tool", "status").well().out()).doesNotContain("Warning")
                .contains("Expected votes: 5\nQuorum device votes: 2\nTotal votes: 5\n", "Quorum: 3 ", " 178 ");
        assertThat(host.run("cman_tool", "nodes").well().out()).containsPattern("\n +0 +M .* qdisk\n");
        assertThat(host.run("clustat").well().out()).containsPattern("qdisk +0 Online, Quorum Disk");
        assertThat(host.run("mkqdisk", "-L", "-d").err()).contains("Status block for node 3", "State: Master");
        assertThat(host.run("ccs_config_validate").toString()).doesNotContain("qdisk-absent");
        assertThat(DiskCluster.service(host, "cman", "status").well().out()).contains("qdiskd (pid");
        host.run("qdiskd").refused(0, "QDisk services already running");
    }

    private void settingsChangeLive(Host host, String quorumd) throws Exception {
        var next = Files.writeString(folder.resolve("next.conf"), cluster.configuration(2, quorumd));
        var update = host.run("ccs_tool", "update", next.toString());
        assertThat(update.status()).as(update.toString()).isZero();
        cluster.until("the new settings", () -> Files.exists(host.inRun("moved"))
                && host.run("cman_tool", "status").out().contains("Expected votes: 7\nQuorum device votes: 4\n"));
    }

    private void votesEndWithTheDaemon(Host host) throws Exception {
        host.signal("qdiskd", "STOP");
        cluster.until("the end of the lease", () -> !cluster.runsService(host));
        host.signal("qdiskd", "CONT");
        DiskCluster.service(host, "qdiskd", "stop").well();
        var consequence = "(qdiskd is not running, or waits for the disk): on its own it has 1 vote and needs 4";
        assertThat(host.run("cman_tool", "status").out()).contains("Activity blocked", consequence);
        cluster.until("the warning", () -> host.logs().contains(consequence));
        assertThat(host.run("ccs_config_validate").toString()).contains("qdisk-absent");
        assertThat(host.leftovers()).doesNotContain("qdiskd.pid", "status", "moved");
    }

    @Test
    void twoNodesSurviveANetworkCutAndThenAHangingDisk() throws Exception {
        Needs.programs("bindfs");
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs FUSE");
        cluster = new DiskCluster(folder, List.of(network.a(), network.b()));
        cluster.install("""
                <cman expected_votes="3"/>
                <quorumd device="/san/disk" min_score="1"%s>
                  <heuristic program="true"/>
                  <heuristic program="test ! -e $QUORATE_ROOT/fails"/>
                  <heuristic program="test ! -e $QUORATE_ROOT/hangs || sleep 1000"/>
                </quorumd>""".formatted(STATUS_FILE));
        var storage = network.c();
        shareThroughFuse(storage);
        cluster.boot(cluster.hosts());
        var first = cluster.master();
        var second = cluster.others(first).getFirst();
        var lostQuorum = inquorateEpochs(second);

        Files.createFile(first.root().resolve("fails"));
        Files.createFile(first.root().resolve("hangs"));
        first.run("ip", "link", "set", "eth0", "down").well();
        cluster.until("the better score wins", () -> !cluster.fenced().isEmpty() && cluster.runsService(second));
        assertThat(first.logs()).contains("DOWN: exit status 1", "DOWN: killed after 3 s", "with score 3 ranks above");
        assertThat(inquorateEpochs(second)).isEqualTo(lostQuorum);

        first.run("sh", "-c", "ip link set eth0 up && ip route replace default dev eth0").well();
        cluster.boot(List.of(first));
        lostQuorum = inquorateEpochs(first);
        storage.run("sh", "-c", "kill -STOP $(cat " + second.root() + "/fuse.pid)").well();
        cluster.until("the node with a disk wins", () -> cluster.runsService(first));
        assertThat(first.logs()).containsPattern("Node \\d evicted");
        assertThat(inquorateEpochs(first)).isEqualTo(lostQuorum);
        assertThat(cluster.fenced()).containsExactly(first.name(), second.name());

        DiskCluster.service(first, "rgmanager", "stop").well();
        DiskCluster.service(first, "cman", "stop").well();
        cluster.until("no process is left", () -> !cluster.hasProcesses(first, storage));
    }

    /** Gives each node its own FUSE server for one file, so that a single path can be made to hang. */
    private void shareThroughFuse(Host storage) throws Exception {
        var disk = Files.createDirectory(folder.resolve("san")).resolve("disk");
        storage.run("truncate", "-s", "1M", disk.toString()).well();
        DiskCluster.mkqdisk(storage, disk, "pair").well();
        for (var host : cluster.hosts()) {
            var mount = Files.createDirectory(host.root().resolve("san"));
            storage.run("sh", "-c", "bindfs -f %s %s & echo $! > %s/fuse.pid"
                    .formatted(disk.getParent(), mount, host.root())).well();
            cluster.until("the mount", () -> host.run("test", "-e", mount + "/disk").status() == 0);
        }
    }

    private static List<String> inquorateEpochs(Host host) throws IOException {
        return host.logs().lines().filter(line -> line.contains(": not quorate with")).toList();
    }
}
