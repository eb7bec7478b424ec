package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Two dlmds. A round of their roll call lasts 2 s. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class SlowLockDaemonTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    /** More than the three rounds after which a known dlmd is removed, and less than a new one gets. */
    private static final Duration SLOW_START = Duration.ofSeconds(8);

    @Test
    void aSlowFirstHandshakeIsWaitedForAndAHangThatHoldsUpALockIsNot(@TempDir Path folder) throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var healthy = network.a().withKey();
            var slow = network.b();
            Files.copy(healthy.key(), slow.key());
            for (var host : List.of(healthy, slow)) {
                host.with(Host.good("slow", 1).replace("token=\"1000\"", "token=\"4000\""));
                host.run("ccsd").well();
                host.run("cman_tool", "join", "-q", "-w", "-t", "50").well();
            }
            slow.run("dlmd").well();
            slow.signal("dlmd", "STOP");
            healthy.run("dlmd").well();
            await().during(SLOW_START).atMost(LIMIT)
                    .untilAsserted(() -> assertThat(healthy.logs()).doesNotContain("killing"));
            slow.signal("dlmd", "CONT");
            awaitLog(healthy, "recovered the locks of nodes [1, 2]");
            assertThat(healthy.logs()).contains("cannot reach dlmd of 10.77.0.2: the port is open, but the handshake",
                    "connected to dlmd of 10.77.0.2").doesNotContain("firewall", "killing");

            slow.begin("dlm_lock", "space", "name", "sh", "-c", "touch " + folder + "/held; sleep 100");
            await().atMost(LIMIT).until(() -> Files.exists(folder.resolve("held")));
            slow.signal("dlmd", "STOP");
            healthy.begin("dlm_lock", "space", "name", "true");
            awaitLog(healthy, "the node is fenced now, because a recovery or a lock waits");
            await().atMost(LIMIT).until(() -> !slow.lives("cmand"));
        }
    }

    private static void awaitLog(Host host, String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(host.logs()).contains(text));
    }
}
