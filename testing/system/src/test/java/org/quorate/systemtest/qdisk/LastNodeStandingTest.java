package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** The node that runs the service loses power, again and again. Logs: {@code target/qdisk}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class LastNodeStandingTest {
    @Test
    void fiveNodesSurviveFourFailuresInARow(@TempDir Path folder) throws Exception {
        Needs.root();
        var alive = new ArrayList<Host>();
        var network = NamespaceHosts.open(folder, 5);
        for (var name : List.of("a", "b", "c", "d", "e")) {
            alive.add(network.host(name));
        }
        var cluster = new DiskCluster(folder, List.copyOf(alive));
        try (network) {
            cluster.install("<cman last_node_standing='1'/><totem token='3000'/>");
            cluster.boot(alive);
            var lost = new ArrayList<String>();
            while (alive.size() > 1) {
                var owner = alive.stream().filter(cluster::runsService).findFirst().orElseThrow();
                alive.remove(owner);
                lost.add(owner.name());

                cluster.crash(owner, alive.getFirst());

                cluster.until("the recovery from " + lost, () -> alive.stream().anyMatch(cluster::runsService));
                assertThat(cluster.fenced()).hasSameElementsAs(lost);
            }
            assertThat(alive.getFirst().run("cman_tool", "status").out()).contains("Expected votes: 1", "Quorum: 1 ");
        } finally {
            cluster.end("last-node-standing");
        }
    }
}
