package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent with the newest version of PostgreSQL. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class NewestPostgresTest extends PostgresAgentTest {
    @Override
    Path programs() {
        return NEWEST;
    }

    @Test
    void aMajorUpgradeAsTheManualDescribesIt() throws IOException {
        cluster = new PostgresNodes(folder, DEBIAN, 2);
        a = cluster.node(1);
        b = cluster.node(2);
        cluster.form();
        // pg_upgrade passes over a table that was created in single-user mode.
        a.sql("drop table t; create table t as select 1 as i");
        a.succeeds("demote");
        Stream.of(a, b).forEach(node -> node.succeeds("stop"));

        a.asOwner("mv data old && rm old/standby.signal && " + NEWEST + "/initdb -N --wal-segsize=1 --no-data-checksums"
                + " --auth-local=peer --auth-host=reject -D data && " + NEWEST + "/pg_upgrade -N -b " + DEBIAN
                + " -d old -D data && touch data/quorate.promote");
        b.asOwner("rm -r data");
        cluster.attributes.put("bindir", NEWEST.toString());
        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.promote(a);

        cluster.awaitSynchronous(b);
        assertThat(b.rows()).isEqualTo("1");
        assertThat(b.sql("show server_version")).doesNotStartWith("15");
    }

    @Test
    void aLogicalSlotSurvivesTwoFailovers() throws IOException {
        create(2, "on");
        Stream.of(a, b).forEach(node -> node.configure("wal_level = logical"));
        cluster.form();
        a.sql("select pg_create_logical_replication_slot('consumer', 'test_decoding', false, false, true)");
        String changes = "select string_agg(data, ' ') from pg_logical_slot_get_changes('consumer', null, null)"
                + " where data like 'table%'";

        for (var pair : List.of(List.of(a, b), List.of(b, a))) {
            var primary = pair.getFirst();
            var replica = pair.getLast();
            // PostgreSQL completes the copy once the consumer has passed what the standby has kept.
            cluster.checkUntil(() -> {
                primary.sql("select pg_log_standby_snapshot()");
                primary.sql(changes, 5);
                return replica.sql("select synced and not temporary from pg_replication_slots where database is not"
                        + " null", 5).out().equals("t\n") && !primary.sql("show synchronized_standby_slots").isEmpty();
            });
            primary.sql("insert into t values (" + (primary == a ? 1 : 2) + ")");
            primary.succeeds("demote");
            cluster.promote(replica);

            assertThat(replica.sql(changes)).endsWith("INSERT: i[integer]:" + (primary == a ? 1 : 2));
            cluster.awaitSynchronous(primary);
        }
    }
}
