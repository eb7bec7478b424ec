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
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Ended;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Updates add and remove a quorum disk or an arbiter while the service runs, under the init scripts. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class QuorumDiskUpdateTest {
    private static final String TWO_NODE = "<cman two_node='1' expected_votes='1'/>";
    private static final String DISK = "<quorumd label='pair' status_file='/run/cluster/status'/>";

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;
    private int version = 1;

    @BeforeEach
    void open() throws Exception {
        Needs.root();
        network = NamespaceHosts.open(folder);
        cluster = new DiskCluster(folder, List.of(network.a(), network.b()));
        cluster.install(TWO_NODE);
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
            cluster.end(test.getTestMethod().orElseThrow().getName());
        }
    }

    @Test
    void twoNodeModeGivesWayToAnArbiterAndReturns() throws Exception {
        var arbiter = new ArbiterHost(network.c());
        arbiter.enrol(cluster.hosts());
        arbiter.start();
        cluster.boot(cluster.hosts());
        var lostQuorum = inquorateEpochs();

        activate(ArbiterHost.QUORUMD);
        awaitThirdVote();
        activate(TWO_NODE);
        for (var host : cluster.hosts()) {
            cluster.until("the end of qdiskd", () -> host.pid("qdiskd").isEmpty()
                    && host.run("cman_tool", "status").out().matches("(?s).*Total votes: 2\n.*Quorum: 1 .*"));
            assertThat(host.run("cman_tool", "status").out()).doesNotContain("device", "Warning");
            assertThat(host.run("cman_tool", "nodes").out()).doesNotContain("10.77.0.3");
        }
        assertThat(cluster.starts()).hasSize(1);
        assertThat(inquorateEpochs()).isEqualTo(lostQuorum);

        cluster.place(network.b());
        cluster.crash(network.b(), network.a());
        cluster.until("the failover", () -> cluster.runsService(network.a()));
    }

    @Test
    void anAddedDiskCoversAFailureAndThenCannotBeRemoved() throws Exception {
        try (var disk = LoopDevice.create(network.a(), folder.resolve("disk"), 512)) {
            for (var host : cluster.hosts()) {
                disk.attachTo(host);
            }
            DiskCluster.mkqdisk(network.a(), disk.path(), "pair").well();
            cluster.boot(cluster.hosts());
            var lostQuorum = inquorateEpochs();

            activate(DISK);
            awaitThirdVote();
            // The disk is back before its qdiskd has ended.
            activate(TWO_NODE);
            activate(DISK);
            awaitThirdVote();
            assertThat(cluster.starts()).hasSize(1);

            cluster.place(network.b());
            cluster.crash(network.b(), network.a());
            cluster.until("the failover", () -> cluster.runsService(network.a()));
            var refused = update(TWO_NODE);
            assertThat(refused.status()).isNotZero();
            assertThat(refused.out() + refused.err()).contains("need the quorum disk's votes", "start 10.77.0.2");
            assertThat(inquorateEpochs()).isEqualTo(lostQuorum);
        }
    }

    private Ended update(String sections) throws Exception {
        var next = Files.writeString(folder.resolve("next.conf"), cluster.configuration(++version, sections));
        return network.a().run("ccs_tool", "update", next.toString()).plain();
    }

    private void activate(String sections) throws Exception {
        var update = update(sections);
        assertThat(update.status()).as("%s", update).isZero();
    }

    private void awaitThirdVote() {
        for (var host : cluster.hosts()) {
            cluster.until("the third vote", () -> DiskCluster.status(host).matches("(?s).*Master Node ID: \\d.*")
                    && host.run("cman_tool", "status").out()
                            .matches("(?s)(?!.*Warning).*Total votes: 3\n.*Quorum: 2 .*"));
        }
    }

    private List<String> inquorateEpochs() throws IOException {
        return (network.a().logs() + network.b().logs()).lines().filter(line -> line.contains(": not quorate with"))
                .toList();
    }
}
