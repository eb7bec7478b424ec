package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** Faults that only a busy server, an archive or a changed setting bring out. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class PostgresFaultsTest extends OnPostgresNodes {
    /** The server recovers in place from the first crash, and not from the second. */
    private void crash(Node node) {
        PostgresRecoveryTest.killBackend(node);
        assertThat(node.call("status", Map.of()).status()).isEqualTo(8);
        node.sql("create table big as select generate_series(1, 600000)");
        PostgresRecoveryTest.killBackend(node);
        assertThat(node.call("status", Map.of()).out()).contains("the server has exited", "terminated by signal 9");
    }

    @Test
    void aCrashedPrimaryScoresBelowItsReplicas() throws IOException {
        create(3, "on").form();
        a.sql("insert into t values (1)");

        crash(a);

        assertThat(a.score()).isBetween(0, b.score() - 1);
        a.succeeds("demote");
        a.succeeds("stop");
        cluster.promote(b);
        b.sql("insert into t values (2)");
        a.succeeds("start");
        cluster.awaitSynchronous(a, c);
        cluster.checkUntil(() -> a.rows().equals("1 2"));
    }

    @Test
    void aPromotionWaitsForALongCrashRecovery() throws IOException {
        create(1, "on").form();
        a.sql("insert into t values (1)");
        crash(a);
        a.succeeds("stop");
        var held = CompletableFuture.supplyAsync(() -> cluster.sh("until pid=$(pgrep -P \"$(head -n 1 " + a.data
                + "/postmaster.pid)\" -f 'startup recovering'); do sleep 0.01; done 2> /dev/null; kill -s STOP $pid;"
                + " echo $pid"));
        a.succeeds("start");
        String startup = held.join();
        assertThat(a.asOwner("pg_controldata data")).contains("in crash recovery");
        assertThat(a.score()).isNotNegative();

        var promotion = CompletableFuture.runAsync(() -> a.succeeds("promote"));
        await().during(Duration.ofSeconds(25)).atMost(Duration.ofSeconds(40)).until(() -> !promotion.isDone());
        cluster.sh("kill -s CONT " + startup);

        promotion.join();
        assertThat(a.rows()).isEqualTo("1");
        assertThat(a.log().substring(a.log().lastIndexOf("terminated by signal 9"))).containsOnlyOnce("redo starts at");
    }

    @Test
    void aFailedPromotionLeavesTheOtherReplicaPromotable() throws IOException {
        create(3, "on").form();
        c.stopReceiving();
        a.sql("insert into t values (1)");
        a.cutPower();
        b.asOwner("chmod a-w data/pg_wal");

        cluster.announce(b);
        assertThat(b.call("promote", Map.of()).out()).contains("cannot promote: the server has exited");
        b.succeeds("demote");
        b.restart();

        cluster.checkUntil(() -> b.note().equals("ready to be promoted") && c.score() >= 0);
        cluster.promote(c);
        assertThat(c.rows()).isEqualTo("1");
        b.asOwner("chmod u+w data/pg_wal");
        cluster.awaitSynchronous(b);
    }

    @Test
    void aPrimaryThatCannotStartAgainLeavesItsReplicasPromotable() throws IOException {
        create(3, "on").form();
        a.sql("insert into t values (1)");
        a.succeeds("demote");
        a.configure("shared_preload_libraries = missing");
        a.asOwner("rm data/quorate.valid.conf");

        cluster.announce(a);
        assertThat(a.call("promote", Map.of()).out()).contains("cannot promote", "missing");
        a.succeeds("stop");

        cluster.checkUntil(() -> b.note().equals("ready to be promoted"));
        cluster.promote(b);
        b.sql("insert into t values (2)");
        assertThat(b.rows()).isEqualTo("1 2");
    }

    @ParameterizedTest
    @CsvSource({"sleep 0.1; false, 8", "sleep 600, 20"})
    void anArchiveDoesNotHoldUpAFailover(String command, int seconds) throws IOException {
        create(3, "on").form();
        for (var node : List.of(b, c)) {
            node.sql("alter system set restore_command = 'touch " + node.root + "/asked; " + command + "'");
            node.sql("select pg_reload_conf()");
        }
        a.sql("insert into t values (1)");
        // Until the primary is known to be gone, the replicas turn to the archive.
        a.postmaster().destroyForcibly();
        await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> Stream.of(b, c).filter(node ->
                node.call("status", Map.of()).status() == 0 && Files.exists(node.root.resolve("asked"))).count() == 2);
        a.cutPower();

        long began = System.nanoTime();
        cluster.promote(b);
        b.sql("insert into t values (2)");

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(seconds));
        assertThat(b.rows()).isEqualTo("1 2");
    }

    @Test
    void anArchiverThatHangsDoesNotHoldUpASwitchover() throws IOException {
        create(3, "on");
        a.configure("archive_mode = on", "archive_command = 'test ! -e " + a.root + "/hang || sleep 600'");
        cluster.attributes.put("shutdown_wait", "20");
        cluster.form();
        a.asOwner("touch hang");
        a.sql("insert into t values (1)");
        var old = a.postmaster();

        a.succeeds("demote");
        cluster.promote(b);
        b.sql("insert into t values (2)");

        assertThat(old.isAlive()).isTrue();
        cluster.checkUntil(() -> a.rows().equals("1 2"));
        assertThat(a.log()).doesNotContain("rewinding", "cloning");
    }

    @Test
    void aStandbySettingOfTheAdministratorIsUndoneWithoutTrustingTheReplicas() throws IOException {
        create(2, "on").form();
        b.stopReceiving();
        a.sql("alter system set synchronous_standby_names = ''");
        a.sql("select pg_reload_conf()");
        a.sql("insert into t values (1)");

        assertThat(a.call("status", Map.of()).status()).isEqualTo(8);
        assertThat(a.sql("show synchronous_standby_names")).contains(b.name);
        a.cutPower();

        assertCannotBePromoted(b);
    }

    @Test
    void aPromotionSkipsATimelineThatTheArchiveHas() throws IOException {
        create(3, "on");
        cluster.sh("mkdir archive && printf '1\\t0/100\\tanother restore\\n' > archive/00000002.history");
        Stream.of(a, b, c).forEach(node -> node.configure("restore_command = 'cp " + folder + "/archive/%f \"%p\"'"));
        cluster.form();
        a.cutPower();

        cluster.promote(b);
        b.sql("insert into t values (1)");

        assertThat(b.sql("select pg_walfile_name(pg_current_wal_lsn())")).startsWith("00000003");
        a.succeeds("start");
        cluster.awaitSynchronous(a, c);
        c.restart();
        cluster.checkUntil(() -> a.rows().equals("1") && c.rows().equals("1"));
    }

    @Test
    void limitsCanBeLoweredAndRaisedInAnyOrder() throws IOException {
        create(2, "on").form();
        Stream.of(a, b).forEach(node -> node.configure("max_connections = 80", "max_locks_per_transaction = 32"));

        b.restart();
        cluster.awaitSynchronous(b);
        assertThat(b.attribute("findings")).isEqualTo("restart=max_connections,max_locks_per_transaction");
        restartPrimary();
        b.restart();
        cluster.awaitSynchronous(b);
        assertThat(List.of(a, b)).allMatch(node -> node.sql("show max_connections").equals("80")
                && node.attribute("findings").isEmpty());

        a.configure("max_connections = 120");
        restartPrimary();
        a.sql("insert into t values (1)");
        cluster.checkUntil(() -> b.rows().equals("1"));
    }

    private void restartPrimary() {
        a.succeeds("demote");
        a.restart();
        cluster.promote(a);
    }

    @Test
    void adoptingAndRestartingKeepUnloggedTables() throws IOException {
        create(2, "on");
        a.asOwner("echo 'create unlogged table u as select 1' | postgres --single -D data postgres");
        cluster.form();
        a.sql("insert into u values (2)");

        a.succeeds("demote");
        Stream.of(a, b).forEach(node -> node.succeeds("stop"));
        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.check();
        assertThat(a.score()).isGreaterThan(b.score());
        cluster.promote(a);

        assertThat(a.sql("select count(*) from u")).isEqualTo("2");
        a.sql("insert into t values (1)");
        cluster.checkUntil(() -> b.rows().equals("1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitsGoOnWhenTheLastReplicaDiesAndAllConnectionsAreInUse(boolean supervisorDies) throws IOException {
        create(2, "on");
        Stream.of(a, b).forEach(node -> node.configure("max_connections = 8"));
        cluster.form();
        b.cutPower();
        if (supervisorDies) {
            a.supervisor().destroyForcibly();
        }
        var clients = new ArrayList<Process>();
        await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> {
            clients.add(new ProcessBuilder(a.psql("insert into t values (1)")).start());
            return a.sql("select", 10).out().contains("too many clients") && clients.stream().filter(Process::isAlive)
                    .count() >= (supervisorDies ? 8 : 7);
        });

        cluster.check();

        await().until(() -> clients.stream().noneMatch(Process::isAlive));
        a.sql("insert into t values (2)");
    }

    @Test
    void aFrozenPostmasterIsFoundAndKilledAtOnce() throws IOException {
        create(2, "on").form();
        a.sql("insert into t values (1)");
        cluster.sh("kill -s STOP " + a.postmaster().pid());

        long began = System.nanoTime();
        assertThat(a.call("status", Map.of()).out()).contains("the server does not answer");
        a.succeeds("demote");
        a.succeeds("stop");

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(10));
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void settingsThatEndangerAFailoverAreReported() throws IOException {
        create(2, "on").form();
        a.configure("synchronous_commit = off");
        a.sql("select pg_reload_conf()");
        b.configure("work_mem = 1MB", "shared_buffers = 9MB");

        cluster.checkUntil(() -> a.attribute("findings").equals("attention differs=shared_buffers,synchronous_commit"));
        assertThat(a.note()).contains("synchronous_commit is off");
        assertThat(b.attribute("findings")).isEqualTo("restart=shared_buffers differs=shared_buffers,work_mem");
    }

    @Test
    void aPrimaryWithAMistakeInItsConfigurationSaysSoAndGoesOn() throws IOException {
        create(2, "on").form();
        a.configure("work_mem = = 2MB");
        b.cutPower();

        cluster.check();
        assertThat(a.note()).contains("correct its configuration", a.root + "/postgresql.conf");
        a.sql("insert into t values (0)");

        cluster.sh("sed -i /work_mem/d " + a.root + "/postgresql.conf; rm " + a.data + "/standby.signal");
        cluster.check();
        a.sql("insert into t values (1)");
        assertThat(a.data.resolve("standby.signal")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void theSupervisorMayDieOrHang(String signal) throws IOException {
        create(2, "on").form();
        var servers = List.of(a.postmaster(), b.postmaster());
        var supervisors = List.of(a.supervisor(), b.supervisor());
        supervisors.forEach(one -> cluster.sh("kill -s " + signal + " " + one.pid()));
        a.sql("insert into t values (1)");

        assertThat(a.call("status", Map.of()).status()).isEqualTo(8);
        assertThat(List.of(a.postmaster(), b.postmaster())).isEqualTo(servers);
        a.cutPower();
        cluster.promote(b);

        assertThat(b.rows()).isEqualTo("1");
        await().until(() -> supervisors.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void aSupervisorThatCannotStartIsReportedAndStopsNothing() throws IOException {
        create(2, "on").form();
        cluster.sh("rm usr/lib/quorate/quorate-postgres.jar");
        Stream.of(a, b).forEach(node -> node.supervisor().destroyForcibly());

        assertThat(a.call("status", Map.of()).status()).isEqualTo(8);
        b.succeeds("status");

        a.sql("insert into t values (1)");
        assertThat(List.of(a, b)).allMatch(node -> node.attribute("findings").equals("attention"));
        assertThat(b.score()).isNegative();
        var postmaster = a.postmaster();
        a.succeeds("stop");
        await().until(() -> !postmaster.isAlive());
        assertThat(a.root.resolve("run/quorate-postgres/db")).doesNotExist();
    }

    @Test
    void aReplicaWhosePromotionHasFailedIsPromotedGenerationsLater() throws IOException {
        create(3, "on").form();
        a.sql("insert into t values (1)");
        c.asOwner("sed -i 's/$/ promoting/' data/quorate.generation");

        switchOver(a, b);
        cluster.awaitSynchronous(a, c);
        switchOver(b, a);
        awaitWell(b, c);
        switchOver(a, c);

        assertThat(c.rows()).isEqualTo("1");
    }
}
