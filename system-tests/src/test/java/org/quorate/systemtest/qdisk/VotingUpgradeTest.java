package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Releases;

/** Three nodes go from release 0.2.0 to this one with their service running, and part of the way back. */
@Tag("installed")
@Tag("nightly")
class VotingUpgradeTest {
    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;

    @BeforeEach
    void open() throws IOException {
        Needs.root();
        network = NamespaceHosts.open(folder);
        cluster = new DiskCluster(folder, List.of(network.a(), network.b(), network.c()));
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
            cluster.end("upgrade-" + test.getDisplayName());
        }
    }

    @ParameterizedTest(name = "disk-{0}")
    @ValueSource(booleans = {false, true})
    void upgradesNodeByNodeAndGoesBack(boolean withDisk) throws Exception {
        var former = Releases.tree(Releases.SECOND);
        cluster.install(withDisk ? "<quorumd label='trio' status_file='/run/cluster/status'/>" : "");
        try (var disk = LoopDevice.create(network.a(), folder.resolve("disk"), 512)) {
            for (var host : cluster.hosts()) {
                disk.attachTo(host);
            }
            DiskCluster.mkqdisk(network.a(), disk.path(), "trio").well();
            for (var host : cluster.hosts()) {
                DiskCluster.use(host, former);
            }
            cluster.boot(cluster.hosts());

            restart(network.a(), Build.TREE);
            restart(network.b(), Build.TREE);
            // The first two form a record while the third is down, and drop it when that returns as it was.
            restart(network.c(), former);
            assertThat(cluster.hosts()).noneMatch(VotingUpgradeTest::hasRecord);
            restart(network.a(), former);
            restart(network.a(), Build.TREE);
            restart(network.c(), Build.TREE);

            assertThat(cluster.hosts()).allMatch(VotingUpgradeTest::hasRecord);
            assertThat(cluster.fenced()).isEmpty();
            cluster.place(network.a());
            cluster.crash(network.a(), network.b());
            cluster.until("a failover", () -> cluster.runsService(network.b()) || cluster.runsService(network.c()));
        }
    }

    /** The service moves only if it ran on this host, and the others keep their quorum. */
    private void restart(Host host, Path tree) throws Exception {
        var others = cluster.others(host);
        var lostQuorum = inquorateEpochs(others);
        int starts = cluster.starts().size() + (cluster.runsService(host) ? 1 : 0);

        DiskCluster.shutDown(host);
        DiskCluster.use(host, tree);
        cluster.boot(List.of(host));

        assertThat(host.logs()).contains("cmand " + (tree.equals(Build.TREE) ? Version.NUMBER : "0.2.0")
                + " started, pid " + host.pid("cmand").orElseThrow());
        assertThat(cluster.starts()).hasSize(starts);
        assertThat(inquorateEpochs(others)).isEqualTo(lostQuorum);
    }

    private static List<String> inquorateEpochs(List<Host> hosts) throws IOException {
        var lines = new ArrayList<String>();
        for (var host : hosts) {
            host.logs().lines().filter(line -> line.contains(": not quorate with")).forEach(lines::add);
        }
        return lines;
    }

    private static boolean hasRecord(Host host) {
        return Files.exists(host.root().resolve("var/lib/cluster/cmand.votes"));
    }
}
