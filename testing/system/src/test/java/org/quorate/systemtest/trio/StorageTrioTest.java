package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Violations;

/** Three nodes as {@code quorate setup} writes them for storage fencing. Logs: {@code target/storage-trio}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class StorageTrioTest {
    private static final List<Integer> OTHERS = List.of(2, 3);

    @ParameterizedTest
    @CsvSource({"fence_scsi, 240", "fence_brocade, 180"})
    void aBootedMajorityEndsTheNodeThatWentOnAloneAndStarts(String agent, int spared, @TempDir Path folder)
            throws IOException {
        BladeWatchdog.require();
        try (var trio = Trio.boot(folder, disk -> StorageSite.prepare(disk, 3, agent))) {
            try {
                goOnAlone(trio);
                trio.blade(1).links(Links.NONE);
                OTHERS.forEach(node -> trio.blade(node).powerOn());
                trio.await("db waits", () -> trio.at(2, "cat", "/var/log/cluster/rgmanager.log").out()
                        .contains("amcluster1 failed and may still run it"));
                String waiting = status(trio);
                assertThat(trio.where("work:db")).containsExactly(1);

                Polling.await("the majority runs db", Duration.ofMinutes(5), Duration.ofMillis(500))
                        .until(() -> trio.where("work:db").contains(2));

                Violations.assertNone(trio.counter().twice());
                assertThat(trio.at(1, "cat", "/var/log/cluster/cmand.log").text()).contains("no longer has its access");
                assertThat(waiting).contains("fencing waits about " + spared + " s", "quorate node fence amcluster1")
                        .doesNotContain("fence_node", "it waits for a fencing", "Remove the cause");
            } finally {
                trio.report(Path.of("target", "storage-trio"));
            }
        }
    }

    private static String status(Trio trio) {
        return trio.at(2, "quorate", "status").out().replaceAll("\\s+", " ");
    }

    private static void goOnAlone(Trio trio) {
        trio.settle();
        trio.await("the keys are tested", () -> trio.at(2, "quorate", "check", "--now", "-t", "40").success());
        OTHERS.forEach(node -> trio.blade(node).powerOff());
        trio.await("the loss of quorum", () -> trio.at(1, "cman_tool", "status").out().contains("Activity blocked"));
        trio.await("the override", () -> trio.at(1, "cman_tool", "expected", "-e", "1").success());
        trio.await("the takeover", () -> !trio.at(1, "cman_tool", "status").out().contains("Activity blocked"));
        assertThat(trio.at(1, "quorate", "fence", "confirm", "amcluster2", "--yes").text())
                .contains("still wait for the fencing of amcluster3");
        trio.at(1, "quorate", "fence", "confirm", "amcluster3", "--yes").text();
        trio.await("the first node runs db", () -> trio.where("work:db").equals(List.of(1)));
    }
}
