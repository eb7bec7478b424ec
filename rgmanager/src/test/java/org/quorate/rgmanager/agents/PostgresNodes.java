package org.quorate.rgmanager.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.rgmanager.agents.Program.Outcome;
import org.quorate.rgmanager.crm.ClusterAccess;
import org.quorate.rgmanager.crm.CrmServer;
import org.quorate.rgmanager.crm.Snapshot;
import org.quorate.testing.Loopback;

/**
 * Real PostgreSQL servers on loopback addresses, for a test that calls their agent in rgmanager's place. It can thus
 * ask for promotions that rgmanager would not, and decide when each check runs. The first node has a database with
 * the table {@code t}.
 */
final class PostgresNodes implements AutoCloseable {
    private static final String BIN = "/usr/lib/postgresql/15/bin";
    private static final Map<String, String> PATH = Map.of("PATH", BIN + ":/usr/sbin:/usr/bin:/sbin:/bin");

    private final Path folder;
    private final String synchronous;
    private final Loopback network = Loopback.claim();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Key, String> attributes = new ConcurrentHashMap<>();

    private record Key(String node, String name, boolean forever) {}

    PostgresNodes(Path folder, int count, String synchronous) throws IOException {
        assumeTrue(Namespace.isRoot(), "needs root");
        Program.needs(BIN + "/postgres");
        this.folder = folder;
        this.synchronous = synchronous;
        Files.writeString(folder.resolve("secret"), "shared by all nodes");
        sh("chmod 755 . && mkdir bin && for name in attribute node; do cp "
                + Program.AGENTS.resolveSibling("crm/client") + " bin/crm_$name; done");
        for (int id = 1; id <= count; id++) {
            nodes.add(new Node(id));
        }
        node(1).createDatabase();
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    /** Starts all, promotes the first, and waits until the others are its synchronous replicas. */
    void form() {
        nodes.forEach(node -> node.succeeds("start"));
        promote(node(1));
        awaitSynchronous(nodes.stream().skip(1).toArray(Node[]::new));
    }

    void promote(Node node) {
        notifyAll("pre", "promote");
        node.succeeds("promote");
        notifyAll("post", "promote");
    }

    void notifyAll(String type, String operation) {
        running().forEach(node -> node.call("notify",
                Map.of("OCF_RESKEY_CRM_meta_notify_type", type, "OCF_RESKEY_CRM_meta_notify_operation", operation)));
    }

    /** Runs the check of each instance once. */
    void check() {
        running().forEach(node -> {
            var outcome = node.call("status", Map.of());
            assertThat(outcome.status()).as("%s%n%s", outcome.output(), this).isIn(0, 8);
        });
    }

    void checkUntil(Callable<Boolean> condition) {
        try {
            await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> {
                check();
                return condition.call();
            });
        } catch (RuntimeException e) {
            throw new AssertionError(toString(), e);
        }
    }

    void awaitSynchronous(Node... replicas) {
        checkUntil(() -> Stream.of(replicas).allMatch(node -> node.note().startsWith("synchronous")));
    }

    private Stream<Node> running() {
        return nodes.stream().filter(node -> node.started);
    }

    private String sh(String script) {
        var outcome = Program.run(List.of("sh", "-c", "cd " + folder + " && " + script), PATH);
        assertThat(outcome.status()).as("%s%n%s", script, outcome.output()).isZero();
        return outcome.output().strip();
    }

    @Override
    public String toString() {
        return attributes + "\n" + sh("tail -n 25 */var/log/cluster/*.log || true");
    }

    @Override
    public void close() {
        for (var node : nodes) {
            node.call("stop", Map.of("OCF_RESKEY_shutdown_wait", "0"));
            node.server.close();
        }
    }

    /** One node, with its own view of the attributes. */
    final class Node implements ClusterAccess {
        final String name;
        final Path data;
        private final int id;
        private final Path root;
        private final CrmServer server;
        private volatile boolean online = true;
        private boolean started;
        /** Makes its writes of stored attributes fail, as they do without quorum. */
        volatile boolean cannotStore;

        private Node(int id) throws IOException {
            this.id = id;
            name = network.text(id);
            root = folder.resolve(name);
            data = root.resolve("data");
            sh("install -d -o postgres " + root + " " + data);
            Files.writeString(root.resolve("postgresql.conf"), """
                    listen_addresses = '%s'
                    port = %d
                    unix_socket_directories = '%s'
                    shared_buffers = 8MB
                    dynamic_shared_memory_type = mmap
                    wal_keep_size = 8MB
                    min_wal_size = 2MB
                    """.formatted(name, Loopback.PORT, root));
            server = CrmServer.start(root, this);
        }

