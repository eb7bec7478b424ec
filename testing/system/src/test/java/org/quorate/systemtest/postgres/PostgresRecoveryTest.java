package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** A primary recovers in place from a crashed backend, unless a failover is the better remedy. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class PostgresRecoveryTest extends OnPostgresNodes {
    private static final int PRIMARY = 8;
    private static final int KILLED_WHILE_WAITING = 143;

    static Stream<Path> oldestAndNewest() {
        return Stream.of(DEBIAN, NEWEST);
    }

    /** As the OOM killer does. Returns when the postmaster has exited. */
    static void killBackend(Node node) {
        var postmaster = node.postmaster();
        node.sql("copy (select 1) to program 'kill -s KILL $PPID'", 30);
        await().until(() -> !postmaster.isAlive());
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void recoversOnceWithItsSlotsAndItsCommitsStillWait(Path programs) throws IOException {
        create(programs, 2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical", "logging_collector = on"));
        cluster.form();
        a.sql("select pg_create_logical_replication_slot('consumer', 'test_decoding')");
        a.sql("insert into t values (1)");
        String receiver = b.sql("select pid from pg_stat_wal_receiver");
        cluster.sh("kill -s STOP " + receiver);

        killBackend(a);
        var check = a.call("status", Map.of());

        assertThat(check.status()).as(check.out()).isEqualTo(PRIMARY);
        assertThat(check.out()).contains("recovers in place");
        assertThat(a.sql("insert into t values (2)", 1).status()).isEqualTo(KILLED_WHILE_WAITING);
        cluster.sh("kill -s CONT " + receiver);
        a.sql("insert into t values (3)");
        assertThat(a.sql("select data from pg_logical_slot_get_changes('consumer', null, null)"))
                .contains("]:1", "]:3");
        assertThat(a.sql("select pg_walfile_name(pg_current_wal_lsn())")).startsWith("00000001");
        assertThat(a.data.resolve("standby.signal")).exists();
        a.supervisor().destroyForcibly();
        assertThat(a.call("status", Map.of()).status()).as("the next supervisor knows the server").isEqualTo(PRIMARY);
        switchOver(a, b);
        assertThat(b.rows()).isEqualTo("1 2 3");
    }

    @Test
    void aRepeatedCrashFailsOver() throws IOException {
        create(2, "on").form();
        killBackend(a);
        cluster.check();
        a.sql("insert into t values (1)");

        killBackend(a);

        assertFailsOver("crashed twice");
    }

    @Test
    void muchWalToReplayFailsOver() throws IOException {
        create(2, "on");
        a.configure("max_wal_size = 4GB", "checkpoint_timeout = 1h");
        cluster.form();
        a.sql("select pg_logical_emit_message(true, 'x', repeat('x', 1000000)) from generate_series(1, 150);"
                + " insert into t values (1)");

        killBackend(a);

        assertFailsOver("MB of WAL to replay");
    }

    @Test
    void aRecoveryThatHangsFailsOver() throws IOException {
        create(2, "on").form();
        a.sql("insert into t values (1)");
        killBackend(a);
        // The startup process reads this file, and a FIFO without a writer keeps it waiting.
        a.asOwner("cd data/pg_logical && rm -f replorigin_checkpoint && mkfifo replorigin_checkpoint");

        assertFailsOver("has not recovered within 10 s");
    }

    @Test
    void aNewSupervisorCompletesTheRecovery() throws IOException {
        create(2, "on").form();
        a.sql("create table big as select generate_series(1, 600000); insert into t values (1)");
        var supervisor = a.supervisor();
        killBackend(a);

        var check = CompletableFuture.supplyAsync(() -> a.call("status", Map.of()));
        String startup = cluster.sh("until pid=$(pgrep -P \"$(head -n 1 " + a.data + "/postmaster.pid)\" -f startup);"
                + " do sleep 0.01; done 2> /dev/null; kill -s STOP $pid; echo $pid");
        supervisor.destroyForcibly();
        await().atMost(Duration.ofSeconds(30)).until(() -> !supervisor.isAlive());
        cluster.sh("kill -s CONT " + startup);

        assertThat(check.join().status()).as(check.join().out()).isEqualTo(PRIMARY);
        a.sql("insert into t values (2)");
        switchOver(a, b);
        assertThat(b.rows()).isEqualTo("1 2");
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void aServerThatWasStoppedByHandStaysDown(Path programs) throws IOException {
        create(programs, 2, "on").form();
        a.sql("insert into t values (1)");

        a.asOwner("pg_ctl stop -m immediate -D data");

        assertFailsOver("the server has exited");
    }

    @Test
    void aPrimaryThatWasDemotedWithoutQuorumStaysDown() throws IOException {
        create(2, "on").form();
        a.sql("insert into t values (1)");
        killBackend(a);
        a.quorate = false;
        a.succeeds("demote");
        a.quorate = true;

        assertFailsOver("the server has exited");
    }

    private void assertFailsOver(String why) {
        var check = a.call("status", Map.of());
        assertThat(check.status()).as(check.out()).isEqualTo(1);
        assertThat(check.out()).contains(why);
        a.succeeds("demote");
        a.succeeds("stop");
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }
}
