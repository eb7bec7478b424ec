package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** Follows docs/recipes/patroni.md there and back, with Debian's Patroni and etcd, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
class PatroniTakeoverTest {
    private static final String CONFIG = """
            scope: db
            name: node%1$d
            restapi: {listen: '192.168.100.2%1$d:8008', connect_address: '192.168.100.2%1$d:8008'}
            etcd3: {hosts: '192.168.100.21:2379'}
            bootstrap: {dcs: {synchronous_mode: true, loop_wait: 2, postgresql: {use_pg_rewind: true}}}
            postgresql:
              listen: '192.168.100.2%1$d:5432'
              connect_address: '192.168.100.2%1$d:5432'
              data_dir: /srv/pg
              bin_dir: /usr/lib/postgresql/15/bin
              pg_hba: ['local all all peer', 'host all,replication all 192.168.96.0/20 trust']
              authentication: {superuser: {username: postgres}, replication: {username: replicator}}
            watchdog: {mode: 'off'}""";
    /** These nodes have no systemd. Patroni's unit also ends only its main process. */
    private static final String SYSTEMCTL = """
            cd /
            systemctl() {
                case $1 in
                    enable) start-stop-daemon -S -bmp /run/patroni.pid -c postgres -O /var/log/cluster/patroni.log \\
                        -a /usr/bin/env -- HOME=/var/lib/postgresql patroni /etc/patroni/config.yml ;;
                    disable) start-stop-daemon -K -p /run/patroni.pid -R 60 ;;
                esac
            }
            """;

    private Nodes nodes;
    private Page page;

    @Test
    void noCommitIsLostAndNoReplicaIsCloned(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "patroni", "etcd");
        page = Page.of("recipes/patroni.md");
        try (var started = new Nodes(folder, "patroni")) {
            nodes = started;
            startPatroni();
            try (var commits = new Commits(nodes, "192.168.100.21", "192.168.100.22", "192.168.100.23")) {
                nodes.write(1, "/tmp/service", page.block("xml"));
                nodes.sh(1, "EDITOR=\"sed -i '/<rm>/r /tmp/service'\" quorate config edit --override node-lacks");
                follow("Preparing");
                System.out.println("takeover: " + commits.pauseDuring(() -> follow("Taking over")));
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
                nodes.awaitCheck(1, "OK:");
                nodes.sh(1, "quorate service move db node2");
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(2);
                assertThat(Nodes.ALL).noneMatch(node -> slots(node).lines().anyMatch(slot -> slot.startsWith("node")))
                        .noneMatch(node -> nodes.sh(node, "cat /var/log/cluster/postgres-main.log")
                                .contains("cloning"));

                System.out.println("way back: " + commits.pauseDuring(() -> follow("Going back")));
                awaitPatroni();
                nodes.await("no slots of ours", () -> Nodes.ALL.stream()
                        .noneMatch(node -> slots(node).contains("quorate")));
                commits.assertAllIn(() -> sql(nodes, 1, "table t"));
            }
        }
    }

    private String slots(int node) {
        return sql(nodes, node, "select slot_name from pg_replication_slots");
    }

    private void startPatroni() {
        nodes.awaitBoot();
        nodes.sh(1, "setsid etcd --data-dir /srv/etcd --listen-client-urls http://192.168.100.21:2379"
                + " --advertise-client-urls http://192.168.100.21:2379 < /dev/null > /var/log/etcd.log 2>&1 &");
        for (int node : Nodes.ALL) {
            nodes.write(node, "/etc/patroni/config.yml", CONFIG.formatted(node));
            nodes.sh(node, SYSTEMCTL + "install -d -o postgres -m 700 /srv/pg /run/postgresql; systemctl enable");
            nodes.await("Patroni's server", () -> nodes.run(node, "pg_isready").status() == 0);
        }
        awaitPatroni();
        sql(nodes, 1, "create table t (i int)");
    }

    private void awaitPatroni() {
        nodes.await("Patroni's replicas", () -> sql(nodes, 1, "select sync_state from pg_stat_replication"
                + " where usename = 'replicator' and state = 'streaming' order by 1").equals("async\nsync"));
    }

    private void follow(String heading) {
        for (var command : page.section(heading)) {
            var where = command.where().equals("node") ? Nodes.ALL : List.of(command.node());
            where.forEach(node -> System.out.println(nodes.sh(node, SYSTEMCTL + command.line())));
        }
    }
}
