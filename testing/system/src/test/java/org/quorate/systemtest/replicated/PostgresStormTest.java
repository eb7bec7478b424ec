package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/**
 * Random faults, routine commands and a careless DBA on three nodes, under pgbench and with an archive. No acknowledged
 * commit is lost, there are never two primaries, and a primary and two replicas come back each time without a person.
 * At the end, the first backup and the archive have every commit. {@code -Dquorate.strikes} and {@code -Dquorate.seed}
 * set their number and seed, and {@code -Dquorate.begin} names the first ones, with commas between them.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-dbstorm")
class PostgresStormTest {
    private static final String POSTMASTER = "$(head -n 1 " + DATA + "/postmaster.pid)";
    private static final String SUPERVISOR = "$(cat /run/quorate-postgres/main/supervisor)";

    private final int strikes = Integer.getInteger("quorate.strikes", 16);
    private final long seed = Long.getLong("quorate.seed", System.currentTimeMillis());
    private final List<Strike> first = Stream.of(System.getProperty("quorate.begin", "").split(","))
            .filter(name -> !name.isEmpty()).map(Strike::valueOf).toList();
    private final Random random = new Random(seed);
    private Nodes nodes;
    private CarelessDba dba;

    private enum Strike {
        POWER_CUT, POWER_CUT_OF_ALL, BACKEND_KILLED, POSTMASTER_KILLED, POSTMASTER_FROZEN, SUPERVISOR_KILLED,
        SUPERVISOR_FROZEN, RGMANAGER_KILLED, SWITCHOVER, SWITCHOVER_WITHOUT_SUPERVISOR, RESTART, RESTART_OF_ALL,
        ROLLING_RESTART, CLONE, FIREWALL, MAINTENANCE, MISTYPED_FILES, TEMPLATED_RULES, CHANGED_ROLE, BROKEN_ARCHIVE,
        RESTART_BY_HAND, SNAPSHOT, PROMOTION_BY_HAND, REMOVED_REPLICA, FILLED_DISKS
    }

    @Test
    void noCommitIsLostAndTheReplicasComeBack(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "nft");
        System.out.println("-Dquorate.strikes=" + strikes + " -Dquorate.seed=" + seed);
        try (var started = new Nodes(folder, "postgres-storm")) {
            nodes = started;
            nodes.awaitBoot();
            dba = new CarelessDba(nodes);
            dba.setUpArchive();
            PostgresRecipe.setUp(nodes);
            dba.backUp();
            String pgbench = "env PGDATABASE=postgres pgbench -h " + Nodes.ADDRESS + " -U postgres";
            nodes.sh(1, pgbench + " -iq -s 2");
            var client = nodes.site().client();
            var load = client.start("sh", "-c", "while :; do timeout 20 " + pgbench
                    + " -n -c 4 -R 100 -T 15 > /dev/null 2>&1 || sleep 0.5; done");
            var watch = client.start(Site.java(PrimaryWatch.class, "192.168.100.21", "192.168.100.22",
                    "192.168.100.23").toArray(String[]::new));
            var looks = new ConcurrentLinkedQueue<String>();
            Thread.ofPlatform().daemon().name("primaries").start(() -> watch.inputReader().lines().forEach(looks::add));
            try (var commits = new Commits(nodes)) {
                for (int count = 1; count <= strikes; count++) {
                    strike(count, commits);
                    Violations.assertNone(looks.stream().filter(look -> !look.equals("one")).toList());
                }
                commits.assertAllIn(() -> dba.restoredRows(nodes.awaitReplicas(SYNCHRONOUS)));
            } finally {
                Stream.of(load, watch).flatMap(one -> Stream.concat(one.descendants(), Stream.of(one.toHandle())))
                        .toList().forEach(ProcessHandle::destroy);
            }
            assertThat(looks).isNotEmpty();
            System.out.println("one primary at each of " + looks.size() + " looks");
        }
    }

    private void strike(int count, Commits commits) {
        int primary = nodes.awaitReplicas(SYNCHRONOUS);
        int replica = (primary + random.nextInt(2)) % 3 + 1;
        int node = random.nextInt(3) == 0 ? replica : primary;
        var strike = count <= first.size() ? first.get(count - 1)
                : Strike.values()[random.nextInt(Strike.values().length)];
        System.out.println(count + ": " + strike + " on node" + node + ", primary node" + primary);
        var pause = commits.pauseDuring(() -> {
            inflict(strike, node, primary, replica);
            nodes.await("all servers", () -> Nodes.ALL.stream().allMatch(one -> nodes.run(one, "pg_isready -t 1")
                    .status() == 0));
            nodes.awaitReplicas(SYNCHRONOUS);
        });
        System.out.println("    " + pause.toMillis() + " ms without commits");
        commits.assertNoneLost();
    }

    /** Returns once the fault has taken effect, and is over. */
    private void inflict(Strike strike, int node, int primary, int replica) {
        switch (strike) {
            case POWER_CUT -> cutPower(node);
            case MISTYPED_FILES -> dba.mistypeDuring(List.of("log_min_duration = 500", "work_mem = 64mb",
                    "shared_preload_libraries = 'typo'").get(random.nextInt(3)), () -> cutPower(primary));
            case BROKEN_ARCHIVE -> dba.breakArchiveDuring(primary, random.nextBoolean() ? () -> cutPower(primary)
                    : () -> nodes.sh(node, "quorate service move db node" + replica));
            case TEMPLATED_RULES -> failOnceWell(dba::replaceAccessRules);
            case CHANGED_ROLE -> failOnceWell(() -> dba.changeRole(primary));
            case RESTART_BY_HAND -> failOnceWell(() -> dba.restart(node));
            case PROMOTION_BY_HAND -> failOnceWell(() -> dba.restartAndPromote(primary));
            case SNAPSHOT -> failOnceWell(() -> {
                var snapshots = new SnapshotDba(nodes);
                snapshots.rollBack(node);
                snapshots.cloneKeptCopy(node);
            });
            case REMOVED_REPLICA -> failOnceWell(() -> dba.removeAndAdd(replica, random.nextBoolean()));
            case FILLED_DISKS -> failOnceWell(() -> cutPower(replica, () -> dba.fillDisks(primary)));
            case POWER_CUT_OF_ALL -> {
                Together.forEach(Nodes.ALL, one -> nodes.blade(one).powerOff());
                Nodes.ALL.forEach(one -> nodes.blade(one).powerOn());
            }
            case BACKEND_KILLED -> replace(node, POSTMASTER, "KILL $(pgrep -f -P $old 'background writer')");
            case POSTMASTER_KILLED -> replace(node, POSTMASTER, "KILL $old");
            case POSTMASTER_FROZEN -> replace(node, POSTMASTER, "STOP $old");
            case SUPERVISOR_KILLED -> replace(node, SUPERVISOR, "KILL $old");
            case SUPERVISOR_FROZEN -> replace(node, SUPERVISOR, "STOP $old");
            case RGMANAGER_KILLED -> replace(node, "$(cat /run/cluster/rgmanager.pid)", "KILL $old");
            case SWITCHOVER -> nodes.sh(node, "clusvcadm -r db -m node" + replica);
            case SWITCHOVER_WITHOUT_SUPERVISOR -> nodes.sh(node, "kill -s KILL " + SUPERVISOR + "; clusvcadm -r db");
            case RESTART -> nodes.sh(node, "clusvcadm -R db -m node" + node);
            case RESTART_OF_ALL -> nodes.sh(node, "clusvcadm -R db");
            case ROLLING_RESTART -> nodes.sh(node, "clusvcadm -R db --rolling");
            case CLONE -> nodes.sh(replica, "cd " + DATA + "; touch quorate.clone; " + until("! [ -e quorate.clone ]"));
            case FIREWALL -> nodes.sh(replica, "nft 'table ip wall { chain out { type filter hook output priority 0;"
                    + " tcp dport 5432 reject with tcp reset; }; }'; " + until("clustat | grep -q 'node" + replica
                    + " .*\\(receives no\\|not connected\\)'") + "; nft flush ruleset");
            case MAINTENANCE -> nodes.sh(node, "ccs_tool maintenance node" + node + " on; " + until("! pg_isready")
                    + "; clusvcadm --wait; ccs_tool maintenance node" + node + " off");
        }
    }

    private void cutPower(int node) {
        cutPower(node, () -> { });
    }

    private void cutPower(int node, Runnable meanwhile) {
        nodes.blade(node).powerOff();
        // fenced switches off a node that it has found off, even one that has begun to boot since.
        nodes.await("the fencing", () -> nodes.run(node % 3 + 1, "fence_tool ls").out()
                .contains("member count  2\nvictim count  0\n"));
        nodes.await("a commit without it", () -> nodes.run(node % 3 + 1, "timeout 5 psql -h " + Nodes.ADDRESS
                + " -U postgres -c 'insert into t values (0)'").status() == 0);
        meanwhile.run();
        nodes.blade(node).powerOn();
    }

    /** An OK of the check promises that neither a switchover nor a power cut loses anything. */
    private void failOnceWell(Runnable work) {
        work.run();
        int primary = awaitOk();
        nodes.sh(primary, "quorate service move db node" + ((primary + random.nextInt(2)) % 3 + 1));
        cutPower(awaitOk());
    }

    /** Returns the primary. The check warns of each failure for ten minutes, unless it is told to forget them. */
    private int awaitOk() {
        nodes.awaitReplicas(SYNCHRONOUS);
        nodes.sh(1, "quorate service clear db --no-wait --force");
        nodes.awaitCheck(1, "OK:");
        return nodes.awaitReplicas(SYNCHRONOUS);
    }

    /** Sends a signal, and waits until the process has a successor. */
    private void replace(int node, String pid, String signal) {
        nodes.sh(node, "old=" + pid + "; kill -s " + signal + "; "
                + until("new=" + pid + " && [ \"${new:-$old}\" != $old ]"));
    }

    private static String until(String condition) {
        return "until " + condition + "; do sleep 0.5; done";
    }
}
