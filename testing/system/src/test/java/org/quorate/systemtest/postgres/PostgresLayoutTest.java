package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/** Slots, clones and the options of {@code <postgres>}, with the directories that people have. */
@Tag("installed")
@Tag("nightly")
class PostgresLayoutTest extends OnPostgresNodes {
    private static final String SLOTS = """
            select string_agg(slot_name, ' ' order by slot_name) from pg_replication_slots
            where slot_name !~ '^quorate_'""";

    private static void writeWal(Node primary, int segments) {
        for (int i = 0; i < segments; i++) {
            primary.sql("select pg_logical_emit_message(true, 'x', ''), pg_switch_wal()");
        }
        primary.sql("checkpoint");
    }

    @Tag("part-postgres")
    @Test
    void aSlotKeepsTheWalOfAnAbsentReplicaAcrossAFailover() throws IOException {
        create(3, "on").form();
        cluster.checkUntil(() -> b.sql("select count(*) from pg_replication_slots").equals("2"));
        c.succeeds("stop");
        writeWal(a, 20);
        cluster.check();
        b.sql("checkpoint");

        a.cutPower();
        cluster.promote(b);
        writeWal(b, 2);
        c.succeeds("start");

        cluster.awaitSynchronous(c);
        assertThat(c.log()).containsOnlyOnce("supervisor: cloning");
        assertThat(b.sql("show max_slot_wal_keep_size")).isNotEqualTo("-1");
    }

