package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** Slots on small disks. Each test writes more WAL than a disk has room for. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class PostgresRoomTest extends OnPostgresNodes {
    private static final String ALLOWED = "CRM_meta_allowed_uname";
    private static final String VERSIONS = "org.quorate.systemtest.postgres.PostgresRecoveryTest#oldestAndNewest";

    private final List<Path> mounts = new ArrayList<>();

    @AfterEach
    @Override
    void close() {
        super.close();
        mounts.forEach(mount -> cluster.sh("umount -l " + mount));
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void aRemovedReplicaHasNoSlotOnAnyNode(Path programs) throws IOException {
        formOnSmallDisks(programs);
        cluster.checkUntil(() -> slots(b).contains(slotOf(c)));

        c.succeeds("stop");
        cluster.attributes.put(ALLOWED, a.name + " " + b.name);
        cluster.check();
        cluster.check();

        assertThat(slots(a) + slots(b)).contains(slotOf(b)).doesNotContain(slotOf(c));
        cluster.attributes.remove(ALLOWED);
        c.succeeds("start");
        cluster.awaitSynchronous(c);
        assertThat(slots(a)).contains(slotOf(c));
    }

    @ParameterizedTest
    @MethodSource(VERSIONS)
    void theSlotOfANodeThatIsDownIsNamedAndGivenUpAsTheDataGrows(Path programs) throws IOException {
        formOnSmallDisks(programs);
        c.cutPower();
        Stream.of(a, b).forEach(node -> leaveFree(node, 130));

        var notes = write(170);

        assertThat(notes).anyMatch(note -> note.contains("the slot " + slotOf(c) + " holds"));
        assertThat(slots(a) + slots(b)).doesNotContain(slotOf(c));
        c.succeeds("start");
        cluster.checkUntil(() -> c.rows().equals("1"));
    }

    @Test
    void aReplicaWithLessRoomOutlastsAFailingArchiverAndASlotOfTheUser() throws IOException {
        create(2, "on");
        a.configure("archive_mode = on", "archive_command = false");
        mountSmallDisk(b);
        cluster.form();
        a.sql("select pg_create_physical_replication_slot('barman', true)");
        cluster.checkUntil(() -> slots(b).contains("barman") && slots(b).contains("quorate__archive"));
        leaveFree(b, 130);

        write(170);

        assertThat(a.sql("select slot_name from pg_replication_slots where pg_current_wal_lsn() - restart_lsn > 1.6e8"
                + " order by 1").lines()).containsExactlyInAnyOrder("barman", "quorate__archive");
    }

    @Test
    void aSlotOfTheUserIsNamedAndOutlastsTheClustersOwn() throws IOException {
        formOnSmallDisks(DEBIAN);
        a.sql("select pg_create_physical_replication_slot('barman', true)");
        write(8);
        c.cutPower();
        leaveFree(a, 160);
        String status = "select wal_status from pg_replication_slots where slot_name = 'barman'";

        var notes = write(96);

        assertThat(notes).anyMatch(note -> note.contains("the slot barman holds"));
        assertThat(slots(a)).doesNotContain(slotOf(c));
        assertThat(a.sql(status)).isNotEqualTo("lost");
        write(90);
        assertThat(a.sql(status)).isEqualTo("lost");
    }

    @Test
    void theBoundOfTheUserStaysAndLittleRoomIsReported() throws IOException {
        create(1, "on");
        a.configure("max_slot_wal_keep_size = 10GB");
        mountSmallDisk(a);
        cluster.form();
        awaitWell(a);

        leaveFree(a, 48);

        awaitNote(a, "of 300 MB free");
        assertThat(a.attribute("findings")).isEqualTo("attention");
        assertThat(a.sql("show max_slot_wal_keep_size")).isEqualTo("10GB");
        a.asOwner("rm data/pgsql_tmp.growth");
        awaitWell(a);
    }

    private void formOnSmallDisks(Path programs) throws IOException {
        create(programs, 3, "on");
        Stream.of(a, b, c).forEach(this::mountSmallDisk);
        cluster.form();
    }

    /** The server gets the cluster's default of {@code wal_keep_size}. */
    private void mountSmallDisk(Node node) {
        cluster.sh("cd " + node.root + " && sed -i /wal_keep_size.=.8MB/d postgresql.conf && mv data moved"
                + " && mkdir data && mount -t tmpfs -o size=300m small data");
        mounts.add(node.data);
        cluster.sh("cd " + node.root + " && cp -a moved/. data && chown postgres data && chmod 700 data");
    }

    /** A file stands for the growth of the data. No clone copies it. */
    private void leaveFree(Node node, int megabytes) {
        node.asOwner("fallocate -l " + (node.data.toFile().getUsableSpace() - ((long) megabytes << 20))
                + " data/pgsql_tmp.growth");
    }

    /** Writes WAL, with checks that must all pass, and returns the primary's notes. */
    private List<String> write(int megabytes) {
        var notes = new ArrayList<String>();
        for (int written = 0; written < megabytes; written += 8) {
            a.sql("select pg_logical_emit_message(true, 'x', repeat('x', 1 << 20)) from generate_series(1, 8)");
            cluster.check();
            notes.add(a.note());
        }
        a.sql("insert into t values (1)");
        cluster.check();
        assertThat(a.log() + b.log()).doesNotContain("No space left", "recovers in place");
        return notes;
    }

    private static String slots(Node node) {
        return node.sql("select slot_name from pg_replication_slots");
    }

    private static String slotOf(Node node) {
        return "quorate_" + node.name.replace('.', '_') + "_" + Integer.toHexString(node.name.hashCode());
    }
}
