package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Violations;

/** The recipe for MariaDB with replicas, while a client commits. */
interface MariadbReplicaCases {
    String DB_ADDRESS = "192.168.100.30";
    String DB_CLIENT = "mariadb -h " + DB_ADDRESS + " -u shop -psecret shop -BNe ";

    ThreeNodes cluster();

    @Test
    default void mariadbFailsOverAndPassesOverABrokenReplica() throws IOException {
        prepareMariadb();
        cluster().follow("mariadb-replicas.md", "Add the service");
        try (var writes = startCommits()) {
            writes.pauseDuring("MariaDB, power cut",
                    () -> cluster().follow("mariadb-replicas.md", "Test the failover"));
            assertNoCommitIsLost(writes);

            cluster().rejoin();
            copyNode1Anew();
            writes.pauseDuring("MariaDB, stop of the cluster software", this::handOver);
            assertNoCommitIsLost(writes);

            failOverWithABrokenReplica(writes);
            assertNoCommitIsLost(writes);
        }
    }

    /** The recipe warns of this agent. If it learns to rule out such a replica, the warning must go. */
    @Test
    default void theAgentMysqlPromotesABrokenReplica() throws IOException {
        prepareMariadb();
        cluster().sh(1, """
                set -e
                quorate service add old instances=all ocf:heartbeat:mysql replication_user=cluster \
                    replication_passwd=secret primary ip address=%s
                quorate service prefer old node1 node2 node3
                quorate service move old node1
                mariadb -e "create database shop; grant all on shop.* to shop identified by 'secret'"
                """.formatted(DB_ADDRESS));
        try (var writes = startCommits()) {
            awaitAllCommitsOn(2);
            breakReplication(2, writes);
            assertThat(cluster().sh(1, "quorate check")).startsWith("OK");

            cluster().node(1).powerOff();

            assertThat(cluster().awaitHolder(DB_ADDRESS)).isEqualTo(2);
            assertThat(writes.lost()).hasSizeGreaterThanOrEqualTo(20);
        }
    }

    /** Follows the preparation, on databases that are as new as the package leaves them. */
    private void prepareMariadb() {
        Needs.programs("mariadbd", "bc");
        cluster().machines().everywhere("rm -rf /var/lib/mysql/* /etc/mysql/mariadb.conf.d/90-cluster.cnf"
                + " && mariadb-install-db --user=mysql --skip-test-db");
        cluster().follow("mariadb-replicas.md", "Prepare");
    }

    /** The page takes node3 for the replica, but either survivor may have been promoted. */
    private void copyNode1Anew() throws IOException {
        String source = "node" + replicas().getLast();
        cluster().follow(Page.of("recipes/mariadb-replicas.md").section("Copy a replica anew"), "node3", source);
        replicas().forEach(this::awaitAllCommitsOn);
    }

    private void handOver() {
        int former = cluster().awaitHolder(DB_ADDRESS);
        cluster().sh(former, "quorate stop --override service-down");
        assertThat(cluster().awaitHolder(DB_ADDRESS)).isNotEqualTo(former);
        cluster().sh(former, "quorate start");
        replicas().forEach(this::awaitAllCommitsOn);
    }

    /** The broken replica is the earlier one in node_list, so it would win a tie. */
    private void failOverWithABrokenReplica(Writes writes) {
        var replicas = replicas();
        breakReplication(replicas.getFirst(), writes);
        // A commit that only the broken replica has received would be lost.
        writes.stop();
        awaitAllCommitsOn(replicas.getLast());

        cluster().node(cluster().awaitHolder(DB_ADDRESS)).powerOff();

        assertThat(cluster().awaitHolder(DB_ADDRESS)).isEqualTo(replicas.getLast());
    }

    private List<Integer> replicas() {
        int primary = cluster().awaitHolder(DB_ADDRESS);
        return Stream.of(1, 2, 3).filter(node -> node != primary).toList();
    }

    private Writes startCommits() throws IOException {
        cluster().client(DB_CLIENT + "'create table numbers (i int primary key); create table words (word text)'")
                .text();
        return new Writes(cluster().machines(), DB_CLIENT + "\"insert into numbers values ($i)\"",
                DB_CLIENT + "'select i from numbers'");
    }

    /** The replica still receives the primary's commits, but one of them fails there, and it applies no later one. */
    private void breakReplication(int node, Writes writes) {
        cluster().sh(node, "mariadb -e 'set sql_log_bin = 0; drop table shop.words'");
        cluster().client(DB_CLIENT + "\"insert into words values ('lost')\"").text();
        cluster().machines().await("the replica has failed",
                () -> cluster().sh(node, "mariadb -e 'show slave status\\G'").contains("Last_SQL_Errno: 1146"));
        writes.awaitMore();
        writes.awaitMore();
    }

    private void awaitAllCommitsOn(int node) {
        String last = "select count(*) from shop.numbers";
        long wanted = Long.parseLong(cluster().client(DB_CLIENT + "'" + last + "'").text());
        cluster().machines().await("node" + node + " has caught up", () -> cluster().node(node)
                .run("mariadb", "-BNe", last).out().lines().anyMatch(count -> Long.parseLong(count) >= wanted));
    }

    private static void assertNoCommitIsLost(Writes writes) {
        Violations.assertNone(writes.lost().stream().map(number -> "the acknowledged commit " + number + " is lost")
                .toList());
    }
}
