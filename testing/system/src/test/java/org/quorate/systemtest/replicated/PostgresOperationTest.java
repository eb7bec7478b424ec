package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** Routine work on the database of docs/postgresql.md, and its recipe for backups, on one cluster. */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostgresOperationTest {
    private static final String CONF = "/etc/postgresql/15/main/conf.d/";
    private static final String LOG = "/var/log/cluster/postgres-main.log";
    private static final String READERS = "192.168.100.31";

    private Nodes nodes;
    private Page backups;
    private int primary;

    @BeforeAll
    void boot(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "pgbackrest", "haproxy");
        backups = Page.of("recipes/pgbackrest.md");
        nodes = new Nodes(folder, "postgres-operation");
        PostgresRecipe.setUp(nodes, "role_port='8008' " + backups.block("xml"));
    }

    @BeforeEach
    void awaitReplicas() {
        primary = nodes.awaitReplicas(SYNCHRONOUS);
    }

    @AfterAll
    void close() throws IOException {
        try (var _ = nodes) {
            nodes = null;
        }
    }

    private int replica() {
        return primary % Nodes.ALL.size() + 1;
    }

    private String sql(int node, String statement) {
        return PostgresRecipe.sql(nodes, node, statement);
    }

    private String check() {
        return nodes.run(primary, "quorate check -t 20").out();
    }

    private void follow(String heading, String variables) {
        for (var command : backups.section(heading)) {
            nodes.sh(switch (command.where()) {
                case "primary" -> primary;
                case "replica" -> replica();
                default -> command.node();
            }, "cd /; " + variables + command.line());
        }
    }

    private void awaitClone(int node) {
        nodes.await("the clone", () -> nodes.run(node, "test -e " + DATA + "/quorate.clone").status() != 0);
        nodes.await("its server", () -> nodes.run(node, "pg_isready").status() == 0);
        awaitReplicas();
    }

    @Test
    @Order(1)
    void oneCommandAppliesAChangedSettingEvenIfItIsALowerLimit() throws IOException {
        try (var commits = new Commits(nodes)) {
            nodes.write(primary, CONF + "limits.conf", "max_connections = 80");
            nodes.await("the findings", () -> check().contains("node" + primary + " has yet to apply max_connections"));
            nodes.await("the difference", () -> check().contains("has its own value of max_connections"));
            Nodes.ALL.forEach(node -> nodes.write(node, CONF + "limits.conf", "max_connections = 80"));

            commits.pauseDuring(() -> nodes.sh(primary, "clusvcadm -R db --rolling"));

            assertThat(Nodes.ALL).allMatch(node -> sql(node, "show max_connections").equals("80"));
            nodes.await("no findings", () -> !check().contains("max_connections"));
            commits.assertNoneLost();
        }
    }

    @Test
    @Order(1)
    void quorateRestartsTheInstancesAsItHasPredicted() throws IOException {
        int before = primary;
        var starts = Nodes.ALL.stream().map(this::startOf).toList();
        try (var commits = new Commits(nodes)) {
            var printed = new StringBuilder();
            commits.pauseDuring(() -> printed.append(nodes.sh(primary, "quorate service restart db")));
            System.out.println(printed);

            awaitReplicas();
            assertThat(primary).isNotEqualTo(before);
            assertThat(printed).contains("switch over, restart on node" + before + ".").containsPattern(
                    "service:db on node" + before + " is interrupted: .*it moves to node");
            assertThat(Nodes.ALL).noneMatch(node -> starts.contains(startOf(node)));
            commits.assertNoneLost();
        }
    }

    private String startOf(int node) {
        return sql(node, "select pg_postmaster_start_time()");
    }

    @Test
    @Order(2)
    void readersFollowAReplicaAndHaproxyFindsBothRoles() throws IOException {
        var page = Page.of(PostgresRecipe.PAGE);
        nodes.addService(page.blocks("xml").getLast());
        nodes.write(1, "/etc/haproxy/db.cfg", page.block("haproxy"));
        nodes.sh(1, "haproxy -D -f /etc/haproxy/db.cfg");
        for (int round = 0; round < 2; round++) {
            nodes.await("readers on a replica", () -> isInRecovery(READERS, 5432).equals("t"));
            nodes.await("the roles", () -> Stream.of(1, 2, 3).allMatch(_ -> isInRecovery("am1", 5000).equals("f")
                    && isInRecovery("am1", 5001).equals("t")));
            int reader = Nodes.ALL.stream().filter(node -> nodes.sh(node, "ip -o address").contains(READERS + "/"))
                    .findFirst().orElseThrow();
            nodes.sh(1, "clusvcadm -r db -m node" + reader);
            awaitReplicas();
        }
    }

    private String isInRecovery(String host, int port) {
        return nodes.run(1, "PGCONNECT_TIMEOUT=2 psql -XAt -U postgres -h " + host + " -p " + port
                + " -c 'select pg_is_in_recovery()'").out().strip();
    }

    @Test
    @Order(3)
    void archivesBacksUpAndClonesFromTheBackup() {
        for (int node : Nodes.ALL) {
            nodes.write(node, "/etc/pgbackrest.conf", backups.block("ini"));
            nodes.write(node, CONF + "archive.conf", backups.block("conf"));
        }
        int before = primary;
        follow("Setting it up", "");
        awaitReplicas();
        assertThat(primary).isNotEqualTo(before);
        follow("Taking a backup", "");
        sql(primary, "create table later as select 1");
        String logged = nodes.sh(replica(), "grep -c 'clone has failed' " + LOG + " || :");

        follow("Cloning a replica from the backup", "");

        awaitClone(replica());
        assertThat(sql(replica(), "table later")).isEqualTo("1");
        assertThat(nodes.sh(replica(), "cat " + DATA + "/backup_label.old")).contains("pgBackRest");
        assertThat(nodes.sh(replica(), "grep -c 'clone has failed' " + LOG + " || :")).isEqualTo(logged);
    }

    @Test
    @Order(4)
    void restoresAPointInTimeAndFailsOverAfterwards() {
        String time = sql(primary, "select now()");
        sql(primary, "delete from later");
        sql(primary, "select pg_switch_wal()");

        follow("Restoring the cluster to a point in time", "TIME='" + time + "'; ");

        awaitReplicas();
        assertThat(Nodes.ALL).allMatch(node -> sql(node, "table later").equals("1"));
        int old = primary;
        nodes.blade(old).powerOff();
        nodes.blade(old).powerOn();
        nodes.await("another primary", () -> !Nodes.shows(nodes.clustat(), old, "primary"));
        awaitReplicas();
        sql(primary, "insert into later values (2)");
        follow("Taking a backup", "");
    }

    @Test
    @Order(5)
    void clonesADatabaseWithATablespaceAgain() {
        Nodes.ALL.forEach(node -> nodes.sh(node, "install -d -o postgres -m 700 /var/lib/space"));
        sql(primary, "create tablespace space location '/var/lib/space'");
        sql(primary, "create table apart tablespace space as select 7");

        nodes.sh(replica(), "touch " + DATA + "/quorate.clone");

        awaitClone(replica());
        assertThat(sql(replica(), "table apart")).isEqualTo("7");
        assertThat(nodes.sh(replica(), "readlink " + DATA + "/pg_tblspc/*; ls /var/lib/space"))
                .matches("/var/lib/space\nPG_15_[0-9]+");
    }

    @Test
    @Order(6)
    void theSupervisorIsSmallAndEndsWithItsInstance() {
        for (int node : Nodes.ALL) {
            String memory = nodes.sh(node, "grep -E '^(Pss|Rss):' /proc/$(cat /run/quorate-postgres/main/supervisor)"
                    + "/smaps_rollup | xargs");
            System.out.println("the supervisor on node" + node + ": " + memory);
            assertThat(Integer.parseInt(memory.replaceFirst(".*Pss: (\\d+).*", "$1"))).isLessThan(45 << 10);
        }

        nodes.sh(primary, "clusvcadm -d db");

        for (int node : Nodes.ALL) {
            nodes.await("no process", () -> nodes.run(node, "pgrep -u postgres").status() == 1);
            assertThat(nodes.sh(node, "ls /run/quorate-postgres")).isEmpty();
        }
    }
}
