package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.PAGE;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** The needs of a database's clients: their slots and unlogged tables, and the port that their load balancer asks. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostgresClientsTest {
    private static final String SLOTS = "select slot_name from pg_replication_slots where slot_type = 'logical'";
    private static final String CURL = "curl --noproxy '*' -s ";
    private static final Path PATRONI_SAMPLE = Path.of("/usr/share/doc/patroni/examples/haproxy.cfg");

    private Nodes nodes;

    @BeforeAll
    void boot(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "haproxy", "patroni", "nft", "curl");
        nodes = new Nodes(folder, "postgres-clients");
        PostgresRecipe.setUp(nodes, "role_port='8008' settings='wal_level=logical'");
    }

    @AfterAll
    void close() throws IOException {
        try (var _ = nodes) {
            nodes = null;
        }
    }

    private String quorate(int status, String words) {
        var output = nodes.run(3, "exec 2>&1; quorate " + words);
        System.out.println("# quorate " + words + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    private void createSlotAndTable(int node) {
        sql(nodes, node, "create unlogged table if not exists cache (i int); insert into cache values (1)");
        sql(nodes, node, "select pg_create_logical_replication_slot('orders', 'pgoutput') where not exists (" + SLOTS
                + ")");
    }

    @Test
    @Order(1)
    void noCommandLosesASlotUnasked() throws IOException {
        createSlotAndTable(1);

        for (String command : List.of("service restart db", "service move db node2", "service ban db node1",
                "node drain node1", "node fence node1", "postgres set db max_connections=120",
                "service set db main max_lag=32", "service set db main never_primary=node3")) {
            assertThat(quorate(4, command)).contains("loses the replication slot orders", "--in-place",
                    "empties the unlogged table postgres.public.cache");
        }
        assertThat(nodes.run(1, "exec 2>&1; quorate stop node1").out()).contains("nothing was changed", "slot orders");
        assertThat(quorate(1, "check -v -t 20")).contains("Only the primary of db has the replication slot orders",
                "postgres.public.cache");
        assertThat(nodes.run(3, "exec 2>&1; quorate drill db --force --timeout 5s").out()).contains("slot orders");
        quorate(0, "node drain -n node2");

        String started = "sed -n 3p " + DATA + "/postmaster.pid";
        var before = Nodes.ALL.stream().map(node -> nodes.sh(node, started)).toList();
        for (var command : Page.of(PAGE).section("What a switchover loses")) {
            command.assertShownIn(nodes.run(command.node(), "exec 2>&1; " + command.line()).out());
        }
        assertThat(Nodes.ALL.stream().map(node -> nodes.sh(node, started))).doesNotContainAnyElementsOf(before);
        quorate(0, "postgres set db max_connections=120 --in-place");
        assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
        assertThat(sql(nodes, 1, "select (" + SLOTS + "), (table cache), current_setting('max_connections')"))
                .isEqualTo("orders|1|120");

        quorate(0, "service stop db");
        assertThat(quorate(4, "service start db node2")).contains("slot orders");
        quorate(0, "service start db");
        assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
        assertThat(sql(nodes, 1, SLOTS)).isEqualTo("orders");
    }

    @Test
    @Order(2)
    void anAcceptedLossLetsADrillRunAndCoversNoOtherSlot() {
        createSlotAndTable(1);
        nodes.awaitCheck(3, "slot orders");
        quorate(0, "accept slot-only-on-primary db --for 1h --reason 'it takes a new snapshot'");
        assertThat(quorate(4, "service move db node2")).contains("accept unlogged-tables db");
        quorate(0, "accept unlogged-tables db --for 1h --reason 'it is a cache'");
        sql(nodes, 1, "select pg_create_logical_replication_slot('other', 'pgoutput')");
        assertThat(quorate(4, "service move db node2")).contains("slot orders, as cluster.conf accepts",
                "because a new primary of service:db loses the replication slot other");
        sql(nodes, 1, "select pg_drop_replication_slot('other')");

        assertThat(quorate(0, "drill db --node node2 --force")).contains("All steps have passed");

        assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
        assertThat(sql(nodes, 1, "table cache")).isEmpty();
        quorate(0, "accept slot-only-on-primary --withdraw");
        quorate(0, "accept unlogged-tables --withdraw");
    }

    @Test
    @Order(3)
    void patronisLoadBalancerFollowsAFailoverThatASlotDoesNotHoldUp() throws IOException {
        createSlotAndTable(1);
        nodes.write(3, "/etc/haproxy/db.cfg", Files.readString(PATRONI_SAMPLE).replaceAll("(?m)^ *server .*\n", "")
                + "server 1 node1:5432 check port 8008\nserver 2 node2:5432 check port 8008\n"
                + "server 3 node3:5432 check port 8008");
        nodes.sh(3, "haproxy -D -f /etc/haproxy/db.cfg");
        nodes.awaitCheck(3, "slot orders");
        for (String method : List.of("-X GET", "-I", "-X OPTIONS")) {
            assertThat(Stream.of("node1:8008/", "node2:8008/leader", "node2:8008/read-only", "node2:8008/health")
                    .map(url -> nodes.sh(3, CURL + "-o /dev/null -w '%{http_code}' " + method + " " + url)))
                    .containsExactly("200", "503", "200", "200");
        }

        nodes.blade(1).powerOff();

        nodes.await("a writer", () -> Nodes.ALL.stream().allMatch(_ -> nodes.run(3, "PGCONNECT_TIMEOUT=2 psql -XAt"
                + " -U postgres -h node3 -p 5000 -c 'select pg_is_in_recovery()'").out().strip().equals("f")));
        nodes.blade(1).powerOn();
        nodes.awaitReplicas(SYNCHRONOUS);
    }

    @Test
    @Order(4)
    void aSilentPortIsReportedOrRepaired() {
        int primary = nodes.awaitReplicas(SYNCHRONOUS);
        int replica = primary % Nodes.ALL.size() + 1;
        nodes.sh(primary, "nft 'add table inet fault; add chain inet fault input"
                + " { type filter hook input priority 0; }; add rule inet fault input tcp dport 8008 drop'");
        // Another program takes the replica's port while its supervisor is gone.
        nodes.write(replica, "/tmp/other.cfg", "listen other\nbind :8008\nmode http\nhttp-request return status 200");
        nodes.sh(replica, "until haproxy -q -dR -D -p /tmp/other.pid -f /tmp/other.cfg; do"
                + " kill -s KILL $(cat /run/quorate-postgres/main/supervisor) || true; done");

        nodes.awaitCheck(3, "cannot listen on role_port 8008 (Address already in use)");
        nodes.awaitCheck(3, "open 8008/tcp in the firewall");
        quorate(1, "check -t 20");

        nodes.sh(primary, "nft delete table inet fault");
        nodes.sh(replica, "kill $(cat /tmp/other.pid)");
        nodes.await("two ports that answer", () -> !nodes.clustat().contains("role_port"));
        nodes.sh(primary, CURL + "-f node" + replica + ":8008/replica");
    }

    @Test
    @Order(5)
    void noPromotionIsPredictedAfterThePrimaryAndAMemberFail() {
        nodes.write(3, "/tmp/five.conf", "<cluster name='five' config_version='1'><clusternodes>"
                + String.join("", Stream.of(1, 2, 3, 4, 5).map(id -> ("<clusternode name='a%d' nodeid='%d'><fence>"
                        + "<method name='1'><device name='d' port='%d'/></method></fence></clusternode>")
                        .formatted(id, id, id)).toList())
                + "</clusternodes><fencedevices><fencedevice name='d' agent='fence_dummy'/></fencedevices><rm>"
                + "<service name='db' instances='all'><postgres name='main' data='/d'/><primary/></service></rm>"
                + "</cluster>");

        assertThat(quorate(0, "check --offline --draft /tmp/five.conf --if-down a1")).contains("a2");
        assertThat(quorate(2, "check --offline --draft /tmp/five.conf --if-down a1,a2"))
                .contains("No replica can be promoted");
    }
}
