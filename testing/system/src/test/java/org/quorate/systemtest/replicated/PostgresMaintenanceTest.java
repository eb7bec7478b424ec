package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/** Work by hand on the database of docs/postgresql.md, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
class PostgresMaintenanceTest {
    @Test
    void serversThatAreRestartedAndPromotedDuringAPauseLoseNoCommit(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = new Nodes(folder, "postgres-maintenance")) {
            PostgresRecipe.setUp(nodes);
            Nodes.ALL.forEach(node -> nodes.sh(node, "pg_conftool 15 main set listen_addresses '*'"));
            assertOnlyNodesAreAdmitted(nodes);
            try (var commits = new Commits(nodes)) {
                nodes.sh(1, "quorate service pause db");
                commits.pauseDuring(() -> {
                    nodes.sh(2, "pg_ctlcluster 15 main restart");
                    nodes.sh(1, "pg_ctlcluster 15 main restart; pg_ctlcluster 15 main promote");
                });

                System.out.println("the resume paused commits for " + commits.pauseDuring(() -> resume(nodes)));
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
                assertThat(sql(nodes, 1, "show synchronous_standby_names")).contains("node2", "node3");

                commits.pauseDuring(nodes.blade(1)::powerOff);
                commits.assertNoneLost();
            }
        }
    }

    /** node3 connects from an address that cluster.conf does not name, as over a second link. */
    private static void assertOnlyNodesAreAdmitted(Nodes nodes) {
        nodes.sh(3, """
                set -- $(ip route get "$(getent ahostsv4 node1 | sed 's/ .*//; q')")
                ip address add "${1%.*}.77/32" dev "$3"
                ip route add "$1" dev "$3" src "${1%.*}.77" table 77
                ip rule add ipproto tcp dport 5432 table 77""");
        sql(nodes, 1, "select pg_terminate_backend(pid) from pg_stat_replication where application_name = 'node3'");
        nodes.await("the new address", () -> sql(nodes, 1, "select client_addr from pg_stat_replication")
                .contains(".77"));
        assertThat(nodes.site().client().run(Duration.ofSeconds(30), "sh", "-c", "psql -Xw -h " + Nodes.ADDRESS
                + " postgres quorate_replication 2>&1").out()).contains("pg_hba.conf rejects connection");
    }

    private static void resume(Nodes nodes) {
        System.out.println(nodes.run(1, "quorate service resume db"));
        nodes.await("the cluster's own servers", () -> Nodes.ALL.stream().allMatch(node -> nodes.run(node,
                "cd /; setpriv --reuid postgres psql -XAtc 'show wal_log_hints'").out().strip().equals("on")));
    }
}
