package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Together;

/**
 * Damaged WAL, forced starts and boots in any order, on two nodes and on three, while a client commits. No acknowledged
 * commit is lost but those that the force has given up. {@code -Dquorate.seed} repeats a run.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-dbstorm")
class PostgresDamageStormTest {
    private static final int BLOCK = 4096;

    private final long seed = Long.getLong("quorate.seed", System.currentTimeMillis());
    private final Random random = new Random(seed);
    private Nodes nodes;

    private enum Strike { DAMAGE_AND_CRASH, DAMAGE_AND_POWER_CUT_OF_ALL, FORCED_START }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void noCommitIsLost(int count, @TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        System.out.println("-Dquorate.seed=" + seed);
        String name = "postgres-damage-" + count;
        try (var started = count == 2 ? Nodes.pair(folder, name) : new Nodes(folder, name)) {
            nodes = started;
            PostgresRecipe.setUp(nodes);
            var strikes = new ArrayList<>(List.of(Strike.values()));
            Collections.shuffle(strikes, random);
            try (var commits = new Commits(nodes)) {
                for (var strike : strikes) {
                    int primary = nodes.awaitReplicas(SYNCHRONOUS);
                    System.out.println(strike + ", primary node" + primary);
                    commits.pauseDuring(() -> inflict(strike, primary, commits));
                    nodes.awaitReplicas(SYNCHRONOUS);
                    commits.assertNoneLost();
                }
            }
        }
    }

    private void inflict(Strike strike, int primary, Commits commits) {
        switch (strike) {
            case DAMAGE_AND_CRASH -> {
                damage(primary, primary);
                nodes.sh(primary, "kill -s KILL $(pgrep -f -P $(head -n 1 " + DATA + "/postmaster.pid) walwriter)");
                nodes.await("a failover", () -> Nodes.shows(nodes.clustat(), primary, "replica"));
            }
            case DAMAGE_AND_POWER_CUT_OF_ALL -> {
                damage(nodes.all().get(random.nextInt(nodes.all().size())), primary);
                bootAllAnew();
            }
            case FORCED_START -> forceStart(primary, commits);
        }
    }

    /** Zeroes a block that every node has had, and that the next replay needs. */
    private void damage(int node, int primary) {
        var place = sql(nodes, primary, "select * from pg_walfile_name_offset(pg_current_wal_flush_lsn() + " + BLOCK
                + "), concat(pg_current_wal_flush_lsn() + " + 4 * BLOCK + ")").split("\\|");
        nodes.await("more WAL", () -> sql(nodes, primary, "select bool_and(replay_lsn > '" + place[2]
                + "') from pg_stat_replication").equals("t"));
        System.out.println("    damaging " + place[0] + " on node" + node);
        nodes.sh(node, "dd if=/dev/zero of=" + DATA + "/pg_wal/" + place[0] + " bs=" + BLOCK + " seek="
                + Long.parseLong(place[1]) / BLOCK + " count=1 conv=notrunc");
    }

    /** A node follows the one before it at once, or when that one's daemons run. */
    private void bootAllAnew() {
        var order = new ArrayList<>(nodes.all());
        Together.forEach(order, one -> nodes.blade(one).powerOff());
        Collections.shuffle(order, random);
        System.out.println("    booting " + order);
        for (int node : order) {
            nodes.blade(node).powerOn();
            if (random.nextBoolean()) {
                nodes.await("its boot", () -> nodes.run(node, "cman_tool status").status() == 0);
            }
        }
        nodes.awaitMembers();
    }

    private void forceStart(int primary, Commits commits) {
        var replicas = nodes.all().stream().filter(node -> node != primary).toList();
        int forced = replicas.get(random.nextInt(replicas.size()));
        commits.giveUp(() -> {
            replicas.forEach(node -> nodes.sh(node, "/etc/init.d/rgmanager stop"));
            sql(nodes, primary, "insert into t values (0)");
            nodes.blade(primary).powerOff();
            replicas.forEach(node -> nodes.sh(node, "/etc/init.d/rgmanager start"));
            nodes.await("the doubt", () -> replicas.stream().allMatch(node -> Nodes.shows(nodes.clustat(), node,
                    "replica .*(ready to be promoted|may lack commits).*may be outdated")));
        });
        var start = nodes.run(forced, "quorate service start db node" + forced + " --old-data --override data-loss");
        System.out.println(start.out() + start.err());
        if (start.success()) {
            commits.pauseFrom(() -> { });
            bootAllAnew();
            discardKept(primary, forced);
        } else {
            // The replicas have stored that the primary no longer counts on them.
            String promote = "quorate postgres promote db node" + forced;
            assertThat(start.err()).contains(promote);
            commits.pauseFrom(() -> nodes.sh(forced, promote + " --override data-loss"));
            bootAllAnew();
        }
    }

    private void discardKept(int primary, int forced) {
        nodes.awaitCheck(forced, "may have acknowledged commits");
        var check = nodes.run(forced, "quorate check -t 20");
        System.out.println(check.out());
        assertThat(check.status()).as("critical").isEqualTo(2);
        assertThat(nodes.run(forced, "quorate postgres clone db node" + primary).status()).as("refused").isEqualTo(4);
        nodes.sh(forced, "quorate postgres clone db node" + primary + " --force");
    }
}
