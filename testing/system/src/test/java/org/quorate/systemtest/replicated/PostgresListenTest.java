package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/** The addresses on which the servers listen. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
class PostgresListenTest {
    @Test
    void anExplicitLocalhostGetsOnlyTheNodeAndTheService(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "ss");
        try (var nodes = Nodes.pair(folder, "postgres-listen")) {
            nodes.awaitBoot();
            nodes.sh(2, "pg_conftool 15 main set listen_addresses localhost");
            PostgresRecipe.setUp(nodes);

            nodes.sh(1, "quorate service move db node2");

            assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(2);
            nodes.sh(1, "psql -h " + Nodes.ADDRESS + " -U postgres -c 'insert into t values (1)'");
            assertThat(listeners(nodes, 1)).contains("0.0.0.0:5432");
            assertThat(listeners(nodes, 2)).filteredOn(one -> !one.startsWith("[::1]"))
                    .containsExactlyInAnyOrder("127.0.0.1:5432", "192.168.110.22:5432", Nodes.ADDRESS + ":5432");
            assertThat(nodes.sh(1, "cat /proc/sys/net/ipv4/ip_nonlocal_bind")).isEqualTo("0");
            assertThat(nodes.run(1, "quorate check -t 20").out()).doesNotContain("listen_addresses");
        }
    }

    private static List<String> listeners(Nodes nodes, int node) {
        return nodes.sh(node, "ss -Hltn sport = 5432 | awk '{ print $4 }'").lines().toList();
    }
}
