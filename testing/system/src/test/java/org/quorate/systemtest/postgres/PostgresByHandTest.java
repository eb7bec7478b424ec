package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.postgres.PostgresNodes.Node;
import org.quorate.testing.Loopback;

/** Servers that an administrator restarts and promotes while no check runs, as in a pause. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class PostgresByHandTest extends OnPostgresNodes {
    private static void restartAndPromote(Node node) {
        node.asOwner("pg_ctl -D data stop; pg_ctl -D data -l log -o --config_file=$PWD/postgresql.conf start"
                + " && pg_ctl -D data promote");
    }

    private static int monitor(Node node) {
        return node.call("monitor", Map.of()).status();
    }

    @Test
    void aPrimaryThatWasPromotedByHandKeepsItsCommitsThroughAPowerCut() throws IOException {
        create(2, "on").form();
        b.stopReceiving();
        restartAndPromote(a);
        a.sql("insert into t values (1)");

        assertThat(monitor(a)).isEqualTo(1);
        a.cutPower();
        assertCannotBePromoted(b);

        a.succeeds("start");
        cluster.promote(a);
        cluster.awaitSynchronous(b);
        cluster.checkUntil(() -> b.rows().equals("1"));
        assertThat(b.log()).containsOnlyOnce("supervisor: cloning");

        b.asOwner("pg_ctl -D data -l log restart");
        assertThat(b.call("monitor", Map.of()).out()).contains("a server that the cluster did not start");
        assertThat(b.score()).isNegative();
    }

    @Test
    void aReplicaThatHasFollowedItWaitsEvenIfNoCheckSawThePromotion() throws IOException {
        create(2, "on").form();
        restartAndPromote(a);
        a.sql("insert into t values (1)");
        await().atMost(Duration.ofSeconds(60)).until(() -> b.rows().equals("1"));
        b.hangReceiver();
        a.sql("insert into t values (2)");
        Stream.of(b, a).forEach(Node::cutPower);

        b.succeeds("start");
        assertCannotBePromoted(b);

        a.succeeds("start");
        cluster.promote(a);
        cluster.checkUntil(() -> b.rows().equals("1 2"));
        assertThat(b.log()).containsOnlyOnce("supervisor: cloning");
    }

    @Test
    void aSwitchoverByHandIsAdopted() throws IOException {
        create(3, "on").form();
        a.sql("insert into t values (1)");
        a.asOwner("pg_ctl -D data stop");
        restartAndPromote(b);
        b.sql("insert into t values (2)");

        assertThat(Stream.of(b, c, a).map(PostgresByHandTest::monitor)).containsExactly(8, 0, 1);
        assertThat(b.score()).isNotNegative();
        a.succeeds("demote");
        a.restart();
        cluster.promote(b);

        cluster.awaitSynchronous(a, c);
        cluster.checkUntil(() -> a.rows().equals("1 2") && c.rows().equals("1 2"));
        assertThat(b.sql("show wal_log_hints")).isEqualTo("on");
        assertThat(a.log()).doesNotContain("cloning");
    }

    @Test
    void aReplicaThatWasPromotedTooEarlyAndCouldNotCommitIsSetAside() throws IOException {
        create(2, "on").form();
        b.asOwner("pg_ctl -D data promote");
        a.asOwner("pg_ctl -D data stop");

        assertThat(Stream.of(b, a).map(PostgresByHandTest::monitor)).containsExactly(8, 1);
        a.succeeds("demote");
        assertThat(b.call("promote", Map.of()).out()).contains("lacks WAL that " + a.name + " has");
        b.succeeds("demote");
        Stream.of(b, a).forEach(Node::restart);

        cluster.promote(a);
        a.sql("insert into t values (1)");
        assertThat(b.note()).contains("move its content away");
    }

    @Test
    void anOldBackupThatWasPromotedDuringAStopNeedsADecision() throws IOException {
        create(2, "on").form();
        a.asOwner("pg_basebackup -h $PWD -p " + Loopback.PORT + " -c fast -N -D backup");
        a.sql("insert into t values (1)");
        a.succeeds("demote");
        Stream.of(a, b).forEach(node -> node.succeeds("stop"));
        assertThat(monitor(a)).isEqualTo(7);
        a.asOwner("rm -r data && mv backup data");
        restartAndPromote(a);
        a.sql("insert into t values (2)");
        assertThat(monitor(a)).isEqualTo(1);
        assertThat(a.root.resolve("run/quorate-postgres/db")).as("a probe changes nothing").doesNotExist();

        Stream.of(a, b).forEach(node -> node.succeeds("start"));
        cluster.checkUntil(() -> a.note().contains("lacks WAL that " + b.name + " has; create quorate.promote"));
        assertCannotBePromoted(a);
        a.succeeds("stop");
        assertCannotBePromoted(b);

        b.asOwner("touch data/quorate.promote");
        cluster.promote(b);
        assertThat(b.rows()).isEqualTo("1");
    }
}
