package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The elections and copies of the {@code postgres} agent, on real servers. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class PostgresAgentTest extends OnPostgresNodes {
    private static final int KILLED_WHILE_WAITING = 143;

    @Test
    void switchesOverWithoutCopying() throws IOException {
        create(3, "on").form();
        a.sql("insert into t values (1)");
        assertThat(a.call("status", Map.of()).status()).isEqualTo(8);
        assertThat(b.lag()).matches("[0-9]+");

        a.succeeds("demote");
        cluster.promote(b);
        b.sql("insert into t values (2)");

        cluster.awaitSynchronous(a, c);
        cluster.checkUntil(() -> a.rows().equals("1 2"));
        assertThat(a.call("status", Map.of()).status()).isZero();
        assertThat(a.log()).doesNotContain("rewinding", "cloning");
        a.succeeds("stop");
        assertThat(a.call("status", Map.of()).status()).isEqualTo(7);
    }

    @Test
    void thePasswordIsInNoStatement() throws IOException {
        create(2, "on");
        // Newer versions show the statement in its parse tree, as an extension for auditing would.
        a.configure("shared_preload_libraries = 'pg_stat_statements, passwordcheck'", "log_statement = all",
                "debug_print_parse = on", "debug_pretty_print = off");
        cluster.form();

        assertThat(a.accepts(b.password())).isTrue();
        assertThat(a.sql("create extension pg_stat_statements; select query from pg_stat_statements"))
                .contains("pg_stat_replication").doesNotContain(b.password(), "SCRAM");
        assertThat(a.log().contains(b.password())).as("the log has the password").isFalse();
    }

    @Test
    void laggingReplicaFetchesTheCommitsAndTheOldPrimaryIsRewound() throws IOException {
        create(3, "on").form();
        b.stopReceiving();
        a.sql("insert into t values (1)");
        c.stopReceiving();
        assertThat(a.sql("insert into t values (99)", 1).status()).isEqualTo(KILLED_WHILE_WAITING);
        a.cutPower();

        cluster.promote(b);
        b.sql("insert into t values (2)");
        assertThat(b.rows()).isEqualTo("1 2");

        a.succeeds("start");
        cluster.awaitSynchronous(a, c);
        cluster.checkUntil(() -> a.rows().equals("1 2"));
        assertThat(a.log()).contains("rewinding").doesNotContain("cloning");
    }

    /** After a switch to a new segment, the primary has not even old WAL to send. */
    @ParameterizedTest
    @ValueSource(strings = {"insert into t values (1)", "select pg_switch_wal()"})
    void aReplicaThatReturnsToAnIdlePrimaryIsLeftAlone(String lastWrite) throws IOException {
        create(2, "on").form();
        a.sql(lastWrite);

        // PostgreSQL writes a little by itself, so only a round without new WAL counts.
        cluster.checkUntil(() -> {
            String replayed = b.sql("select pg_last_wal_replay_lsn()");
            b.restart();
            cluster.awaitSynchronous(b);
            return replayed.equals(a.sql("select pg_current_wal_lsn()"));
        });
        assertThat(b.log()).doesNotContain("restarting the server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"select pg_wal_replay_pause()", "alter system set recovery_min_apply_delay = '1h'"})
    void anElectionEndsAPauseOrDelayOfTheReplay(String statement) throws IOException {
        create(2, "on").form();
        b.sql(statement);
        b.sql("select pg_reload_conf()");
        a.sql("insert into t values (1)");
        a.cutPower();

        cluster.checkUntil(() -> b.note().equals("ready to be promoted"));
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void aRecoveryTargetThatARestoreHasLeftPromotesNoReplica() throws IOException {
        create(2, "on").form();
        b.sql("alter system set recovery_target_name = 'restored'");
        b.sql("alter system set recovery_target_action = 'promote'");
        b.succeeds("stop");
        b.succeeds("start");
        cluster.awaitSynchronous(b);
        a.sql("select pg_create_restore_point('restored')");
        a.sql("insert into t values (1)");

        cluster.checkUntil(() -> b.rows().equals("1"));
        assertThat(b.sql("select pg_is_in_recovery()")).isEqualTo("t");
    }

    @Test
    void afterTwoFailuresWaitsForANodeWithEveryCommit() throws IOException {
        create(3, "on").form();
        b.stopReceiving();
        a.sql("insert into t values (1)");
        a.cutPower();
        c.cutPower();

        assertCannotBePromoted(b);
        assertThat(b.note()).isEqualTo("may lack commits; waiting for " + a.name + ", or for " + c.name);

        c.succeeds("start");
        cluster.checkUntil(() -> b.score() >= 0 && c.note().equals("ready to be promoted"));
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void lostReplicaCountsUntilAnotherHasItsCommits() throws IOException {
        create(3, "on").form();
        b.hangReceiver();
        a.sql("insert into t values (1)");
        c.cutPower();
        cluster.check();
        assertThat(a.sql("show synchronous_standby_names")).contains(b.name).doesNotContain(c.name);
        b.cutPower();
        a.cutPower();

        b.succeeds("start");
        assertCannotBePromoted(b);
    }

    @Test
    void primaryGoesOnAloneOnlyOnceThatIsStored() throws IOException {
        create(2, "on").form();
        b.cutPower();
        a.cannotStore = true;
        cluster.check();
        assertThat(a.sql("insert into t values (1)", 1).status()).isEqualTo(KILLED_WHILE_WAITING);

        a.cannotStore = false;
        cluster.check();
        a.sql("insert into t values (2)");
        assertThat(a.note()).startsWith("no replica: commits go on");

        a.cutPower();
        b.succeeds("start");
        assertCannotBePromoted(b);
        a.succeeds("start");
        assertThat(a.score()).isNotNegative();
        cluster.promote(a);
        cluster.awaitSynchronous(b);
        a.cutPower();
        cluster.promote(b);
        b.sql("insert into t values (3)");
        assertThat(b.rows()).isEqualTo("1 2 3");
    }

    @Test
    void strictCommitsWaitForAReplicaEvenIfItMustBeCloned() throws IOException {
        create(2, "strict").form();
        b.cutPower();
        cluster.check();
        assertThat(a.sql("insert into t values (1)", 1).status()).isEqualTo(KILLED_WHILE_WAITING);
        assertThat(a.note()).isEqualTo("no replica: commits wait until one is back");

        b.asOwner("rm -r data/*");
        b.succeeds("start");
        cluster.awaitSynchronous(b);
        a.sql("insert into t values (2)");
    }

    @Test
    void asynchronousCommitsDoNotWait() throws IOException {
        create(2, "off");
        a.succeeds("start");
        b.succeeds("start");
        cluster.promote(a);
        cluster.checkUntil(() -> b.score() >= 0);
        b.stopReceiving();
        a.sql("insert into t values (1)");
        a.cutPower();

        cluster.promote(b);
        assertThat(b.rows()).isEmpty();
    }

    @Test
    void neitherChoosesBetweenDatabasesNorOverwritesOne() throws IOException {
        create(2, "on");
        b.createDatabase();
        String before = b.asOwner("find data -type f -exec cksum {} + | sort");
        b.succeeds("start");
        assertCannotBePromoted(b);
        a.succeeds("start");
        assertCannotBePromoted(b);
        assertThat(a.note()).contains("all have data");

        a.asOwner("touch data/quorate.promote");
        cluster.checkUntil(() -> a.score() >= 0);
        cluster.promote(a);
        cluster.check();
        assertThat(b.note()).contains("holds another database");
        assertThat(b.asOwner("find data -type f -exec cksum {} + | sort")).isEqualTo(before);

        b.asOwner("mv data old");
        cluster.awaitSynchronous(b);
    }

    @Test
    void keepsAReplicaThatWasPromotedByHand() throws IOException {
        create(2, "on").form();
        b.succeeds("stop");
        b.asOwner("rm data/standby.signal && echo 'insert into t values (7)' | postgres --single -D data postgres");

        b.succeeds("start");
        cluster.check();

        assertThat(b.note()).contains("was writable outside the cluster");
        assertThat(b.score()).isNegative();
        assertThat(b.asOwner("echo 'table t' | postgres --single -D data postgres")).contains("i = \"7\"");
    }

    @Test
    void clonesAReplicaAgainWhoseWalIsGone() throws IOException {
        create(2, "on").form();
        b.succeeds("stop");
        a.sql("alter system set max_slot_wal_keep_size = '4MB'");
        a.sql("select pg_reload_conf()");
        cluster.check();
        for (int i = 0; i < 12; i++) {
            a.sql("select pg_logical_emit_message(true, 'x', ''), pg_switch_wal()");
        }
        a.sql("insert into t values (1)");
        a.sql("checkpoint");

        b.succeeds("start");
        cluster.awaitSynchronous(b);
        assertThat(b.log()).contains("has already been removed");
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void clonesAfterAnInterruptedRewind() throws IOException {
        create(2, "on").form();
        a.cutPower();
        cluster.promote(b);
        a.asOwner("touch data.rewinding && rm -r data/base");

        a.succeeds("start");
        cluster.awaitSynchronous(a);
        assertThat(a.rows()).isEmpty();
        assertThat(Files.exists(a.data.resolveSibling("data.rewinding"))).isFalse();
    }

    /** Both histories fork at the same byte, so nothing in PostgreSQL's files tells them apart. */
    @Test
    void clonesAPrimaryWhoseTimelineNumberWasUsedAgain() throws IOException {
        create(2, "on").form();
        a.succeeds("demote");
        cluster.announce(b);
        b.succeeds("promote");
        b.sql("set synchronous_commit = local; insert into t values (99)");
        b.cutPower();
        cluster.promote(a);
        a.sql("insert into t values (1)");
        a.succeeds("demote");
        cluster.promote(a);

        b.succeeds("start");
        cluster.awaitSynchronous(b);
        cluster.checkUntil(() -> b.rows().equals("1"));
        assertThat(b.log()).doesNotContain("rewinding");
    }
}