        void createDatabase() {
            asOwner("initdb -N --wal-segsize=1 --auth-local=peer --auth-host=reject -D data && "
                    + "echo 'create table t (i int)' | postgres --single -D data postgres");
        }

        /** Runs a script as the server's user, in the directory above the data. */
        String asOwner(String script) {
            return sh("cd " + root + " && setpriv --reuid postgres --regid postgres --init-groups sh <<'END'\n"
                    + script + "\nEND");
        }

        Outcome call(String action, Map<String, String> more) {
            var environment = new HashMap<>(CrmServer.environment(root, folder.resolve("bin"), "/usr/bin"));
            environment.putAll(Map.of("QUORATE_ROOT", root.toString(), "OCF_RESOURCE_INSTANCE", "postgres:db",
                    "OCF_RESKEY_name", "db", "OCF_RESKEY_data", data.toString(),
                    "OCF_RESKEY_config_file", root + "/postgresql.conf", "OCF_RESKEY_synchronous", synchronous,
                    "OCF_RESKEY_secret_file", folder + "/secret", "OCF_RESKEY_CRM_meta_master_max", "1",
                    "OCF_RESKEY_CRM_meta_clone_max", String.valueOf(nodes.size())));
            environment.putAll(more);
            online = true;
            started = action.equals("start") || (started && !action.equals("stop"));
            return Program.run(List.of(Program.agent("postgres"), action), environment);
        }

        void succeeds(String action) {
            var outcome = call(action, Map.of());
            assertThat(outcome.status()).as(() -> action + ": " + outcome.output() + PostgresNodes.this).isZero();
        }

        Outcome sql(String statement, int seconds) {
            return Program.run(List.of("setpriv", "--reuid", "postgres", "timeout", "--preserve-status",
                    String.valueOf(seconds), "env", "-C", "/", "psql", "-XqAt", "-h", root.toString(),
                    "-p", String.valueOf(Loopback.PORT), "-c", statement), PATH);
        }

        String sql(String statement) {
            var outcome = sql(statement, 30);
            assertThat(outcome.status()).as(outcome.output()).isZero();
            return outcome.output().strip();
        }

        String rows() {
            return sql("select string_agg(i::text, ' ' order by i) from t");
        }

        /** Kills its server, and forgets what a reboot would. */
        void cutPower() throws IOException {
            var postmaster = ProcessHandle.of(Long.parseLong(
                    Files.readAllLines(data.resolve("postmaster.pid")).getFirst())).orElseThrow();
            sh("kill -s STOP " + postmaster.pid());
            var processes = Stream.concat(postmaster.children(), Stream.of(postmaster)).toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            await().until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
            sh("rm -r " + root + "/run");
            online = false;
            started = false;
            attributes.keySet().removeIf(key -> key.node().equals(name));
        }

        /** Makes it miss all WAL from now on, without the primary's agent noticing before its next check. */
        void stopReceiving() {
            sh("cd " + root + "/run/*/db && echo \"primary_conninfo = ''\" >> postgresql.conf");
            sql("select pg_reload_conf()");
            await().until(() -> sql("select count(*) from pg_stat_wal_receiver").equals("0"));
        }

        /** Like {@link #stopReceiving}, but the connection stays. */
        void hangReceiver() {
            sh("kill -s STOP " + sql("select pid from pg_stat_wal_receiver"));
        }

        String note() {
            return attributes.getOrDefault(new Key(name, "note-db", false), "");
        }

        String lag() {
            return attributes.getOrDefault(new Key(name, "lag-db", false), "");
        }

        int score() {
            return Integer.parseInt(attributes.getOrDefault(new Key(name, "master-db", false), "-1"));
        }

        String log() throws IOException {
            return Files.readString(root.resolve("var/log/cluster/postgres-db.log"));
        }

        @Override
        public Snapshot snapshot() {
            return new Snapshot(name, true,
                    nodes.stream().map(node -> new Snapshot.Node(node.id, node.name, node.online)).toList(),
                    attributes.entrySet().stream().map(entry -> new Snapshot.Attribute(entry.getKey().node(),
                            entry.getKey().name(), entry.getKey().forever(), entry.getValue())).toList(), List.of());
        }

        @Override
        public boolean write(String node, String attribute, boolean forever, Optional<String> value) {
            if (forever && cannotStore) {
                return false;
            }
            attributes.compute(new Key(node, attribute, forever), (_, _) -> value.orElse(null));
            return true;
        }

        @Override
        public void ban(String resource, String node) {
            throw new UnsupportedOperationException("the agent bans no instance");
        }
    }
}
