package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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

/** Quorum moves to a node that has missed what the others did. Logs: {@code target/qdisk}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-votes")
class VotingTest {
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
            cluster.end(test.getTestMethod().orElseThrow().getName());
        }
    }

    @Test
    void theDiskTellsItsNewMasterOfANodeThatJoinedMeanwhile() throws Exception {
        cluster.install("<quorumd label='trio' status_file='/run/cluster/status'/>");
        try (var disk = LoopDevice.create(network.a(), folder.resolve("disk"), 512)) {
            for (var host : cluster.hosts()) {
                disk.attachTo(host);
            }
            DiskCluster.mkqdisk(network.a(), disk.path(), "trio").well();
            cluster.boot(cluster.hosts());
            var master = cluster.master();
            var outdated = cluster.others(master).getFirst();
            var returning = cluster.others(master).getLast();
            leaveBehind(outdated, master, returning);
            // A relocation would wait for the node that cannot be fenced, but a manager that stops hands over.
            DiskCluster.service(master, "rgmanager", "stop").well();
            cluster.until("the service on the node that returned", () -> cluster.runsService(returning));

            cluster.hang(master, outdated);
            cluster.hang(returning, outdated);

            cluster.until("the takeover", () -> cluster.runsService(outdated));
            assertThat(cluster.fenced()).containsOnly(master.name(), returning.name());
        }
    }

    @Test
    void anOverrideNamesAndFencesANodeThatItSawLeave() throws Exception {
        cluster.install("<totem token='3000'/>");
        cluster.boot(cluster.hosts());
        leaveBehind(network.a(), network.b(), network.c());

        var override = network.a().run("cman_tool", "expected", "-e", "1");

        assertThat(override.status()).as("%s", override).isZero();
        assertThat(override.err()).contains("10.77.0.2", "10.77.0.3");
        cluster.until("the takeover", () -> cluster.runsService(network.a()));
        assertThat(cluster.fenced()).containsOnly("b", "c");
    }

    @Test
    void joiningWithTooFewExpectedVotesSaysWhatItRisks() throws Exception {
        cluster.install("<totem token='3000'/>");
        DiskCluster.service(network.a(), "ccsd", "start").well();

        var join = network.a().run("cman_tool", "join", "-e", "1");

        assertThat(join.status()).as("%s", join).isZero();
        assertThat(join.err()).contains("10.77.0.2, 10.77.0.3 would run the services twice", "wait_for_all");
    }

    /** One node sees another leave and is then cut off. That other one returns. */
    private void leaveBehind(Host outdated, Host staying, Host returning) throws Exception {
        cluster.place(staying);
        DiskCluster.shutDown(returning);
        cluster.isolate(outdated);
        cluster.until("the loss of quorum", () ->
                outdated.run("cman_tool", "status").out().contains("Activity blocked"));
        for (var script : List.of("cman", "rgmanager")) {
            assertThat(DiskCluster.service(returning, script, "start").status()).isZero();
        }
        cluster.until("its manager", () -> returning.run("clustat").out().contains("Local, rgmanager"));
    }
}
