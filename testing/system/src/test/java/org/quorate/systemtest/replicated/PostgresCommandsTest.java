package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.PAGE;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** {@code quorate postgres}, and the faults that need a whole cluster. node1 has its data on a disk of its own. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostgresCommandsTest {
    private static final String HBA = "/etc/postgresql/15/main/pg_hba.conf";

    private Nodes nodes;
    private LoopDevice disk;
    private Commits commits;
    private Path folder;
    private int primary;
    private int replica;

    @BeforeAll
    void boot(@TempDir Path shared) throws Exception {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "fsfreeze");
        folder = shared;
        disk = LoopDevice.create(folder.resolve("disk"));
        nodes = new Nodes(folder, "postgres-commands");
        nodes.awaitBoot();
        disk.resize("1G");
        Output.of(Duration.ofMinutes(1), List.of("mkfs.ext4", "-qF", disk.path().toString())).text();
        nodes.sh(1, "cp -a " + DATA + " /var/tmp/data; mount " + disk.path() + " " + DATA + "; cp -aT /var/tmp/data "
                + DATA);
        PostgresRecipe.setUp(nodes, "stall_timeout='40'");
        commits = new Commits(nodes);
    }

    @BeforeEach
    void awaitReplicas() {
        primary = nodes.awaitReplicas(SYNCHRONOUS);
        replica = primary % Nodes.ALL.size() + 1;
    }

    @AfterAll
    void close() throws Exception {
        try (var _ = disk; var _ = nodes; var _ = commits) {
            nodes = null;
        }
    }

    private String quorate(int status, String words) {
        var output = nodes.run(3, "exec 2>&1; quorate " + words);
        System.out.println("# quorate " + words + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    private void assertEverywhere(String query, String result) {
        assertThat(Nodes.ALL.stream().map(node -> sql(nodes, node, query))).containsOnly(result);
    }

    @Test
    @Order(1)
    void oneCommandTriesAndAppliesSettings() throws IOException {
        assertThat(quorate(2, "postgres set db work_mem=64mb")).hasLineCount(1).contains("Valid units")
                .doesNotContain("from-cluster");
        assertThat(quorate(4, "service set db main 'hba=host all all 10.0.0.1 md5'")).contains("node2", "IP mask");
        for (var command : Page.of(PAGE).section("Settings and access rules")) {
            command.assertShownIn(quorate(0, command.line().substring("quorate ".length())));
        }

        assertEverywhere("select current_setting('work_mem'), current_setting('max_connections') from pg_hba_file_rules"
                + " where address = '10.0.0.0'", "64MB|200");
        awaitReplicas();
        quorate(0, "postgres set db max_connections= work_mem=");
        assertEverywhere("select current_setting('work_mem'), current_setting('max_connections')", "4MB|100");
        commits.assertNoneLost();
    }

    @Test
    @Order(2)
    void aSwitchoverThatWouldLockTheReplicasOutNeedsForce() {
        nodes.sh(replica, "sed -i '1i host replication all all reject' " + HBA + "; pg_ctlcluster 15 main reload");
        nodes.awaitCheck(1, "cannot log in to this server");

        assertThat(quorate(4, "service move db node" + replica)).contains("not ready for a switchover");
        assertThat(quorate(0, "node drain -n node" + primary)).contains("it moves to node" + (6 - primary - replica));

        nodes.sh(replica, "sed -i 1d " + HBA + "; pg_ctlcluster 15 main reload");
    }

    @Test
    @Order(2)
    void aRollingRestartEndsAtTheFirstNodeWithBrokenFiles() {
        String file = "/etc/postgresql/15/main/conf.d/typo.conf";
        Nodes.ALL.forEach(node -> nodes.write(node, file, "shared_preload_libraries = 'typo'"));

        assertThat(quorate(1, "service restart db")).containsOnlyOnce("Step: ").contains("typo");

        Nodes.ALL.forEach(node -> nodes.sh(node, "rm " + file));
    }

    @Test
    @Order(3)
    void clonesAReplicaWhoseSupervisorNeedsAPassword() {
        sql(nodes, primary, "alter role postgres password 'secret'");
        nodes.sh(replica, "echo localhost:5432:postgres:postgres:secret | install -o postgres -m 600 /dev/stdin"
                + " ~postgres/.pgpass; sed -i '1i local all postgres scram-sha-256' " + HBA + "; touch " + DATA
                + "/old");
        quorate(2, "postgres clone db node" + primary);
        quorate(2, "postgres promote db node" + replica);

        quorate(0, "postgres clone db node" + replica);

        awaitReplicas();
        nodes.sh(replica, "[ ! -e " + DATA + "/old ]; until pgrep -f '^postgres: .*postgres .local'; do sleep 1; done;"
                + " sed -i 1d " + HBA + "; pg_ctlcluster 15 main reload");
    }

    @Test
    @Order(4)
    void aSnapshotOnlyWarnsAndALastingStallFailsOver() {
        quorate(0, "service move db node1");
        awaitReplicas();
        try {
            nodes.sh(1, "fsfreeze -f " + DATA);
            long frozen = System.nanoTime();
            nodes.await("the warning", () -> nodes.clustat().contains("cannot commit"));
            System.out.println("warned after " + Duration.ofNanos(System.nanoTime() - frozen));
            nodes.sh(1, "fsfreeze -u " + DATA);
            nodes.await("its end", () -> !nodes.clustat().contains("cannot commit"));
            assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);

            System.out.println("a stall paused commits for " + commits.pauseDuring(() -> {
                nodes.sh(1, "fsfreeze -f " + DATA);
                nodes.await("the fencing", () -> nodes.sh(2, "cman_tool nodes").matches("(?s).*\\b1 +X.*"));
                // A node in namespaces cannot lose its power while its processes hang.
                thaw();
            }));
        } finally {
            thaw();
        }
        commits.assertNoneLost();
    }

    private void thaw() {
        Output.of(Duration.ofMinutes(1), List.of("unshare", "-m", "sh", "-c", "mount $0 \"$1\" && fsfreeze -u \"$1\"",
                disk.path().toString(), folder.toString()));
    }
}
