package org.quorate.systemtest.gfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/** A cluster with three writers for each case. The logs are in {@code target/gfs2}. */
abstract class Gfs2Fixture {
    /** The check that writes comes often and has little time, so that it runs into any long freeze. */
    static final String SERVICES = """
            <rm stop_failure="fence" status_poll_interval="2">
              <service name="files" instances="all">
                <clusterfs name="files" device="/dev/shared" mountpoint="/srv/files" fstype="gfs2" %s>
                  <action name="status" depth="20" interval="4" timeout="15"/>
                  <action name="stop" timeout="45"/>
                  <script name="writer" file="/etc/init.d/writer"/>
                </clusterfs>
              </service>
            </rm>
            """;

    static final String WITHDRAW = "setsid -f sh -c 'echo 1 > /sys/fs/gfs2/shop:files/withdraw' > /dev/null 2>&1";

    @TempDir
    Path folder;
    Gfs2Cluster cluster;
    Blade one;
    Blade two;
    Blade three;

    abstract Kernel kernel();

    void build(String content, String... programs) throws Exception {
        use(Gfs2Cluster.build(folder, kernel(), content, programs));
    }

    void use(Gfs2Cluster built) {
        cluster = built;
        one = cluster.node(1);
        two = cluster.node(2);
        three = cluster.node(3);
    }

    void boot() throws Exception {
        boot("force_unmount='1'");
    }

    /** Boots a cluster whose {@code <clusterfs>} has these further attributes. */
    void boot(String attributes) throws Exception {
        build(SERVICES.formatted(attributes));
        cluster.formatAndBoot(3);
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (cluster != null) {
            try (Gfs2Cluster ending = cluster) {
                ending.report(Path.of("target", "gfs2", kernel() + "-" + test.getTestMethod().orElseThrow().getName()));
            }
        }
    }

    void cutAllLinks() {
        Together.forEach(cluster.nodes(), node -> node.links(Links.UNPLUGGED));
        cluster.nodes().forEach(node -> cluster.await(node + " has no quorum",
                () -> node.run("cman_tool", "status").out().contains("Activity blocked")));
    }

    /** Checks the records as soon as the survivors write, since the victim's next mount would replay its journal. */
    void awaitRecoveryFrom(Blade victim) {
        List<Blade> survivors = cluster.nodes().stream().filter(node -> node != victim).toList();
        print("the survivors write again after the fencing",
                cluster.awaitWriting(survivors, cluster.awaitFenced(victim)));
        Violations.assertNone(cluster.violations(survivors.getFirst()));
        assertReplayedBy(survivors);
    }

    void assertReplayedBy(List<Blade> survivors) {
        assertThat(survivors).as("a survivor has replayed the journal")
                .anyMatch(node -> cluster.text(node, "var/log/kernel.log").contains("Replaying journal"));
    }

    void print(String event, Duration time) {
        System.out.printf("GFS2 on the %s kernel: %s in %d ms%n", kernel(), event, time.toMillis());
    }

    /** QEMU lets one byte a second through. */
    void hangDisk(Blade node) {
        cluster.sh(node, "echo block_set_io_throttle virtio0 1 0 0 0 0 0 > /run/machine/monitor.in");
    }

    void mendDisk(Blade node) {
        cluster.sh(node, "echo block_set_io_throttle virtio0 0 0 0 0 0 0 > /run/machine/monitor.in");
    }

    String check(Blade node) {
        return node.run(Duration.ofMinutes(1), "quorate", "check").out();
    }

    /** Asserts that these nodes still have their first boot and their first writer. */
    void assertUndisturbed(List<Blade> nodes) {
        assertThat(nodes).allSatisfy(node -> {
            assertThat(cluster.boots(node)).as("boots of " + node).isOne();
            assertThat(cluster.text(node, "var/log/writers")).as("writers of " + node).hasLineCount(1);
        });
    }
}
