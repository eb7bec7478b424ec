package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/** Copies that are put back, lack a part, or come from another node, while their instance is stopped. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresSnapshotTest extends OnPostgresNodes {
    private static final String MIGRATION = "create table migration as select generate_series(1, 50000);"
            + " insert into t values (1)";
    private static final String POSITIONS = ".* is an old copy: its WAL ends at 0/\\w+ on timeline 1, but had reached"
            + " 0/\\w+ on timeline 1; .*'quorate postgres promote'.*";

    static Stream<Path> oldestAndNewest() {
        return Stream.of(DEBIAN, NEWEST);
    }

    private static void stop(Node primary, Node... replicas) {
        primary.succeeds("demote");
        Stream.concat(Stream.of(primary), Stream.of(replicas)).forEach(node -> node.succeeds("stop"));
    }

    private static void start(Node... nodes) {
        Stream.of(nodes).forEach(node -> node.succeeds("start"));
    }

    private static void save(Node node, String part) {
        node.asOwner("cp -a " + part + " saved");
    }

    /** As a snapshot of a volume has it, all of one moment. */
    private void saveRunning(Node node, String part) {
        String group = "-" + node.postmaster().pid() + " $(pgrep -P " + node.postmaster().pid() + ")";
        cluster.sh("kill -s STOP -- " + group + "; cp -a " + node.root.resolve(part) + " " + node.root
                + "/saved; kill -s CONT -- " + group);
    }

    private static void putBack(Node node, String part) {
        node.asOwner("rm -r " + part + " && cp -a saved " + part);
    }

    /** As after an upgrade from 0.5.0, or when the stored values have been rolled back too. */
    private static void forgetWatermark(Node node) {
        node.write(node.name, "postgres-db-watermark", true, Optional.empty());
    }

    /** Stops the service, copies the primary, starts the service, migrates, and stops it again. */
    private void migrateAfterColdCopy(Node... replicas) {
        stop(a, replicas);
        save(a, "data");
        start(a);
        start(replicas);
        cluster.promote(a);
        cluster.awaitSynchronous(replicas);
        a.sql(MIGRATION);
        stop(a, replicas);
        putBack(a, "data");
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void aColdCopyOfThePrimaryIsRefusedAndKept(Path programs) throws IOException {
        create(programs, 3, "on").form();
        migrateAfterColdCopy(b, c);

        start(a);
        assertCannotBePromoted(a);
        assertThat(a.note()).matches(POSITIONS);

        start(b, c);
        cluster.promote(b);
        b.sql("insert into t values (2)");
        awaitNote(a, "'quorate postgres clone' replaces this copy");
        assertThat(a.attribute("findings")).isEqualTo("attention");
        a.asOwner("cmp data/global/pg_control saved/global/pg_control && touch data/quorate.clone");
        cluster.awaitSynchronous(a, c);
        switchOver(b, a);
        assertThat(a.rows()).isEqualTo("1 2");
    }

    /** Its first server removes the backup's label, and the watermark is still that of the primary. */
    @Test
    void aBackupOnTheLastPrimaryFollowsTheNextAlsoAfterARestart() throws IOException {
        create(2, "on").form();
        a.asOwner("pg_basebackup -h $PWD -p " + Loopback.PORT + " -c fast -N -D saved");
        a.sql("select pg_switch_wal()");
        a.sql(MIGRATION);
        stop(a, b);
        putBack(a, "data");
        start(a);
        await().until(() -> !a.asOwner("ls data").lines().toList().contains("backup_label"));
        a.succeeds("stop");

        start(a, b);
        assertThat(a.note()).matches(POSITIONS);
        cluster.promote(b);

        cluster.awaitSynchronous(a);
        switchOver(b, a);
        assertThat(a.rows()).isEqualTo("1");
    }

    @Test
    void withoutAWatermarkTheMembersShowThatThePrimaryIsAnOldCopy() throws IOException {
        create(2, "on").form();
        migrateAfterColdCopy(b);
        forgetWatermark(a);

        start(a, b);
        cluster.announce(a);

        assertThat(a.call("promote", Map.of()).out()).contains("cannot promote", "is an old copy");
        assertCannotBePromoted(a);
        cluster.promote(b);
        awaitNote(a, "is an old copy");
        assertThat(b.rows()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaWithWalThatThePrimaryLacksIsCriticalAndKept(boolean overtaken) throws IOException {
        create(2, "on").form();
        migrateAfterColdCopy(b);
        forgetWatermark(a);
        start(a);
        cluster.promote(a);
        a.sql(overtaken ? "create table other as select generate_series(1, 90000)" : "insert into t values (2)");

        start(b);

        awaitNote(b, "that the primary lacks");
        assertThat(b.attribute("findings")).isEqualTo("attention=impossible");
        assertThat(a.sql("select count(*) from pg_stat_replication")).isEqualTo("0");
        b.asOwner("touch data/quorate.clone");
        cluster.awaitSynchronous(b);
    }

    /** The replica's supervisor gets no call, so it notices as little as one of release 0.5.0. */
    @Test
    void thePrimaryStopsCountingAReplicaThatIsAheadOfIt() throws IOException {
        create(2, "strict").form();
        a.succeeds("demote");
        a.succeeds("stop");
        save(a, "data");
        start(a);
        a.succeeds("promote");
        // PostgreSQL itself refuses a replica that is ahead by a whole segment.
        a.sql("create table migration as select generate_series(1, 2000)");
        stop(a);
        putBack(a, "data");
        forgetWatermark(a);
        start(a);
        a.succeeds("promote");
        await().until(() -> a.sql("select flush_lsn > sent_lsn from pg_stat_replication").equals("t"));

        a.call("status", Map.of());

        assertThat(a.attribute("findings")).isEqualTo("attention=impossible");
        assertThat(a.note()).contains(b.name + " has WAL up to");
        assertThat(a.sql("show synchronous_standby_names")).doesNotContain(b.name);
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void anOrderedRollbackTakesATimelineThatTheArchiveLacks(Path programs) throws IOException {
        create(programs, 2, "on");
        cluster.sh("install -d -o postgres archive");
        String file = folder + "/archive/%f";
        Stream.of(a, b).forEach(node -> node.configure("archive_mode = on",
                "archive_command = 'test ! -f " + file + " && cp %p " + file + "'"));
        cluster.form();
        migrateAfterColdCopy(b);

        for (int timeline = 2; timeline <= 4; timeline++) {
            a.asOwner("touch data/quorate.promote");
            start(a, b);
            cluster.promote(a);
            cluster.awaitSynchronous(b);
            assertThat(b.rows()).isEmpty();
            a.sql(MIGRATION);
            String last = a.sql("select pg_walfile_name(pg_switch_wal())");
            assertThat(last).startsWith("0000000" + timeline);
            cluster.checkUntil(() -> cluster.sh("ls archive").contains(last));
            // Each return to the same copy ends timeline 1 with the same partial file, which the cluster sets aside.
            assertThat(a.sql("select last_failed_wal from pg_stat_archiver"))
                    .matches(timeline == 2 ? "" : "|00000001\\w+\\.partial");
            stop(a, b);
            putBack(a, "data");
            if (timeline == 3) {
                a.configure("restore_command = 'cp " + file + " %p'");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void aMemberThatIsRolledBackDoesNotReplaceAFailedPrimary(Path programs) throws IOException {
        create(programs, 2, "strict").form();
        saveRunning(b, "data");
        a.sql("insert into t values (1)");
        b.succeeds("stop");
        a.cutPower();
        putBack(b, "data");

        start(b);

        assertCannotBePromoted(b);
        assertThat(b.note()).matches(POSITIONS);
        start(a);
        cluster.promote(a);
        cluster.awaitSynchronous(b);
        switchOver(a, b);
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void aSnapshotOfTheRunningPrimaryIsRefusedAfterAPowerCut() throws IOException {
        create(2, "on").form();
        saveRunning(a, "data");
        a.sql(MIGRATION);
        long written = Long.parseLong(a.sql("select pg_current_wal_flush_lsn() - '0/0'"));
        cluster.checkUntil(() -> a.snapshot().attributes().stream().anyMatch(one -> one.node().equals(a.name)
                && one.name().endsWith("watermark") && Long.parseLong(one.value().split(" ")[3]) >= written));
        Stream.of(a, b).forEach(Node::cutPower);
        a.asOwner("mv data newest && cp -a saved data");

        start(a);

        assertCannotBePromoted(a);
        assertThat(a.note()).matches(POSITIONS);
        a.succeeds("stop");
        a.asOwner("rm -r data && mv newest data");
        start(a);
        cluster.promote(a);
        assertThat(a.rows()).isEqualTo("1");
    }

    /** The later segments stay in pg_wal, but no replay reaches them. */
    @Test
    void aSnapshotThatIsCopiedOverThePresentFilesIsRefused() throws IOException {
        create(1, "on").form();
        saveRunning(a, "data");
        a.sql(MIGRATION);
        a.sql("select pg_switch_wal()");
        a.sql("insert into t values (2)");
        stop(a);
        a.asOwner("rm saved/postmaster.pid && cp -a saved/. data");

        start(a);

        assertCannotBePromoted(a);
        assertThat(a.note()).matches(POSITIONS);
    }

    @Test
    void anotherNodesDirectoryCountsOnlyOnceItHasFollowed() throws IOException {
        create(2, "on").form();
        stop(a, b);
        cluster.sh("rm -r " + b.data + " && cp -a " + a.data + " " + b.data);

        start(b);

        assertCannotBePromoted(b);
        assertThat(b.note()).contains("is a copy of the directory of " + a.name);
        start(a);
        cluster.promote(a);
        awaitWell(a, b);
    }

    /** All nodes share one file system here, so only the primary can have a tablespace. */
    @ParameterizedTest
    @ValueSource(strings = {"space", "wal"})
    void aPartThatIsMissingOrOlderKeepsTheCopyFromStarting(String part) throws IOException {
        create(1, "on");
        a.asOwner("mkdir space && mv data/pg_wal wal && ln -s $PWD/wal data/pg_wal");
        cluster.form();
        a.sql("create tablespace space location '" + a.root + "/space'");
        a.sql("alter table t set tablespace space");
        cluster.check();
        saveRunning(a, part);
        a.sql("insert into t values (1)");
        stop(a);

        a.asOwner("mv " + part + " unmounted && mkdir " + part);
        start(a);
        assertCannotBePromoted(a);
        assertThat(a.note()).endsWith(part + " is missing or empty; mount it");

        putBack(a, part);
        assertCannotBePromoted(a);
        assertThat(a.note()).contains(part + " is not of the same moment as the data directory");

        a.asOwner("rm -r " + part + " && mv unmounted " + part);
        cluster.promote(a);
        assertThat(a.rows()).isEqualTo("1");
        a.sql("drop table t");
        a.sql("drop tablespace space");
        cluster.check();
        assertThat(a.asOwner("ls space")).isEmpty();
    }

    @Test
    void aTablespaceIsJudgedByItsFilesAndNeedsNoStamp() throws IOException {
        create(1, "on").form();
        a.asOwner("mkdir space");
        a.sql("create tablespace space location '" + a.root + "/space'");
        a.sql("alter table t set tablespace space");
        cluster.check();
        String files = a.asOwner("ls -d space/PG_*");
        saveRunning(a, files);
        a.sql("insert into t values (1)");
        stop(a);
        a.asOwner("mv " + files + " newest && cp -a saved " + files);

        start(a);

        assertCannotBePromoted(a);
        assertThat(a.note()).contains("space is not of the same moment as the data directory");
        a.asOwner("rm -r " + files + " space/quorate.stamp.* && mv newest " + files);
        cluster.promote(a);
        assertThat(a.rows()).isEqualTo("1");
    }

    @Test
    void anOldDataDirectoryReplaysTheNewerWalBesideIt() throws IOException {
        create(1, "on");
        a.asOwner("mv data/pg_wal wal && ln -s $PWD/wal data/pg_wal");
        cluster.form();
        migrateAfterColdCopy();
        forgetWatermark(a);

        start(a);
        cluster.promote(a);

        assertThat(a.rows()).isEqualTo("1");
    }

    @Test
    void aReplicaWhoseWalIsOlderThanItsDataIsCloned() throws IOException {
        create(2, "on").form();
        saveRunning(b, "data/pg_wal");
        a.sql(MIGRATION);
        a.sql("checkpoint");
        String redo = a.sql("select redo_lsn from pg_control_checkpoint()");
        await().until(() -> b.sql("checkpoint; select redo_lsn from pg_control_checkpoint()").equals(redo));
        b.succeeds("stop");
        putBack(b, "data/pg_wal");

        start(b);

        assertThat(b.score()).isNegative();
        cluster.awaitSynchronous(b);
        switchOver(a, b);
        assertThat(b.rows()).isEqualTo("1");
    }

    @Test
    void aCopyMarkedForkedDoesNotHideAServerThatWasWritableByHand() throws IOException {
        create(2, "on").form();
        b.stopReceiving();
        a.cutPower();
        b.cannotStore = true;
        cluster.announce(b);
        assertThat(b.call("promote", Map.of()).status()).isEqualTo(1);
        b.succeeds("stop");
        b.cannotStore = false;
        assertThat(b.asOwner("cat data/quorate.generation")).contains("forked");
        b.asOwner("pg_ctl -s -D data -o \"-c config_file=$PWD/postgresql.conf\" -l by-hand.log start && psql -Xqh $PWD"
                + " -p " + Loopback.PORT + " -c 'insert into t values (1)' && pg_ctl -s -D data stop");

        start(a, b);

        assertCannotBePromoted(a);
        assertThat(a.note()).contains("was promoted by hand");
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }
}
