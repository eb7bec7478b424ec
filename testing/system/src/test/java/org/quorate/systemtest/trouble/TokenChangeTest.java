package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.systemtest.trouble.TwoLinkCluster.WITHOUT_ALTNAMES;
import static org.quorate.systemtest.trouble.TwoLinkCluster.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The token timeout of a running cluster is raised and lowered by updates. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class TokenChangeTest {
    /** Longer than cmand or dlmd tolerate with the short timeout, and far shorter than the long one. */
    private static final Duration PAUSE = Duration.ofSeconds(9);

    @Test
    void aPauseIsToleratedOnlyWhileTheTimeoutIsLong(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 2,
                "<totem token=\"3000\"/><cman two_node=\"1\" expected_votes=\"1\"/>")) {
            var a = cluster.hosts.getFirst();
            var b = cluster.hosts.get(1);
            cluster.write(WITHOUT_ALTNAMES);
            cluster.start();
            var members = cluster.members();

            cluster.update(a, text -> WITHOUT_ALTNAMES.apply(text).replace("\"3000\"", "\"60000\""));
            eventually(() -> assertThat(a.logs().lines().filter(line -> line.contains("recovered the locks")).toList()
                    .getLast()).contains("nodes [1, 2]"));
            for (var host : cluster.hosts) {
                eventually(() -> assertThat(host.logs()).contains("the token timeout is now 60000 ms"));
            }
            for (String daemon : List.of("dlmd", "cmand")) {
                b.signal(daemon, "STOP");
            }
            await().during(PAUSE).atMost(PAUSE.multipliedBy(2)).pollInterval(Duration.ofSeconds(1))
                    .until(() -> cluster.members().equals(members) && !a.logs().contains("killing"));
            for (String daemon : List.of("cmand", "dlmd")) {
                b.signal(daemon, "CONT");
            }

            cluster.update(a, WITHOUT_ALTNAMES);
            eventually(() -> assertThat(a.logs()).contains("the token timeout is now 3000 ms"));
            assertThat(cluster.members()).isEqualTo(members);
            b.signal("cmand", "STOP");
            await().atMost(PAUSE).until(() -> a.run("cman_tool", "status").out().contains("Nodes: 1"));
        }
    }
}
