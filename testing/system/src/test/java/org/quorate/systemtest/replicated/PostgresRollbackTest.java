package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.PAGE;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** A cold copy of the primary is put back: first as docs/postgresql.md says, and then without telling the cluster. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
class PostgresRollbackTest {
    @Test
    void anOldCopyBecomesTheDatabaseOnlyByOrder(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = new Nodes(folder, "postgres-rollback")) {
            PostgresRecipe.setUp(nodes);
            boolean migrated = false;
            for (var command : Page.of(PAGE).section("Going back to a cold copy")) {
                nodes.sh(command.node(), command.line());
                if (command.line().endsWith("start db") && !migrated) {
                    sql(nodes, nodes.awaitReplicas(SYNCHRONOUS), "create table migration as select 1");
                    migrated = true;
                }
            }
            assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
            assertThat(Nodes.ALL).allMatch(node -> sql(nodes, node, "select to_regclass('migration')").isEmpty());
            assertThat(sql(nodes, 1, "select pg_walfile_name(pg_current_wal_lsn())")).startsWith("00000002");

            try (var commits = new Commits(nodes)) {
                var dba = new SnapshotDba(nodes);
                commits.pauseDuring(() -> dba.rollBack(1));
                nodes.awaitCheck(2, "is an old copy");
                System.out.println(nodes.run(2, "quorate check -t 20").out());
                dba.cloneKeptCopy(1);
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isNotEqualTo(1);
                nodes.awaitCheck(1, "OK:");

                var pause = commits.pauseDuring(() -> nodes.sh(1, "quorate service move db node1"));

                System.out.println("switchover: " + pause.toMillis() + " ms without commits");
                commits.assertNoneLost();
            }
        }
    }
}
