package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The messages, bytes and epochs of an event. All must hear of all, so the bytes grow with the square of the nodes. The
 * limits are for each pair of nodes and the same at every size, so they fail if a message grows with the cluster.
 */
class TrafficGrowthTest {
    private static final int MOST_BYTES_A_PAIR = 6000;
    private static final int MOST_BYTES_A_PAIR_FOR_SERVICES = 300;
    private static final int MOST_MESSAGES_A_PAIR = 25;
    private static final int MOST_EPOCHS_FOR_A_START = 10;

    @Test
    void sixteenNodes() {
        count(16, 16);
    }

    /** The records of the services travel only to those who lack them. */
    @Test
    @Tag("system")
    @Tag("seeds")
    @Tag("nightly")
    @Tag("part-seeds")
    void sixteenNodesWithManyServices() {
        count(16, 160);
    }

    @Test
    @Tag("nightly")
    @Tag("part-agents")
    void theLargestCluster() {
        count(128, 128);
    }

    private static void count(int nodes, int services) {
        Script.play(conf(nodes, services, 1), script -> {
            var traffic = new Traffic(script.site());
            script.withoutLockUsers();
            script.site().group().mergeOnlyTheLiving();
            var start = shown(nodes, "cold start", traffic.of(() -> {
                script.site().nodes().forEach(node -> node.machine().powerOn());
                awaitRunning(script, services);
            }));
            script.runFor(5);
            var more = shown(nodes, "one more service", traffic.of(() -> {
                update(script, conf(nodes, services + 1, 1));
                awaitRunning(script, services + 1);
            }));
            var quiet = traffic.of(() -> script.runFor(6));
            var votes = shown(nodes, "other votes", traffic.of(() -> {
                update(script, conf(nodes, services + 1, 2));
                script.await("the votes count", () -> IntStream.rangeClosed(1, nodes)
                        .allMatch(node -> script.epoch(node).votes() == nodes + 1));
                script.runFor(2);
            }));
            var cut = shown(nodes, "power cut", traffic.of(() -> {
                script.site().strike(Duration.ZERO, script.node(nodes).machine()::powerOff);
                script.await("the node is lost", () -> script.epoch(1).members().size() < nodes);
                awaitRunning(script, services + 1);
            }));
            double pairs = nodes * nodes / 1e6;

            assertThat(more.epochs() + quiet.epochs()).as("epochs for an update of services").isZero();
            assertThat(more.megabytes()).as("%s", more)
                    .isLessThan(pairs * MOST_BYTES_A_PAIR_FOR_SERVICES + nodes * MOST_BYTES_A_PAIR * 2 / 1e6);
            assertThat(votes.epochs()).as("%s", votes).isEqualTo(1);
            assertThat(cut.epochs()).as("%s", cut).isEqualTo(2);
            assertThat(List.of(votes, cut)).allSatisfy(cost -> {
                assertThat(cost.megabytes()).as("%s", cost)
                        .isLessThan(pairs * MOST_BYTES_A_PAIR + services * MOST_BYTES_A_PAIR / 1e6);
                // Whole reports are still below that limit at 16 nodes.
                assertThat(cost.kilobytesByKind()).containsKeys("cman Summary", "rgmanager Summary")
                        .doesNotContainKey("rgmanager Report");
                assertThat(cost.messages()).isLessThan((long) nodes * nodes * MOST_MESSAGES_A_PAIR + 20L * services);
            });
            assertThat(start.epochs()).as("%s", start).isLessThanOrEqualTo(MOST_EPOCHS_FOR_A_START);
        });
    }

    private static Traffic.Cost shown(int nodes, String event, Traffic.Cost cost) {
        System.out.printf(Locale.ROOT, "%d nodes, %s: %d epochs, %d messages, %.1f MB; kB by kind: %s%n", nodes, event,
                cost.epochs(), cost.messages(), cost.megabytes(), cost.kilobytesByKind());
        return cost;
    }

    private static void update(Script script, String conf) {
        var next = script.nextVersion(conf);
        script.site().nodes().forEach(node -> node.configure(next));
    }

    private static void awaitRunning(Script script, int services) {
        script.await(services + " services run", () -> script.site().nodes().stream()
                .mapToInt(node -> script.site().resources().services(node.machine().id()).size()).sum() == services);
    }

    private static String conf(int nodes, int services, int votesOfFirst) {
        var text = new StringBuilder("""
                <cluster name="large" config_version="1"><fence_daemon post_join_delay="60"/><clusternodes>""");
        for (int node = 1; node <= nodes; node++) {
            text.append("""
                    <clusternode name="node%1$d" nodeid="%1$d" votes="%2$d"><fence><method name="power">
                    <device name="pdu" port="%1$d"/></method></fence></clusternode>
                    """.formatted(node, node == 1 ? votesOfFirst : 1));
        }
        text.append("""
                </clusternodes><fencedevices><fencedevice name="pdu" agent="fence_apc" ipaddr="10.0.0.1"/>
                </fencedevices><rm>""");
        for (int service = 1; service <= services; service++) {
            text.append("""
                    <service name="s%1$d"><script name="s%1$d" file="/etc/init.d/s%1$d"/></service>
                    """.formatted(service));
        }
        return text.append("</rm></cluster>").toString();
    }
}
