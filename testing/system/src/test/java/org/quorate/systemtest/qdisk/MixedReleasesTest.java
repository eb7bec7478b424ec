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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Releases;

/** Nodes of this release beside real daemons of earlier ones. */
@Tag("installed")
@Tag("nightly")
class MixedReleasesTest {
    private static final String QUORUMD = "<quorumd label='trio' status_file='/run/cluster/status'/>";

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

    @Tag("part-votes")
    @Test
    void upgradesNodeByNodeAndGoesBack() throws Exception {
        upgradeAndGoBack("");
    }

    @Tag("part-votes")
    @Test
    void upgradesNodeByNodeWithAQuorumDisk() throws Exception {
        upgradeAndGoBack(QUORUMD);
    }

    private void upgradeAndGoBack(String sections) throws Exception {
        var last = Releases.tree(Releases.LAST);
        cluster.install(sections);
        try (var _ = attachDisk()) {
            bootAll(last);

            restart(network.a(), Build.TREE);
            restart(network.b(), Build.TREE);
            restart(network.a(), last);
            restart(network.a(), Build.TREE);
            restart(network.c(), Build.TREE);

            assertThat(cluster.fenced()).isEmpty();
            cluster.place(network.a());
            cluster.crash(network.a(), network.b());
            cluster.until("a failover", () -> cluster.runsService(network.b()) || cluster.runsService(network.c()));
        }
    }

    @Tag("part-votes")
    @Test
    void aHangingManagerOfTheLastReleaseKeepsNoServiceDown() throws Exception {
        cluster.install("");
        DiskCluster.use(network.c(), Releases.tree(Releases.LAST));
        cluster.boot(List.of(network.a(), network.b(), network.c()));
        cluster.place(network.a());

        int starts = cluster.starts().size();
        network.c().signal("rgmanager", "STOP");
        network.a().begin("clusvcadm", "-r", "web", "-m", "10.77.0.3");

        cluster.until("its cmand's warning",
                () -> network.a().logs().contains("rgmanager on 10.77.0.3 has not answered"));
        cluster.until("the service's next start", () -> cluster.starts().size() > starts);
    }

    @Tag("part-votes")
    @Test
    void formsTheFirstRecordWithTheLastRelease() throws Exception {
        cluster.install("");
        DiskCluster.use(network.b(), Releases.tree(Releases.LAST));

        cluster.boot(List.of(network.a(), network.b()));

        assertThat(record(network.a())).isNotEmpty().isEqualTo(record(network.b()));
    }

    @Tag("part-upgrades")
    @Test
    void staysOutOfAClusterWithTheFifthReleaseAndSaysWhy() throws Exception {
        cluster.install("");
        var old = List.of(network.a(), network.b());
        DiskCluster.use(network.a(), Releases.tree(Releases.FIFTH));
        DiskCluster.use(network.b(), Releases.tree(Releases.LAST));
        cluster.boot(old);
        var lostQuorum = inquorateEpochs(old);
        var upgraded = network.c();
        long epochs = epochs(network.a());

        var start = DiskCluster.service(upgraded, "cman", "start");

        String why = "10.77.0.1 runs release 0.5.0, which is too old";
        assertThat(start.status()).as("%s", start).isNotZero();
        assertThat(List.of(start.out() + start.err(), upgraded.logs(), upgraded.run("cman_tool", "status").err(),
                upgraded.run("clustat").err(), upgraded.run("quorate", "check").out()))
                .allSatisfy(text -> assertThat(text).contains(why));
        cluster.until("the end of the visit", () -> epochs(network.a()) > epochs);
        assertThat(old).allSatisfy(host ->
                assertThat(host.logs()).doesNotContain("10.77.0.3 joined", "10.77.0.3 failed"));
        assertThat(inquorateEpochs(old)).isEqualTo(lostQuorum);
        assertThat(cluster.starts()).hasSize(1);
        assertThat(cluster.fenced()).isEmpty();

        // As the message says: one release at a time. The stop warns that quorum ends.
        for (var script : List.of("rgmanager", "cman")) {
            assertThat(DiskCluster.service(network.a(), script, "stop").status()).isZero();
        }
        DiskCluster.use(network.a(), Releases.tree(Releases.LAST));
        cluster.boot(List.of(network.a()));
        cluster.boot(List.of(upgraded));
        assertThat(upgraded.inRun("cmand.refused")).doesNotExist();
        assertThat(cluster.fenced()).isEmpty();
    }

    private LoopDevice attachDisk() throws Exception {
        var disk = LoopDevice.create(network.a(), folder.resolve("disk"), 512);
        for (var host : cluster.hosts()) {
            disk.attachTo(host);
        }
        DiskCluster.mkqdisk(network.a(), disk.path(), "trio").well();
        return disk;
    }

    private static long epochs(Host host) throws Exception {
        return host.logs().lines().filter(line -> line.matches(".* cmand INFO  epoch [0-9]+: .*")).count();
    }

    private void bootAll(Path tree) throws Exception {
        for (var host : cluster.hosts()) {
            DiskCluster.use(host, tree);
        }
        cluster.boot(cluster.hosts());
    }

    /** The service moves only if it ran on this host, and the others keep their quorum. */
    private void restart(Host host, Path tree) throws Exception {
        var others = cluster.others(host);
        var lostQuorum = inquorateEpochs(others);
        int starts = cluster.starts().size() + (cluster.runsService(host) ? 1 : 0);

        DiskCluster.shutDown(host);
        DiskCluster.use(host, tree);
        cluster.boot(List.of(host));

        String started = "cmand " + Version.NUMBER + " started, pid " + host.pid("cmand").orElseThrow();
        assertThat(host.logs().contains(started)).as("runs this release").isEqualTo(tree.equals(Build.TREE));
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

    /** The lines of its voting records that all releases write alike. */
    private static List<String> record(Host host) throws IOException {
        return Files.readAllLines(host.root().resolve("var/lib/cluster/cmand.votes")).stream()
                .filter(line -> line.matches("(votes|member) .*")).distinct().toList();
    }
}
