package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/** The needs of the next failover that open connections would hide. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresTrialsTest extends OnPostgresNodes {
    @ParameterizedTest
    @MethodSource("versions")
    void theClusterRepairsItsRoleAndItsLines(Path programs) throws IOException {
        create(programs, 2, "on").form();
        a.sql("revoke connect on database postgres from public, quorate_replication; alter role quorate_replication"
                + " nologin connection limit 0 valid until 'yesterday';"
                + " revoke all on function pg_read_binary_file(text) from quorate_replication");
        b.asOwner("echo 'local all all peer' > data/pg_hba.conf");
        b.sql("select pg_reload_conf()");

        cluster.checkUntil(() -> b.accepts(a.password()));
        cluster.checkUntil(() -> b.attribute("findings").contains("differs=pg_hba.conf"));

        b.stopReceiving();
        a.sql("set synchronous_commit = local; insert into t values (1)");
        a.cutPower();
        cluster.promote(b);
        a.succeeds("start");
        cluster.awaitSynchronous(a);
        assertThat(a.log()).contains("rewinding").doesNotContain("cloning");
    }

    @Test
    void aReplicaThatAdmitsNobodyIsReportedAndScoresLower() throws IOException {
        create(3, "on").form();
        b.asOwner("sed -i '1i host replication all all reject' data/pg_hba.conf");
        b.sql("select pg_reload_conf()");

        awaitNote(b, "cannot log in to this server: pg_hba.conf rejects");
        assertThat(b.attribute("findings")).isEqualTo("attention switchover");
        a.cutPower();
        cluster.check();
        assertThat(b.score()).isBetween(0, c.score() - 1);

        cluster.promote(c);
        b.asOwner("sed -i 1d data/pg_hba.conf");
        b.sql("select pg_reload_conf()");
        awaitWell(b, c);
    }

    @Test
    void aSupervisorThatCouldNotLogInAgainSaysSo() throws IOException {
        create(2, "on").form();
        b.asOwner("sed -i '1i local all postgres scram-sha-256' data/pg_hba.conf");
        b.sql("select pg_reload_conf()");

        awaitNote(b, "the supervisor could not log in again");
        assertThat(b.attribute("findings")).isEqualTo("attention switchover");
    }

    static Stream<Path> versionsWithFailoverSlots() {
        return versions().skip(1);
    }

    @ParameterizedTest
    @MethodSource("versionsWithFailoverSlots")
    void aReplicaWithoutALastingCopyOfASlotIsReported(Path programs) throws IOException {
        create(programs, 2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical"));
        cluster.form();
        a.sql("select pg_create_logical_replication_slot('consumer', 'test_decoding', false, false, true)");
        consumeUntilCopied(a, b);

        a.sql("create table more ()");
        switchOver(a, b);
        awaitNote(a, "no lasting copy of the logical slot consumer");
        assertThat(a.attribute("findings")).isEqualTo("attention switchover");
        consumeUntilCopied(b, a);

        b.sql("select pg_drop_replication_slot('consumer')");
        cluster.checkUntil(() -> a.sql("show sync_replication_slots").equals("off"));
        assertThat(a.sql("select slot_name from pg_replication_slots")).doesNotContain("consumer");
    }

    private void consumeUntilCopied(Node primary, Node replica) {
        cluster.checkUntil(() -> {
            primary.sql("select pg_log_standby_snapshot()");
            primary.sql("select count(*) from pg_logical_slot_get_changes('consumer', null, null)", 5);
            return replica.sql("select count(*) from pg_replication_slots where synced and not temporary").equals("1")
                    && replica.attribute("findings").isEmpty();
        });
    }

    @Test
    void aConsumerThatNeverConfirmsLeavesTheShutdownClean() throws IOException {
        create(2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical", "wal_sender_timeout = 0"));
        cluster.form();
        String consumer = a.asOwner("pg_recvlogical -h $PWD -p " + Loopback.PORT + " -d postgres -S s -n --create-slot"
                + " --start -f changes > /dev/null 2>&1 & echo $!");
        try {
            await().until(() -> a.sql("select count(*) from pg_stat_replication where state = 'streaming'")
                    .equals("2"));
            cluster.sh("kill -s STOP " + consumer);
            a.sql("insert into t values (1)");
            a.succeeds("demote");
        } finally {
            cluster.sh("kill -s KILL " + consumer);
        }

        assertThat(a.log()).doesNotContain("immediate shutdown");
    }

    @Test
    void thePrimaryKeepsTheWalThatAFirstCloneNeeds() throws IOException {
        create(2, "on");
        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.promote(a);
        a.call("status", Map.of());
        b.succeeds("status");
        await().atMost(Duration.ofMinutes(1)).until(() -> cluster.sh("cat " + b.root + "/run/*/db/work/job || :")
                .endsWith("\n0"));
        for (int segment = 0; segment < 20; segment++) {
            a.sql("insert into t values (1); select pg_switch_wal(); checkpoint");
        }

        cluster.awaitSynchronous(b);

        assertThat(b.log()).containsOnlyOnce("supervisor: cloning");
    }
}
