package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Two nodes and an arbiter. Logs: {@code target/qdisk}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class ArbiterClusterTest {
    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private DiskCluster cluster;
    private ArbiterHost arbiter;

    @BeforeEach
    void open() throws Exception {
        Needs.root();
        network = NamespaceHosts.open(folder);
        cluster = new DiskCluster(folder, List.of(network.a(), network.b()));
        cluster.install(ArbiterHost.QUORUMD);
        arbiter = new ArbiterHost(network.c());
        arbiter.enrol(cluster.hosts());
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (network != null) {
            network.close();
            cluster.end(test.getTestMethod().orElseThrow().getName());
        }
    }

    @Test
    void nodesStartWithoutTheArbiterAndItsVoteThenCoversAPowerCut() throws Exception {
        for (var script : List.of("cman", "rgmanager")) {
            for (var host : cluster.hosts()) {
                assertThat(DiskCluster.service(host, script, "start").plain().status()).isZero();
            }
        }
        cluster.until("the service", () -> cluster.starts().size() == 1);
        assertThat(lines(network.a(), "arbiter")).singleElement().asString().endsWith("arbiter 10.77.0.3 is unreachable"
                + " (Connection refused); start quorate-arbiter there, and open TCP port 5420 to it");

        arbiter.start();
        awaitVotes(3);
        var master = cluster.master();
        var survivor = cluster.others(master).getFirst();
        assertThat(survivor.run("cman_tool", "nodes").well().out()).containsPattern("\n +0 +M .* 10.77.0.3\n");
        cluster.place(master);
        var lostQuorum = lines(survivor, ": not quorate with");

        long cut = System.nanoTime();
        cluster.crash(master, survivor);
        cluster.until("the failover", () -> cluster.runsService(survivor));
        System.out.println("failover after the master's power cut: " + Duration.ofNanos(System.nanoTime() - cut));
        assertThat(cluster.fenced()).containsExactly(master.name());
        assertThat(lines(survivor, ": not quorate with")).isEqualTo(lostQuorum);
    }

    @Test
    void losingTheArbiterCostsOnlyItsVoteAndAPartitionHasOneWinner() throws Exception {
        arbiter.start();
        cluster.boot(cluster.hosts());
        awaitVotes(3);

        arbiter.kill();
        awaitVotes(2);
        arbiter.start();
        awaitVotes(3);

        var cutOff = cluster.master();
        var other = cluster.others(cutOff).getFirst();
        cutOff.run("ip", "route", "add", "blackhole", "10.77.0.3").well();
        cluster.until("another master", () -> DiskCluster.status(other).contains("state: Master"));
        cutOff.run("ip", "route", "del", "blackhole", "10.77.0.3").well();
        awaitVotes(3);
        assertThat(cluster.fenced()).isEmpty();
        assertThat(cluster.starts()).hasSize(1);

        var loser = cluster.master();
        var winner = cluster.others(loser).getFirst();
        cluster.place(winner);
        var starts = cluster.starts();
        var lostQuorum = lines(winner, ": not quorate with");
        separate();
        cluster.until("the fencing", () -> !cluster.fenced().isEmpty());
        assertThat(cluster.fenced()).containsExactly(loser.name());
        assertThat(cluster.runsService(winner)).isTrue();
        assertThat(cluster.starts()).isEqualTo(starts);
        assertThat(lines(winner, ": not quorate with")).isEqualTo(lostQuorum);
    }

    @Test
    void aWinnerThatCannotFenceGivesTheVoteUp() throws Exception {
        arbiter.start();
        cluster.boot(cluster.hosts());
        awaitVotes(3);
        cluster.place(network.a());
        Files.createFile(folder.resolve(network.b().name() + ".unreachable"));
        separate();
        cluster.until("its turn ends", () -> !lines(network.a(), "are not fenced after 51 s").isEmpty());
        cluster.until("the failover", () -> cluster.runsService(network.b()));
        assertThat(cluster.fenced()).containsExactly(network.a().name());
    }

    @Test
    void aReplacedStoreGivesNoVoteUntilTheNodesHaveItsKey() throws Exception {
        arbiter.start();
        cluster.boot(cluster.hosts());
        awaitVotes(3);

        arbiter.host().run("quorate-arbiter", "remove", "-f", "disk").well();
        arbiter.enrol(cluster.hosts());
        awaitVotes(2);
        assertThat(lines(network.a(), "has another key than this node's arbiter.key")).hasSize(1);

        for (var host : cluster.hosts()) {
            DiskCluster.service(host, "qdiskd", "restart").well();
        }
        awaitVotes(3);
        assertThat(cluster.starts()).hasSize(1);
        cluster.place(network.a());
        cluster.crash(network.a(), network.b());
        cluster.until("the failover", () -> cluster.runsService(network.b()));
    }

    /** Both nodes still reach the arbiter and the power switch. */
    private void separate() throws Exception {
        Needs.programs("nft");
        for (var host : cluster.hosts()) {
            int other = 2 - cluster.hosts().indexOf(host);
            host.run("nft", "table ip cut { chain in { type filter hook input priority 0; ip saddr 10.77.0." + other
                    + " drop; }; }").well();
        }
    }

    /** With all three votes, also waits until either node could take over the arbiter's. */
    private void awaitVotes(int votes) {
        for (var host : cluster.hosts()) {
            cluster.until(votes + " votes", () -> {
                String status = host.run("cman_tool", "status").out();
                return status.contains("Total votes: " + votes + "\n") && status.contains("Warning") == votes < 3
                        && (votes < 3 || DiskCluster.status(host).matches("(?s).*Master Node ID: \\d.*"));
            });
        }
    }

    private static List<String> lines(Host host, String part) throws IOException {
        return host.logs().lines().filter(line -> line.contains(part)).toList();
    }
}