    @Tag("part-postgres")
    @Test
    void aUsersPhysicalSlotMovesAndNoSlotStaysBehind() throws IOException {
        create(2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical"));
        cluster.form();
        a.sql("select pg_create_physical_replication_slot('barman', true)");
        a.sql("select pg_create_logical_replication_slot('debezium', 'pgoutput')");
        b.sql("select pg_create_physical_replication_slot('own')");
        cluster.checkUntil(() -> b.sql(SLOTS).equals("barman own"));

        switchOver(a, b);

        // The slot that was created on the replica is now one of the primary's.
        cluster.checkUntil(() -> a.sql(SLOTS, 10).out().equals("barman own\n"));
        writeWal(b, 20);
        b.sql("select pg_replication_slot_advance('barman', pg_current_wal_flush_lsn())");
        cluster.checkUntil(() -> a.sql("select restart_lsn >= '0/1000000' from pg_replication_slots"
                + " where slot_name = 'barman'").equals("t"));
        b.sql("select pg_drop_replication_slot('barman')");
        cluster.checkUntil(() -> a.sql(SLOTS).equals("own"));
        assertThat(b.sql(SLOTS)).isEqualTo("own");
    }

    @Tag("part-postgres")
    @Test
    void clonesIntoMountPointsWithASeparateWal() throws IOException {
        create(2, "on");
        cluster.attributes.put("wal_directory", "$ROOT/wal");
        a.asOwner("mv data/pg_wal wal && ln -s " + a.root + "/wal data/pg_wal");
        cluster.sh("for node in " + a.root + " " + b.root + "; do mkdir -p $node/wal;"
                + " mkdir -m 700 $node/data/lost+found $node/wal/lost+found; done; chown root " + b.data);
        cluster.form();
        a.sql("insert into t values (1)");
        assertThat(Files.readSymbolicLink(b.data.resolve("pg_wal"))).isEqualTo(b.root.resolve("wal"));
        switchOver(a, b);
        cluster.awaitSynchronous(a);

        a.asOwner("touch data/quorate.clone data/stale");
        cluster.checkUntil(() -> !Files.exists(a.data.resolve("stale")));

        cluster.awaitSynchronous(a);
        assertThat(a.rows()).isEqualTo("1");
        assertThat(Files.readSymbolicLink(a.data.resolve("pg_wal"))).isEqualTo(a.root.resolve("wal"));
    }

    @Tag("part-postgres")
    @Test
    void aCloneThatFailsIsTriedAgainAfterGrowingPauses() throws IOException {
        create(2, "on");
        cluster.sh("mkdir -m 700 " + a.data + "/unreadable");
        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.promote(a);

        cluster.checkUntil(() -> b.note().endsWith("it is tried again after 20 s"));

        assertThat(b.log().lines().filter(line -> line.contains("supervisor: cloning"))).hasSize(2);
        assertThat(b.data.resolve("quorate.cloning")).doesNotExist();
    }

    @Tag("part-postgres")
    @Test
    void aCloneByCommandOutlivesTheSupervisor() throws IOException {
        create(2, "on");
        cluster.attributes.put("clone_command", "mkfifo $ROOT/go; cat $ROOT/go; tar -xf " + a.root
                + "/backup/base.tar -C \"$PGDATA\"; touch $ROOT/restored");
        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.promote(a);
        a.asOwner("pg_basebackup -h " + a.root + " -p " + Loopback.PORT + " -c fast -Ft -Xnone -D backup");
        a.sql("insert into t values (1)");
        cluster.checkUntil(() -> Files.exists(b.root.resolve("go")));

        b.supervisor().destroyForcibly();
        cluster.check();
        b.asOwner("echo > go");

        cluster.awaitSynchronous(b);
        assertThat(b.rows()).isEqualTo("1");
        assertThat(b.root.resolve("restored")).exists();
        assertThat(b.log()).containsOnlyOnce("supervisor: cloning");
    }

    @Tag("part-postgres")
    @Test
    void replicasVerifyTheCertificateOfThePrimary() throws IOException {
        Needs.programs("openssl");
        create(2, "on");
        cluster.attributes.put("connection", "sslmode=verify-full sslrootcert=$ROOT/trusted.crt");
        for (var node : List.of(a, b)) {
            node.asOwner("/usr/bin/openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN="
                    + node.name + " -keyout server.key -out server.crt && cp server.crt trusted.crt");
            node.configure("ssl = on", "ssl_cert_file = '" + node.root + "/server.crt'",
                    "ssl_key_file = '" + node.root + "/server.key'");
            node.succeeds("start");
        }
        cluster.promote(a);
        cluster.checkUntil(() -> b.note().contains("certificate verify failed"));

        cluster.sh("cat */server.crt | tee */trusted.crt");

        cluster.awaitSynchronous(b);
        assertThat(a.sql("select ssl from pg_stat_ssl join pg_stat_replication using (pid)")).isEqualTo("t");
    }

    @Tag("part-postgres")
    @Test
    void aRewindAndACloneKeepTheCertificateOfTheNode() throws IOException {
        create(2, "on").form();
        Stream.of(a, b).forEach(node -> node.asOwner("umask 077; echo " + node.name + " > data/server.key"));
        b.stopReceiving();
        a.sql("set synchronous_commit = local; insert into t values (1); checkpoint");
        a.cutPower();
        cluster.promote(b);

        a.succeeds("start");
        cluster.awaitSynchronous(a);
        assertThat(a.log()).contains("rewinding");
        assertThat(a.asOwner("cat data/server.key; touch data/quorate.clone")).isEqualTo(a.name);

        cluster.checkUntil(() -> !Files.exists(a.data.resolve("quorate.clone")));
        cluster.awaitSynchronous(a);
        assertThat(a.asOwner("stat -c %a data/server.key; cat data/server.key")).isEqualTo("600\n" + a.name);
    }

    @Tag("part-postgres")
    @Test
    void aNodeThatIsNeverPromotedStillHandsOverItsCommits() throws IOException {
        create(3, "on");
        cluster.attributes.put("never_primary", c.name);
        cluster.form();
        b.stopReceiving();
        a.sql("insert into t values (1)");
        a.cutPower();

        assertCannotBePromoted(c);
        cluster.promote(b);

        assertThat(b.rows()).isEqualTo("1");
    }

    @Tag("part-postgres")
    @Test
    void aDelayedCopyConfirmsNoCommitAndKeepsItsDelayInAFailover() throws IOException {
        create(3, "on");
        cluster.attributes.put("never_synchronous", c.name);
        c.configure("recovery_min_apply_delay = '1h'");
        Stream.of(a, b, c).forEach(node -> node.succeeds("start"));
        cluster.promote(a);
        cluster.checkUntil(() -> b.note().startsWith("synchronous") && c.note().startsWith("asynchronous"));
        assertThat(a.sql("show synchronous_standby_names")).doesNotContain(c.name);
        a.sql("insert into t values (1)");
        a.cutPower();

        assertCannotBePromoted(c);
        cluster.promote(b);

        assertThat(b.rows()).isEqualTo("1");
        assertThat(c.rows()).isEmpty();
    }

    @Tag("part-postgres")
    @Test
    void readersGoToAReplicaWithinTheLagLimitOrElseToThePrimary() throws IOException {
        create(2, "on");
        cluster.attributes.put("max_lag", "1");
        cluster.form();
        cluster.checkUntil(() -> b.attribute("readable").equals("1") && a.attribute("readable").isEmpty());

        b.sql("select pg_wal_replay_pause()");
        writeWal(a, 3);
        cluster.checkUntil(() -> a.attribute("readable").equals("1") && b.attribute("readable").isEmpty());

        b.sql("select pg_wal_replay_resume()");
        cluster.checkUntil(() -> b.attribute("readable").equals("1") && a.attribute("readable").isEmpty());
    }
}
