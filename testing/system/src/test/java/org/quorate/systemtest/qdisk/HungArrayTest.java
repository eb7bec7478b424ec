package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Storage that holds back its answers, as multipath does while all paths are down. Logs: {@code target/qdisk}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class HungArrayTest {
    /** The hosts share their mounts, so it is enabled only after both have cleaned up at their start. */
    private static final String DATA = """
            <service name="data" autostart="0" recovery="relocate">
              <fs name="data" device="%s" mountpoint="%s" fstype="ext4" force_unmount="1" self_fence="1"
                  __enforce_timeouts="1">
                <action name="status" depth="20" interval="2" timeout="3"/>
                <action name="stop" timeout="5"/>
              </fs>
            </service></rm>""";

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;
    private Host storage;

    /** Closing kills the FUSE servers with the pid namespace, and that releases all I/O that hangs in them. */
    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
        }
        if (cluster != null) {
            cluster.unlink();
            cluster.keepLogs("hung-array");
        }
    }

    @Test
    void anUnevenReturnEvictsNobodyAndAHungCheckEndsInAReboot() throws Exception {
        Needs.root();
        Needs.programs("bindfs", "mkfs.ext4");
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "needs FUSE");
        network = NamespaceHosts.open(folder);
        var early = network.a();
        var late = network.b();
        storage = network.c();
        cluster = new DiskCluster(folder, List.of(early, late));
        cluster.install("<cman expected_votes='3'/><quorumd device='/san/disk' status_file='/run/cluster/status'/>");
        var disk = Files.createDirectory(folder.resolve("array")).resolve("disk");
        storage.run("truncate", "-s", "1M", disk.toString()).well();
        DiskCluster.mkqdisk(storage, disk, "pair").well();
        var dataPath = folder.resolve("data-path");
        for (var path : List.of(pathOf(early), pathOf(late), dataPath)) {
            connect(path);
        }
        try (var data = LoopDevice.create(storage, dataPath.resolve("data"), 512)) {
            storage.run("mkfs.ext4", "-q", data.path().toString()).well();
            for (var host : cluster.hosts()) {
                host.with(Files.readString(host.conf())
                        .replace("</rm>", DATA.formatted(data.path(), folder.resolve("mount"))));
            }
            cluster.boot(cluster.hosts());
            returnUnevenly(early, late);
            hangTheFileSystem(early, dataPath);
        }
    }

    private void returnUnevenly(Host early, Host late) throws Exception {
        signal("STOP", pathOf(early));
        signal("STOP", pathOf(late));
        awaitLog(early, "No successful I/O on the quorum disk");
        awaitLog(late, "No successful I/O on the quorum disk");
        signal("CONT", pathOf(early));
        cluster.until("a verdict on node 2", () -> early.logs().matches("(?s).*Node 2 (is not )?evicted.*"));
        signal("CONT", pathOf(late));
        cluster.until("node 2 is back", () -> DiskCluster.status(late).contains("state: Running")
                && DiskCluster.status(early).contains("Visible Set: { 1 2 }") || !cluster.fenced().isEmpty());
        assertThat(early.logs()).contains("Node 2 is not evicted yet").doesNotContain("Node 2 evicted");
        assertThat(cluster.fenced()).isEmpty();
        assertThat(cluster.starts()).hasSize(1);
    }

    private void hangTheFileSystem(Host owner, Path dataPath) throws Exception {
        owner.run("clusvcadm", "-e", "data").well();
        signal("STOP", dataPath);
        try {
            awaitLog(owner, "Service service:data failed; stopping it");
            assertThat(owner.run("clustat", "--why", "data").out()).contains(
                    "status on fs \"data\" timed out after 3 s",
                    "<action name=\"status\" depth=\"20\" timeout=\"...\"/>");
            // Below another root, rgmanager only says so.
            awaitLog(owner, "reboot this node manually");
            assertThat(owner.logs()).contains("fs:data stop timed out after 5 s");
        } finally {
            signal("CONT", dataPath);
        }
    }

    private static Path pathOf(Host host) {
        return host.root().resolve("san");
    }

    /** Shows the array in a folder, through a FUSE server of its own that can be stopped. */
    private void connect(Path path) throws Exception {
        Files.createDirectory(path);
        storage.run("sh", "-c", "bindfs -f %s %2$s & echo $! > %2$s.pid".formatted(folder.resolve("array"), path))
                .well();
        cluster.until("the mount", () -> storage.run("test", "-e", path + "/disk").status() == 0);
    }

    private void signal(String signal, Path path) throws Exception {
        storage.run("sh", "-c", "kill -" + signal + " $(cat " + path + ".pid)").well();
    }

    private void awaitLog(Host host, String text) {
        cluster.until(text, () -> host.logs().contains(text));
    }
}
