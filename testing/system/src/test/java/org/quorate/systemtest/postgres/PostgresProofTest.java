package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** The last copy of a commit outlives damaged WAL and a wrong election, and a good copy is not condemned. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresProofTest extends OnPostgresNodes {
    private static final long SEGMENT = 1 << 20;
    private static final int BLOCK = 4096;
    private static final String TIME = "20[0-9-]+T[0-9:]+Z";
    private static final String COUNT = "select count(*) from t";

    /** The test gets the programs of each of the two versions. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    @interface OnOldestAndNewest {}

    static Stream<Path> oldestAndNewest() {
        return Stream.of(DEBIAN, NEWEST);
    }

    private void createQuiet(Path programs, int count) throws IOException {
        create(programs, count, "on");
        IntStream.rangeClosed(1, count).forEach(id -> cluster.node(id).configure("autovacuum = off"));
        cluster.form();
    }

    private static void commit(Node node, int count) {
        node.sql("do $$ begin for i in 1.." + count + " loop insert into t values (i); commit; end loop; end $$");
    }

    private static long position(Node primary) {
        return Long.parseLong(primary.sql("select pg_current_wal_flush_lsn() - '0/0'"));
    }

    /** Commits 300 rows in a segment of their own, and returns the position of a block in their middle. */
    private long commitAroundABlock() {
        a.sql("select pg_switch_wal()");
        commit(a, 300);
        return position(a) / BLOCK * BLOCK - 3 * BLOCK;
    }

    private static void zero(Node node, long position, long bytes) {
        node.asOwner("dd if=/dev/zero of=data/pg_wal/%08X%016X bs=1 seek=%d count=%d conv=notrunc status=none"
                .formatted(1, position / SEGMENT, position % SEGMENT, bytes));
    }

    private static void forgetWatermark(Node node) {
        node.write(node.name, "postgres-db-watermark", true, Optional.empty());
    }

    private String record() {
        return a.snapshot().attributes().stream().filter(one -> one.name().equals("postgres-db-record")).findFirst()
                .orElseThrow().value();
    }

    private void impose(String record) {
        a.write("", "postgres-db-record", true, Optional.of(record));
    }

    private void assertKept(Node node, String sides) {
        awaitNote(node, "is kept");
        assertThat(node.note()).matches(".*: after the fork at 0/\\w+, " + sides + "; save what you need, and then"
                + " 'quorate postgres clone' replaces this copy");
        assertThat(node.attribute("findings")).isEqualTo("attention=impossible");
    }

    /** As the manual says: on a copy of the directory. */
    private static String savedFrom(Node node, String query) {
        return node.asOwner("cp -a data rescue && pg_ctl -s -D rescue -l rescue.log -o \"-c config_file=$PWD/"
                + "postgresql.conf -c listen_addresses= -p 5433\" start && psql -XqAt -h $PWD -p 5433 -c '" + query
                + "'; pg_ctl -s -D rescue stop; rm -r rescue");
    }

    /** Both become the primary of timeline 2 at the same position, and the values of a's abandoned history win. */
    private void forkAtOnePosition(Path programs) throws IOException {
        createQuiet(programs, 2);
        String known = record();
        Stream.of(b, a).forEach(Node::cutPower);
        startAsPrimary(a);
        commit(a, 7);
        String abandoned = record();
        a.cutPower();
        impose(known);
        startAsPrimary(b);
        commit(b, 111);
        b.cutPower();
        impose(abandoned);
        startAsPrimary(a);
    }

    private void startAsPrimary(Node node) {
        node.succeeds("start");
        cluster.promote(node);
    }

    /** The primary writes so much that it removes all WAL that it has now. */
    private void outrun(Node primary) {
        String segment = primary.sql("select pg_walfile_name(pg_current_wal_lsn())");
        primary.sql("alter system set max_slot_wal_keep_size = '4MB'");
        primary.sql("select pg_reload_conf()");
        cluster.check();
        IntStream.range(0, 14).forEach(_ ->
                primary.sql("select pg_logical_emit_message(true, 'x', ''), pg_switch_wal()"));
        primary.sql("checkpoint");
        assertThat(primary.asOwner("ls data/pg_wal")).doesNotContain(segment);
    }

    @OnOldestAndNewest
    void aTimelineOfTheSameNameIsKeptWhenThePrimaryHasRemovedTheWal(Path programs) throws IOException {
        forkAtOnePosition(programs);
        cluster.check();
        outrun(a);

        b.succeeds("start");

        assertKept(b, b.name + " has 111 commits from .* and WAL that was not read");
        assertThat(savedFrom(b, COUNT)).isEqualTo("111");
    }

    /** Neither copy has the beginning of their timeline any more. */
    @OnOldestAndNewest
    void anOldPrimaryIsClonedByItselfWhenThePrimaryHasRemovedTheWal(Path programs) throws IOException {
        createQuiet(programs, 2);
        switchOver(a, b);
        cluster.awaitSynchronous(a);
        outrun(b);
        cluster.awaitSynchronous(a);
        commit(b, 3);
        b.cutPower();
        cluster.promote(a);
        outrun(a);

        b.succeeds("start");

        cluster.awaitSynchronous(b);
        assertThat(b.rows()).isEqualTo("1 2 3");
        assertThat(b.log()).doesNotContain("is kept");
    }

    @OnOldestAndNewest
    void theCommitsSinceAForcedStartOutliveTheReturnOfTheAbandonedHistory(Path programs) throws IOException {
        forkAtOnePosition(programs);

        b.succeeds("start");

        // A new supervisor gives its role the password again, in a commit of its own.
        assertKept(b, b.name + " has 111 commits from " + TIME + " to " + TIME + ", and " + a.name
                + " has [78] commits from " + TIME + " to " + TIME);
        b.restart();
        awaitNote(b, "is kept");
        assertThat(savedFrom(b, COUNT)).isEqualTo("111");
        b.asOwner("touch data/quorate.clone");
        cluster.awaitSynchronous(b);
        assertThat(b.sql(COUNT)).isEqualTo("7");
    }

    /** The primary's clock is an hour ahead, so its order seems to follow the commits that the copy has made since. */
    @Test
    void aSlowClockDoesNotLetAnOrderGiveUpLaterCommits() throws IOException {
        var ordered = Instant.now().plus(Duration.ofHours(1));
        forkAtOnePosition(DEBIAN);
        a.asOwner("echo 1 " + position(a) + " " + ordered.toEpochMilli() + " > data/quorate.ordered");
        a.sql("""
                create function public.clock_timestamp() returns timestamptz
                    return pg_catalog.clock_timestamp() + interval '1 hour';
                alter role quorate_replication set search_path = public, pg_catalog""");

        b.succeeds("start");

        assertKept(b, b.name + " has 111 commits from .*");
    }

    /** The record hides the member that has confirmed the last commits. */
    @OnOldestAndNewest
    void aReplicaThatHasConfirmedCommitsIsKeptIfTheElectionPassesItOver(Path programs) throws IOException {
        createQuiet(programs, 3);
        b.stopReceiving();
        a.sql("begin; insert into t values (0); commit");
        commit(a, 4);
        a.cutPower();

        impose(record().replace(" " + c.name, ""));
        cluster.promote(b);

        assertKept(c, c.name + " has 5 commits from .*, and " + b.name + " has (no commits|1 commit of .*)");
        assertThat(savedFrom(c, COUNT)).isEqualTo("5");
    }

    /** The replica's disk has lost its last writes without a trace, and no stored value shows that. */
    @OnOldestAndNewest
    void anOldPrimaryIsKeptIfItsReplicaHasLostConfirmedCommits(Path programs) throws IOException {
        createQuiet(programs, 2);
        a.sql("select pg_switch_wal()");
        commit(a, 1);
        long lost = position(a);
        commit(a, 20);
        long end = position(a);
        cluster.checkUntil(() -> Long.parseLong(a.asOwner("sed -n 's/^1 //p' data/pgsql_tmp.quorate-confirmed"))
                >= end);
        Stream.of(b, a).forEach(Node::cutPower);
        zero(b, lost, 5 * BLOCK);
        forgetWatermark(b);

        startAsPrimary(b);
        a.succeeds("start");

        assertKept(a, a.name + " has 20 commits from .*");
        assertThat(savedFrom(a, COUNT)).isEqualTo("21");
    }

    @Test
    void aStandbyThatIsPromotedByHandAfterItsFailedPromotionIsKept() throws IOException {
        createQuiet(DEBIAN, 2);
        a.cutPower();
        b.cannotStore = true;
        cluster.announce(b);
        assertThat(b.call("promote", Map.of()).status()).isEqualTo(1);
        b.cannotStore = false;
        b.restart();
        a.succeeds("start");
        a.succeeds("promote");

        b.asOwner("pg_ctl -s -D data promote");
        b.sql("set synchronous_commit = local; insert into t values (1)");
        b.restart();

        assertKept(b, b.name + " has 1 commit of .*");
    }

    @OnOldestAndNewest
    void anOldPrimaryWhoseLastCommitsWereWaitingIsRewoundByItself(Path programs) throws IOException {
        createQuiet(programs, 2);
        commit(a, 3);

        failOverWhileACommitWaits();

        assertThat(a.rows()).isEqualTo("1 2 3");
        assertThat(a.log()).contains("rewinding").doesNotContain("is kept", "cloning " + a.data);
    }

    /** Returns once the old primary follows the new one. */
    private void failOverWhileACommitWaits() {
        b.stopReceiving();
        assertThat(a.sql("insert into t values (0)", 1).status()).isNotZero();
        a.cutPower();
        cluster.promote(b);
        a.succeeds("start");
        cluster.awaitSynchronous(a);
    }

    @OnOldestAndNewest
    void aDamagedReplicaThatBootsFirstIsNotPromoted(Path programs) throws IOException {
        createQuiet(programs, 2);
        long block = commitAroundABlock();
        Stream.of(b, a).forEach(Node::cutPower);
        zero(b, block, BLOCK);
        forgetWatermark(b);

        b.succeeds("start");
        assertCannotBePromoted(b);
        assertThat(b.note()).matches(".* has damaged WAL: its replay ends at 0/\\w+, but there are \\d+ commits .*");

        assertRepairedFromOldPrimary();
    }

    @OnOldestAndNewest
    void aRunningReplicaIsNotPromotedOverDamageThatItHasYetToReplay(Path programs) throws IOException {
        createQuiet(programs, 2);
        b.sql("select pg_wal_replay_pause()");
        await().until(() -> b.sql("select pg_get_wal_replay_pause_state()").equals("paused"));
        long block = commitAroundABlock();
        a.cutPower();
        zero(b, block, BLOCK);

        assertCannotBePromoted(b);
        assertThat(b.log()).contains("has damaged WAL: its replay ends at");

        assertRepairedFromOldPrimary();
    }

    private void assertRepairedFromOldPrimary() {
        startAsPrimary(a);
        cluster.awaitSynchronous(b);
        assertThat(b.sql(COUNT)).isEqualTo("300");
    }

    private void crashWithZeros(Path programs, int blocks) throws IOException {
        createQuiet(programs, 2);
        long block = commitAroundABlock();
        PostgresRecoveryTest.killBackend(a);
        zero(a, block, (long) blocks * BLOCK);
    }

    @OnOldestAndNewest
    void aCrashedPrimaryWithADamagedBlockFailsOver(Path programs) throws IOException {
        crashWithZeros(programs, 1);

        assertFailsOver("commits from");
    }

    /** Only the replica knows of those commits. */
    @OnOldestAndNewest
    void aCrashedPrimaryThatHasLostItsLastBlocksFailsOver(Path programs) throws IOException {
        crashWithZeros(programs, 10);

        assertFailsOver(b.name + " has received");
    }

    private void assertFailsOver(String evidence) {
        var check = a.call("status", Map.of());
        assertThat(check.status()).as(check.out()).isEqualTo(1);
        assertThat(check.out()).contains("not recovered in place", "has damaged WAL", evidence);
        a.succeeds("demote");
        a.restart();
        cluster.promote(b);
        cluster.awaitSynchronous(a);
        assertThat(Stream.of(a, b).map(node -> node.sql(COUNT))).containsOnly("300");
    }

    /** A promotion repeats the fork's page in the rest of its segment, and the rewind brings that file along. */
    @OnOldestAndNewest
    void aRewoundReplicaIsNotCondemnedForThePageOfTheFork(Path programs) throws IOException {
        createQuiet(programs, 2);
        commitUntilOffset(a, 6000);
        failOverWhileACommitWaits();
        commit(b, 100);
        commitUntilOffset(b, 100);

        a.restart();

        cluster.awaitSynchronous(a);
        assertThat(a.log()).contains("rewinding").doesNotContain("damaged WAL", "cloning " + a.data);
    }

    /** Until the WAL ends a little behind this offset in a page. */
    private static void commitUntilOffset(Node primary, int offset) {
        primary.sql("do $$ begin loop insert into t values (0); commit; exit when (pg_current_wal_insert_lsn() - '0/0')"
                + " % 8192 - " + offset + " between 0 and 500; end loop; end $$");
    }

    /** The old content of a recycled file follows the end, and looks like the length of a record. */
    @Test
    void aReplicaWhoseWalEndsJustBeforeTheEndOfAPageFollowsAgain() throws IOException {
        createQuiet(DEBIAN, 2);
        // A message takes about 55 bytes more than its text, and a commit 34. The commit flushes all of it.
        a.sql("""
                do $$ declare room int; begin perform pg_current_xact_id(); loop
                    room := 8184 - 40 - (pg_current_wal_insert_lsn() - '0/0') % 8192;
                    exit when room = 0;
                    perform pg_logical_emit_message(false, '', repeat('x', case when room between 56 and 200
                        then room - 55 else 1 end));
                end loop; end $$""");
        long end = position(a);
        assertThat(end % 8192).isEqualTo(8184);
        await().until(() -> Long.parseLong(b.sql("select pg_last_wal_replay_lsn() - '0/0'")) >= end);
        b.succeeds("stop");
        b.asOwner("printf 'old data' | dd of=data/pg_wal/%08X%016X bs=1 seek=%d conv=notrunc status=none"
                .formatted(1, end / SEGMENT, end % SEGMENT));

        b.succeeds("start");

        awaitWell(a, b);
        assertThat(b.log()).doesNotContain("that the primary lacks");
    }

    @Test
    void aReadOnlyLookLeavesATablespaceWithAnUnloggedTableFit() throws IOException {
        create(1, "on").form();
        a.asOwner("mkdir space");
        a.sql("create tablespace space location '" + a.root + "/space'");
        a.sql("create unlogged table cache tablespace space as select 1");
        cluster.check();
        a.succeeds("demote");
        a.succeeds("stop");

        a.asOwner("pg_ctl -s -D data -o \"-c config_file=$PWD/postgresql.conf\" -l by-hand.log start"
                + " && pg_ctl -s -D data stop");
        a.succeeds("start");

        assertThat(a.note()).doesNotContain("not of the same moment");
        cluster.promote(a);
    }
}
