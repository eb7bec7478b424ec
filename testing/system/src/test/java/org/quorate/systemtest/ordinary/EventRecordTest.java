package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Violations;

/** The record of events on nodes without ssh: after a power cut, after reboots, and on bad disks. */
@Tag("installed")
@Tag("nightly")
@Tag("part-drill")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EventRecordTest extends OneCluster {
    private static final String EVENTS = "/var/lib/cluster/events";

    EventRecordTest() {
        super(Layout.THREE, "event-record");
    }

    @Test
    @Order(1)
    void tellsAFailureWithTheAgentsErrorOnlyToRoot() {
        sh(owner(), "kill -KILL $(cat /run/job.pid); quorate check --now -t 20 || true");

        awaitHistory(node(2), text -> assertThat(text).contains("  shop failed\n", "shop was down for"));
        assertThat(sh(node(2), "quorate service why shop")).containsPattern("Last failure, at .*\n  shop failed on "
                + "node.: .*status.*job");
        assertThat(Cluster.asNobody(node(2), "quorate service why shop; quorate history").text())
                .containsPattern("shop failed on node.: \\(only root sees the details\\)").doesNotContain("job");
    }

    @Test
    @Order(2)
    void survivorsTellAnOrderAndAPowerCutAndAllDoAfterReboots() {
        sh(node(1), "quorate service move shop node2; QUORATE_USER=alice quorate service move shop node1");
        cluster.await("the checks of the fence devices", cluster::fenceDevicesAreChecked);
        Consumer<String> wholeStory = text -> assertThat(text).containsSubsequence("Order to move shop to node1",
                "command 'quorate service move', by root (alice)", "shop runs on node1", "  node1 was lost\n",
                "the fence device of node1 said that it is off", "method 1 (switch) fenced node1", "it was off before",
                "node1 is fenced", "shop was down for");

        node(1).powerOff();

        awaitHistory(node(3), wholeStory.andThen(text -> assertThat(text).contains("node1 is left out")));
        assertThat(node(3).run("quorate", "history").status()).isEqualTo(3);
        assertThat(Cluster.asNobody(node(3), "quorate history --json").out()).contains("node-lost")
                .doesNotContain("alice");

        cluster.nodes().forEach(Blade::powerOff);
        cluster.boot();

        awaitHistory(node(1), wholeStory.andThen(text -> assertThat(text).doesNotContain("left out")));
        assertThat(sh(node(1), "quorate service why shop")).contains("Last failure");
        assertThat(sh(node(1), """
                cd $(mktemp -d); quorate report -o r.tgz localhost; tar -xzf r.tgz
                grep -c 'node1 was lost' */history.txt; grep -c command-given */localhost/log/events.txt"""))
                .endsWith("\n2\n2");
    }

    @Test
    @Order(3)
    void aFullAndAHungDiskHoldUpNoFailover() {
        sh(node(1), "quorate service move shop node1");
        sh(node(2), "mount -t tmpfs -o size=4k full %1$s; head -c 4k /dev/zero > %1$s/filler".formatted(EVENTS));
        sh(node(3), """
                mv %1$s %1$s.old; mkdir %1$s /run/behind
                bindfs -f /run/behind %1$s < /dev/null > /dev/null 2>&1 &
                echo $! > /run/hung.pid; until mountpoint -q %1$s; do kill -0 $!; sleep 0.1; done; kill -STOP $!
                """.formatted(EVENTS));
        try {
            sh(node(3), "QUORATE_USER=bob quorate service restart shop");
            node(1).powerOff();

            cluster.await("the failover", () -> cluster.owner().filter(owner -> owner != node(1)).isPresent());
            for (var survivor : List.of(node(2), node(3))) {
                awaitHistory(survivor, text -> assertThat(text).containsSubsequence("(bob)", "node1 is fenced",
                        "shop was down for", "node3 is left out in part: the disk of its record does not answer"));
            }
            assertThat(sh(node(2), "cat /var/log/cluster/ccsd.log")).containsOnlyOnce("cannot store events");
            sh(node(3), "/etc/init.d/ccsd restart; /etc/init.d/rgmanager restart");
        } finally {
            sh(node(3), "kill -CONT $(cat /run/hung.pid)");
        }
        cluster.await("the events on the disk", () -> NodeFiles.exists(node(3), "run/behind/cluster"));
        Violations.assertNone(cluster.service().twoOwners());
    }

    private Blade node(int number) {
        return cluster.nodes().get(number - 1);
    }

    private static void awaitHistory(Blade node, Consumer<String> expected) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofSeconds(2)).pollInSameThread()
                .dontCatchUncaughtExceptions().untilAsserted(() -> {
                    String text = node.run("sh", "-c", "quorate history 2>&1").out();
                    System.out.println(node + "# quorate history\n" + text);
                    expected.accept(text);
                });
    }
}
