package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.crm.ClusterAccess;
import org.quorate.rgmanager.crm.CrmServer;
import org.quorate.rgmanager.crm.Snapshot;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.testing.Loopback;

/**
 * Real PostgreSQL servers on loopback addresses, for a test that calls their agent in rgmanager's place. It can thus
 * ask for promotions that rgmanager would not, and decide when each check runs. The first node has a database with
 * the table {@code t}.
 */
final class PostgresNodes implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** The resource's attributes that a test sets, for all nodes. */
    final Map<String, String> attributes = new HashMap<>();

    private final Path folder;
    private final Path programs;
    private final Loopback network = Loopback.claim();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Key, String> values = new ConcurrentHashMap<>();

    /** How a program has ended, and all that it wrote. */
    record Outcome(int status, String out) {}

    private record Key(String node, String name, boolean forever) {}

    PostgresNodes(Path folder, Path programs, int count) throws IOException {
        Needs.root();
        Needs.programs(programs + "/postgres");
        this.folder = folder;
        this.programs = programs;
        Files.writeString(folder.resolve("secret"), "shared by all nodes");
        // The server's user may be unable to reach the source tree.
        sh("chmod 755 . && cd " + Build.TREE + " && cp -a --parents usr/lib/quorate usr/libexec usr/share/cluster "
                + folder);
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
        announce(node);
        node.succeeds("promote");
        notifyAll("post", "promote", node);
    }

    void announce(Node candidate) {
        notifyAll("pre", "promote", candidate);
    }

    private void notifyAll(String type, String operation, Node candidate) {
        running().forEach(node -> node.call("notify", Map.of("CRM_meta_notify_type", type,
                "CRM_meta_notify_operation", operation, "CRM_meta_notify_promote_uname", candidate.name)));
    }

    /** Runs the check of each instance once. */
    void check() {
        running().forEach(node -> {
            var outcome = node.call("status", Map.of());
            assertThat(outcome.status()).as(() -> outcome.out() + this).isIn(0, 8);
        });
    }

    void checkUntil(Callable<Boolean> condition) {
        try {
            await().atMost(LIMIT).pollInSameThread().until(() -> {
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

    /** Runs a script as root that must succeed. */
    String sh(String script) {
        var outcome = run(List.of("sh", "-c", script), Map.of());
        assertThat(outcome.status()).as("%s%n%s", script, outcome.out()).isZero();
        return outcome.out().strip();
    }

    /** The output goes to a file, since a process that is left behind would keep a pipe open. */
    private Outcome run(List<String> command, Map<String, String> environment) {
        try {
            var output = Files.createTempFile(folder, "output", "");
            var builder = new ProcessBuilder(Stream.concat(Stream.of("timeout", "--foreground", "180"),
                    command.stream()).toList()).directory(folder.toFile()).redirectErrorStream(true)
                    .redirectInput(new File("/dev/null")).redirectOutput(output.toFile());
            builder.environment().clear();
            builder.environment().put("PATH", programs + ":/usr/sbin:/usr/bin:/sbin:/bin");
            builder.environment().putAll(environment);
            return new Outcome(builder.start().onExit().join().exitValue(), Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "\n" + values.entrySet().stream().map(entry -> entry.getKey().node() + " " + entry.getKey().name() + "="
                + entry.getValue() + "\n").sorted().collect(Collectors.joining())
                + sh("tail -n 25 */var/log/cluster/*.log || true");
    }

    @Override
    public void close() {
        for (var node : nodes) {
            node.quorate = false;
            node.call("stop", Map.of());
            node.server.close();
        }
    }

    /** One node, with its own view of the attributes. */
    final class Node implements ClusterAccess {
        final String name;
        final Path root;
        final Path data;
        /** The directory with {@code crm_attribute} and its like. */
        private final Path commands = folder.resolve("usr/libexec/quorate/crm");
        /** Makes its writes of stored attributes fail, as they do without quorum. */
        volatile boolean cannotStore;
        volatile boolean quorate = true;
        private final int id;
        private final CrmServer server;
        private volatile boolean online = true;
        private boolean started;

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

        /** Adds lines to its postgresql.conf. */
        void configure(String... lines) {
            try {
                Files.write(root.resolve("postgresql.conf"), List.of(lines), StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Runs a script as the server's user, in the directory above the data. */
        String asOwner(String script) {
            return sh("cd " + root + " && setpriv --reuid postgres --regid postgres --init-groups sh <<'END'\n"
                    + script + "\nEND");
        }

        /** Calls the agent, with further attributes. */
        Outcome call(String action, Map<String, String> more) {
            var all = new HashMap<>(Map.of("name", "db", "data", data.toString(), "bindir", programs.toString(),
                    "config_file", root + "/postgresql.conf", "secret_file", folder + "/secret",
                    "CRM_meta_master_max", "1", "CRM_meta_clone_max", String.valueOf(nodes.size())));
            attributes.forEach((key, value) -> all.put(key, value.replace("$ROOT", root.toString())));
            all.putAll(more);
            var environment = new HashMap<>(CrmServer.environment(root, commands, "/usr/bin"));
            environment.putAll(Map.of("QUORATE_ROOT", root.toString(), "OCF_RESOURCE_INSTANCE", "postgres:db"));
            all.forEach((key, value) -> environment.put("OCF_RESKEY_" + key, value));
            online = true;
            started = action.equals("start") || (started && !action.equals("stop"));
            return run(List.of(folder + "/usr/share/cluster/postgres.sh", action), environment);
        }

        void succeeds(String action) {
            var outcome = call(action, Map.of());
            assertThat(outcome.status()).as(() -> action + ": " + outcome.out() + PostgresNodes.this).isZero();
        }

        void restart() {
            succeeds("stop");
            succeeds("start");
        }

        /** The command for a session over the local socket. */
        List<String> psql(String statement) {
            return List.of("setpriv", "--reuid", "postgres", "env", "-C", "/", programs + "/psql", "-XqAt", "-h",
                    root.toString(), "-p", String.valueOf(Loopback.PORT), "-c", statement);
        }

        Outcome sql(String statement, int seconds) {
            return run(Stream.concat(Stream.of("timeout", "--preserve-status", String.valueOf(seconds)),
                    psql(statement).stream()).toList(), Map.of());
        }

        String sql(String statement) {
            var outcome = sql(statement, 60);
            assertThat(outcome.status()).as(() -> outcome.out() + PostgresNodes.this).isZero();
            return outcome.out().strip();
        }

        /** The password that its supervisor uses for the first node. */
        String password() {
            return sh("sed 's/.*://; q' " + root + "/run/quorate-postgres/db/work/password");
        }

        /** Whether the replication role can log in to its server with this password. */
        boolean accepts(String password) {
            return run(List.of("psql", "-Xw", "-h", name, "-p", String.valueOf(Loopback.PORT), "-c", "select",
                    "postgres", "quorate_replication"), Map.of("PGPASSWORD", password)).status() == 0;
        }

        /** The error instead, while its server accepts no connections. */
        String rows() {
            var outcome = sql("select string_agg(i::text, ' ' order by i) from t", 60);
            return outcome.status() == 0 ? outcome.out().strip() : outcome.out();
        }

        ProcessHandle postmaster() {
            return process(data.resolve("postmaster.pid")).orElseThrow();
        }

        ProcessHandle supervisor() {
            return process(root.resolve("run/quorate-postgres/db/supervisor")).orElseThrow();
        }

        private Optional<ProcessHandle> process(Path pidFile) {
            return Optional.of(pidFile).filter(Files::exists)
                    .flatMap(file -> ProcessHandle.of(Long.parseLong(sh("head -n 1 " + file))));
        }

        /** Kills its processes, and forgets what a reboot would. */
        void cutPower() {
            var parents = Stream.of(root.resolve("run/quorate-postgres/db/supervisor"), data.resolve("postmaster.pid"))
                    .flatMap(file -> process(file).stream()).toList();
            parents.forEach(parent -> sh("kill -s STOP " + parent.pid()));
            var processes = parents.stream().flatMap(one -> Stream.concat(one.descendants(), Stream.of(one))).toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            await().until(() -> processes.stream()
                    .noneMatch(one -> Files.exists(Path.of("/proc/" + one.pid(), "cwd"))));
            sh("rm -r " + root + "/run && rm -f " + root + "/.s.PGSQL.*");
            online = false;
            started = false;
            values.keySet().removeIf(key -> key.node().equals(name) && !key.forever());
        }

        /** Makes it miss all WAL from now on, without the primary's agent noticing before its next check. */
        void stopReceiving() {
            sh("cd " + root + "/run/*/db/work && echo \"primary_conninfo = ''\" >> postgresql.conf");
            sql("select pg_reload_conf()");
            await().until(() -> sql("select count(*) from pg_stat_wal_receiver").equals("0"));
        }

        /** Like {@link #stopReceiving}, but the connection stays. */
        void hangReceiver() {
            sh("kill -s STOP " + sql("select pid from pg_stat_wal_receiver"));
        }

        /** The value of one of the resource's attributes, such as {@code lag}. */
        String attribute(String prefix) {
            return values.getOrDefault(new Key(name, prefix + "-db", false),
                    values.getOrDefault(new Key(name, "postgres-db-" + prefix, false), ""));
        }

        String note() {
            return attribute("note");
        }

        String lag() {
            return attribute("lag");
        }

        int score() {
            return attribute("master").isEmpty() ? -1 : Integer.parseInt(attribute("master"));
        }

        String log() {
            return sh("cat " + root + "/var/log/cluster/postgres-db.log");
        }

        @Override
        public Snapshot snapshot() {
            return new Snapshot(name, quorate,
                    nodes.stream().map(node -> new Snapshot.Node(node.id, node.name, node.online)).toList(),
                    values.entrySet().stream().map(entry -> new Snapshot.Attribute(entry.getKey().node(),
                            entry.getKey().name(), entry.getKey().forever(), entry.getValue())).toList(), List.of());
        }

        @Override
        public boolean write(String node, String attribute, boolean forever, Optional<String> value) {
            if (forever && cannotStore) {
                return false;
            }
            values.compute(new Key(node, attribute, forever), (_, _) -> value.orElse(null));
            return true;
        }

        @Override
        public void ban(String resource, String node) {
            throw new UnsupportedOperationException("the agent bans no instance");
        }
    }
}
