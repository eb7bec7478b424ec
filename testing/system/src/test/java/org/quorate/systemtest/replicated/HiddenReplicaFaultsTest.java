package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;

/** The PostgreSQL rows of docs/dev/hidden-fault-tests.md, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HiddenReplicaFaultsTest {
    private static final String NO_REPLICA = "No replica of db could take over";
    private static final Pattern REPLICA = Pattern.compile("\\breplica\\b");

    private Nodes nodes;
    private Commits commits;
    private int primary;
    private List<Integer> replicas;

    @BeforeAll
    void boot(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "nft");
        nodes = new Nodes(folder, "postgres-hidden-faults");
        PostgresRecipe.setUp(nodes);
        commits = new Commits(nodes);
    }

    @BeforeEach
    void awaitReplicas() {
        primary = nodes.awaitReplicas(SYNCHRONOUS);
        replicas = Nodes.ALL.stream().filter(node -> node != primary).toList();
        nodes.await("replicas that can take over", () -> !REPLICA.matcher(check()).find());
    }

    @AfterEach
    void nothingIsLost() {
        commits.pauseDuring(this::awaitReplicas);
        commits.assertNoneLost();
    }

    @AfterAll
    void close() throws IOException {
        try (var _ = nodes; var _ = commits) {
            nodes = null;
        }
    }

    private String check() {
        return nodes.run(primary, "quorate check -t 10").out();
    }

    private void sql(int node, String statement) {
        PostgresRecipe.sql(nodes, node, statement);
    }

    @Test
    void replicasBehindAFirewallAreAWarningAndMaintenanceSaysWhatItStrands() {
        assertThat(nodes.run(primary, "quorate check -t 10 --json").out()).containsPattern("\"lagBytes\" ?: ?\\d");
        nodes.sh(primary, "nft 'table ip wall { chain in { type filter hook input priority 0;"
                + " ip saddr { node%d, node%d } tcp dport 5432 reject with tcp reset; }; }'"
                        .formatted(replicas.toArray()));
        try {
            nodes.await("the warning", () -> check().contains(NO_REPLICA));
            assertThat(nodes.sh(primary, "ccs_tool maintenance --dry-run node" + primary + " on"))
                    .contains("Not running afterwards: service:db");
        } finally {
            nodes.sh(primary, "nft flush ruleset");
        }
    }

    @Test
    void replicasThatCannotWriteTheirWalAreAWarning() {
        replicas.forEach(node -> nodes.sh(node, "chmod a-w " + DATA + "/pg_wal " + DATA + "/pg_wal/0*"));
        try {
            sql(primary, "select pg_switch_wal()");
            nodes.await("the warning", () -> check().contains(NO_REPLICA));
        } finally {
            replicas.forEach(node -> nodes.sh(node, "chmod -R u+w " + DATA + "/pg_wal"));
        }
    }

    @Test
    void aFrozenPrimaryIsReplaced() {
        nodes.sh(primary, "kill -s STOP $(head -n 1 " + DATA + "/postmaster.pid)");
        nodes.await("another primary", () -> replicas.stream()
                .anyMatch(node -> Nodes.shows(nodes.clustat(), node, "primary")));
    }

    @Test
    void replicasThatPauseOrDelayOrEndTheirReplayTakeOver() {
        int paused = replicas.getFirst();
        sql(paused, "alter system set recovery_target = 'immediate'");
        nodes.sh(primary, "clusvcadm -R db -m node" + paused);
        awaitReplicas();
        sql(paused, "select pg_wal_replay_pause()");
        sql(replicas.getLast(), "alter system set recovery_min_apply_delay = '1h'");
        sql(replicas.getLast(), "select pg_reload_conf()");
        commits.pauseDuring(() -> assertThat(check()).doesNotContainPattern(REPLICA));

        commits.pauseDuring(nodes.blade(primary)::powerOff);
        nodes.blade(primary).powerOn();
    }
}
