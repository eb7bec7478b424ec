package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.PAGE;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Polling;

/** Removes and adds a replica as docs/postgresql.md says, and kills backends, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
class PostgresReplicasTest {
    private static final String KILL_BACKEND = "kill -s KILL $(pgrep -f -P $(head -n 1 " + PostgresRecipe.DATA
            + "/postmaster.pid) 'background writer')";

    @Test
    void aReplicaIsRemovedAndAddedAndACrashIsRecoveredInPlace(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = new Nodes(folder, "postgres-replicas")) {
            PostgresRecipe.setUp(nodes);
            var dba = new CarelessDba(nodes);
            try (var commits = new Commits(nodes)) {
                var pause = commits.pauseDuring(() -> nodes.sh(1, KILL_BACKEND));
                System.out.println("killed backend: " + pause.toMillis() + " ms without commits");
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
                System.out.println(nodes.sh(1, "grep -B 40 -A 8 'has recovered' /var/log/cluster/postgres-main.log"));

                type(nodes, "Removing a replica", dba.withoutReplica(3));
                nodes.await("the copy's end", () -> sql(nodes, 2, "select slot_name from pg_replication_slots")
                        .equals("quorate_node1"));
                nodes.awaitCheck(1, "OK:");
                type(nodes, "Adding a replica", dba.withReplica(3));
                nodes.awaitCheck(1, "OK:");

                commits.pauseDuring(() -> nodes.sh(1, KILL_BACKEND));
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).as("a repeated crash fails over").isNotEqualTo(1);
                commits.assertNoneLost();
            }
        }
    }

    /** The page's queries show the state after the next check, so they are repeated. */
    private static void type(Nodes nodes, String section, String editor) throws IOException {
        var commands = Page.of(PAGE).section(section);
        assertThat(commands).isNotEmpty();
        for (var command : commands) {
            if (command.line().endsWith("config edit")) {
                command.assertShownIn(nodes.sh(command.node(), editor + command.line()));
            } else {
                Polling.await(command.line(), Duration.ofMinutes(2), Duration.ofMillis(500))
                        .until(() -> nodes.sh(command.node(), command.line()), command::isShownIn);
            }
        }
    }
}
