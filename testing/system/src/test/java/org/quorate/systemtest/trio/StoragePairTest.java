package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Violations;

/** A pair as {@code quorate setup -a fence_scsi} writes it. The logs are in {@code target/storage-pair}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class StoragePairTest {
    @Test
    void aBrokenLinkLeavesEachServiceWithOneOwner(@TempDir Path folder) throws IOException {
        BladeWatchdog.require();
        try (var trio = Trio.boot(folder, StoragePairTest::prepare)) {
            try {
                split(trio);
                drill(trio, 1, "amcluster2");
                drill(trio, 2, "amcluster1");
                trio.await("no notice asks for more", () -> !trio.at(1, "quorate", "check", "-v", "-t", "20").out()
                        .contains("Not every way to fence"));
            } finally {
                trio.report(Path.of("target", "storage-pair"));
            }
        }
    }

    /** {@code quorate setup} starts its nodes by the same steps. */
    @Test
    void quorateStartRegistersTheKey(@TempDir Path folder) throws IOException {
        BladeWatchdog.require();
        try (var trio = Trio.boot(folder, StoragePairTest::prepare)) {
            trio.blade(3).powerOff();
            trio.await("db runs", () -> trio.where("work:db").equals(List.of(2)));
            var second = trio.blade(2);
            second.run(Duration.ofMinutes(2), "sh", "-c", "quorate stop amcluster2 --force && rm $(cat /run/own-key)")
                    .text();

            second.run(Duration.ofMinutes(2), "quorate", "start", "amcluster2").text();

            assertThat(trio.at(1, "fence_node", "-S", "amcluster2").success()).as("it has its key").isTrue();
            assertThat(trio.at(2, "cat", "/var/log/cluster/cmand.log").text())
                    .doesNotContain("no longer has its access");
        }
    }

    private static void split(Trio trio) {
        trio.blade(3).powerOff();
        trio.await("each node runs its service",
                () -> trio.where("work:web").equals(List.of(1)) && trio.where("work:db").equals(List.of(2)));
        assertThat(trio.at(1, "quorate", "check", "-t", "20").out()).contains("nodes: 2")
                .doesNotContain("Fencing would leave", "cannot be fenced");
        int web = trio.pid("work:web");

        trio.blade(2).links(Links.NONE);

        trio.await("the first node takes over", () -> trio.where("work:db").contains(1));
        Violations.assertNone(trio.counter().twice());
        assertThat(trio.where("work:db")).containsExactly(1);
        assertThat(trio.pid("work:web")).isEqualTo(web);
        assertThat(trio.at(1, "cat", "/var/log/cluster/cmand.log").text()).contains("amcluster2 is fenced (watchdog");
        assertThat(trio.at(2, "cat", "/var/log/cluster/cmand.log").text()).contains("no longer has its access");

        trio.blade(2).links(Links.BOTH);

        trio.await("the loser is back with its key", () -> trio.at(1, "fence_node", "-S", "amcluster2").success()
                && trio.at(1, "cman_tool", "status").out().contains("Nodes: 2"));
        Violations.assertNone(trio.counter().twice());
    }

    /** The drill leaves the storage method out, and proves the watchdog. */
    private static void drill(Trio trio, int from, String node) {
        trio.await("both nodes are ready", () -> trio.at(from, "quorate", "check", "-t", "20").success());

        var drill = trio.blade(from).run(Duration.ofMinutes(5),
                "quorate", "drill", "--fence", "--node", node, "--force");

        assertThat(drill.out() + drill.err()).contains("Method 1 of " + node + " is left out", "All steps have passed");
        assertThat(trio.at(from, "fence_node", "-S", node).success()).as("it has its key").isTrue();
        Violations.assertNone(trio.counter().twice());
    }

    private static void prepare(Path disk) throws IOException {
        StorageSite.prepare(disk, 2, "fence_scsi");
    }
}
