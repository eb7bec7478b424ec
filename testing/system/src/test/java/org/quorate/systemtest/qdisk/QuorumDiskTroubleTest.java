package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Ended;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Bad devices and configurations, and what qdiskd does to its own node. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class QuorumDiskTroubleTest {
    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private Host host;
    private DiskCluster cluster;

    @BeforeEach
    void install() throws Exception {
        network = NamespaceHosts.open(folder);
        host = network.a();
        cluster = new DiskCluster(folder, List.of(host));
        cluster.install("");
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
            cluster.unlink();
        }
    }

    @Test
    void mkqdiskRefusesAMountedDeviceAndNamesItsFileSystem() throws Exception {
        try (var disk = LoopDevice.create(host, folder.resolve("disk"), 4096)) {
            disk.attachTo(host);
            var mount = Files.createDirectory(folder.resolve("mount"));
            host.run("sh", "-c", "mkfs.ext2 -q %1$s && mount -r %1$s %2$s".formatted(disk.path(), mount)).well();
            var before = Files.copy(folder.resolve("disk"), folder.resolve("before"));

            DiskCluster.mkqdisk(host, disk.path(), "q").refused(255, "is mounted");
            assertThat(Files.mismatch(before, folder.resolve("disk"))).isNegative();

            host.run("umount", mount.toString()).well();
            assertThat(DiskCluster.mkqdisk(host, disk.path(), "q").well().out()).contains("holds an ext file system");
            assertThat(host.run("mkqdisk", "-f", "q").well().out()).contains("Recorded Sector Size: 4096");
        }
    }

    @Test
    void qdiskdRefusesInOneLineAndStopCmanLeavesTheCluster() throws Exception {
        start("").refused(255, "no quorumd section");
        start("<quorumd label='q' tko='10'/>").refused(255, "needs 17000 ms", "set totem token to 18000");
        start("<quorumd label='q'><heuristic program='/no/such -x'/></quorumd>").refused(255, "/no/such does not");
        start("<quorumd label='q'/>").refused(255, "cman_tool join");
        host.run("qdiskd", "-x").refused(2, "qdiskd -h");

        join("<quorumd label='q' stop_cman='1'/>");
        host.run("qdiskd").refused(255, "Unable to match label 'q'");
        cluster.until("cmand has left", () -> !host.lives("cmand"));
        assertThat(host.leftovers()).noneMatch(file -> file.startsWith("qdiskd"));
    }

    @Test
    void ioTimeoutEndsTheMembershipOfANodeThatCannotReboot() throws Exception {
        var disk = host.root().resolve("disk");
        host.run("truncate", "-s", "1M", disk.toString()).well();
        DiskCluster.mkqdisk(host, disk, "q").well();
        join("<quorumd device='/disk' io_timeout='1' scheduler='other' priority='19'/>");
        host.run("qdiskd").well();
        cluster.until("the priority", () -> host.run("ps", "-o", "ni=", host.pid("qdiskd").orElseThrow()).out()
                .contains("19"));

        host.run("truncate", "-s", "0", disk.toString()).well();

        cluster.until("both have ended", () -> !host.lives("cmand") && !host.lives("qdiskd"));
        assertThat(host.logs()).contains("rebooting: no successful I/O on the quorum disk for 4 s (io_timeout)");
        host.logsArePlain();
    }

    @Test
    void waitsInTheBackgroundForADiskThatItHasUsedBefore() throws Exception {
        var disk = host.root().resolve("disk");
        var away = host.root().resolve("away");
        host.run("truncate", "-s", "1M", disk.toString()).well();
        DiskCluster.mkqdisk(host, disk, "q").well();
        Files.move(disk, away);
        join("<quorumd device='/disk' votes='1'/>");
        host.run("qdiskd").refused(255, "disk");
        Files.move(away, disk);
        host.run("qdiskd").well();
        DiskCluster.service(host, "qdiskd", "stop").well();

        Files.move(disk, away);
        host.run("qdiskd").refused(0, "waiting for the quorum disk");
        assertThat(host.run("cman_tool", "status").out()).contains("Activity blocked");
        Files.move(away, disk);
        host.run("cman_tool", "wait", "-q", "-t", "60").well();
        DiskCluster.service(host, "qdiskd", "stop").well();

        Files.move(disk, away);
        host.run("qdiskd").refused(0, "waiting for the quorum disk");
        host.run("cman_tool", "leave", "force").well();
        cluster.until("qdiskd has ended with cmand", () -> !host.lives("qdiskd"));
        assertThat(host.leftovers()).noneMatch(file -> file.startsWith("qdiskd"));
        host.logsArePlain();
    }

    private Ended start(String quorumd) throws Exception {
        return host.with(cluster.configuration(1, quorumd)).run("qdiskd");
    }

    private void join(String quorumd) throws Exception {
        host.with(cluster.configuration(1, quorumd)).run("ccsd").well();
        host.run("cman_tool", "join", "-w", "-t", "50").well();
    }
}
