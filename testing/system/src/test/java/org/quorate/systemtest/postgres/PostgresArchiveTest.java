package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/**
 * The archive over changes of the primary. Its command is the example of PostgreSQL's manual, which takes no file
 * twice.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresArchiveTest extends OnPostgresNodes {
    private int rows;

    private void form(Path programs, int count, boolean restores) throws IOException {
        create(programs, count, "on");
        cluster.sh("install -d -o postgres archive restored; chmod 700 restored");
        String file = folder + "/archive/%f";
        IntStream.rangeClosed(1, count).forEach(id -> cluster.node(id).configure("archive_mode = on",
                "wal_keep_size = 1MB", "archive_command = 'test ! -f " + file + " && cp %p " + file + "'",
                restores ? "restore_command = 'cp " + file + " %p'" : ""));
        cluster.form();
        cluster.check();
        backUp(a);
    }

    private void backUp(Node node) {
        node.asOwner("rm -rf ../restored/* && pg_basebackup -N -c fast -X none -D ../restored -h $PWD -p "
                + Loopback.PORT);
    }

    private void write(Node primary, int segments) {
        for (int segment = 0; segment < segments; segment++) {
            primary.sql("insert into t values (" + ++rows + ")");
            primary.sql("select pg_switch_wal()");
        }
    }

    private void awaitArchiver(Node primary) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !cluster.sh("ls " + primary.data + "/pg_wal/archive_status").contains("ready"));
    }

    /** Restores the backup with the archive alone. */
    private void assertRestoresAll(Node primary) {
        cluster.checkUntil(() -> primary.attribute("archiver").endsWith("busy"));
        write(primary, 1);
        cluster.checkUntil(() -> !cluster.sh("ls " + primary.data + "/pg_wal/archive_status").contains("ready"));
        String answer = a.asOwner("""
                cd ../restored && rm standby.signal && touch recovery.signal
                echo "restore_command = 'cp ../archive/%f %p'" >> postgresql.conf
                trap 'pg_ctl -s -D . stop -m immediate' EXIT
                pg_ctl -s -D . -l log -o "-h '' -k $PWD -F --hot_standby=off" start || exit
                until pg_isready -qh "$PWD"; do pg_ctl -D . status > /dev/null || exit; sleep 0.1; done
                psql -XAth "$PWD" -c 'select count(*) from t'""");
        assertThat(answer).as(cluster::toString).isEqualTo(Integer.toString(rows));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aBacklogOutlastsASwitchoverAndAFailover(Path programs) throws IOException {
        form(programs, 3, false);
        cluster.sh("chmod 555 archive");
        write(a, 6);
        awaitNote(a, "the archiver fails at");
        for (int round = 0; round < 2; round++) {
            Stream.of(a, b, c).forEach(node -> node.sql("checkpoint"));
            cluster.check();
        }
        switchOver(a, b);
        cluster.awaitSynchronous(a, c);
        write(b, 2);
        b.cutPower();
        cluster.promote(c);

        cluster.sh("chmod 755 archive");

        assertRestoresAll(c);
        awaitWell(a, c);
    }

    @Test
    void halfAFileInTheArchiveBlocksNothingAndIsReported() throws IOException {
        form(DEBIAN, 2, true);
        cluster.check();
        a.sql("insert into t values (" + ++rows + ")");
        String segment = a.sql("select pg_walfile_name(pg_current_wal_lsn())");
        a.asOwner("echo half > ../archive/" + segment);
        write(a, 2);
        a.cutPower();
        cluster.promote(b);

        awaitNote(b, "take a new backup");

        b.asOwner("cp data/pg_wal/quorate-refused/" + segment + " ../archive");
        assertRestoresAll(b);
    }

    @Test
    void aSwitchoverOffersNothingTwice() throws IOException {
        form(DEBIAN, 2, false);
        write(a, 3);

        switchOver(a, b);

        assertRestoresAll(b);
        assertThat(b.sql("select failed_count from pg_stat_archiver")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatAFailedPrimaryHasJustArchivedDoesNotBlockTheNext(boolean restores) throws IOException {
        form(DEBIAN, 2, restores);
        cluster.check();
        write(a, 2);
        awaitArchiver(a);
        a.cutPower();

        cluster.promote(b);

        assertRestoresAll(b);
        assertThat(b.note().contains("take a new backup")).as("only a restore_command makes sure").isEqualTo(!restores);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSegmentThatTheNewPrimaryLacksComesFromAnotherNodeOrNeedsABackup(boolean anotherHasIt) throws IOException {
        form(DEBIAN, anotherHasIt ? 3 : 2, true);
        cluster.sh("chmod 555 archive");
        write(a, 1);
        String segment = a.sql("select pg_walfile_name(pg_current_wal_lsn())");
        write(a, 2);
        cluster.checkUntil(() -> b.rows().endsWith("3"));
        Files.delete(b.data.resolve("pg_wal/" + segment));
        a.cutPower();
        cluster.sh("chmod 755 archive");

        cluster.promote(b);

        if (!anotherHasIt) {
            awaitNote(b, "take a new backup");
            backUp(b);
        }
        assertRestoresAll(b);
        awaitWell(b);
    }
}
