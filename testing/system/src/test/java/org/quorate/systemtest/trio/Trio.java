package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Sites;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Three blades with a cluster, and what an administrator says and sees there. */
final class Trio implements AutoCloseable {
    static final Path CONFIGURATIONS = Build.HOME.resolve("testing/system/src/test/site/trio");
    private static final String WORKERS =
            "web db app log mail cold alone again away off parts extra fresh a b placed lead leader follower";
    private static final Duration SETTLING = Duration.ofSeconds(90);
    /** Fifteen JVMs start at once, on two cores that other tests use too. */
    private static final Duration BOOTING = Duration.ofMinutes(4);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Pattern VERSION = Pattern.compile("config_version=\"(\\d+)\"");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Site site;
    private final Counter counter;

    private Trio(Site site) {
        this.site = site;
        counter = new Counter(site.blades());
        site.blades().forEach(Blade::powerOn);
    }

    /** Builds the site and gives it power; skips the test where that cannot be. */
    static Trio boot(Path folder) throws IOException {
        return boot(folder, _ -> { });
    }

    /** The same after a change to the files that all blades have at first. */
    static Trio boot(Path folder, ThrowingConsumer<Path> change) throws IOException {
        Needs.programs("/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
        var disks = disks(folder);
        change.accept(disks.resolve("disk"));
        return new Trio(Sites.installed(folder, disks, 3));
    }

    // A link for each service's script: two resources may not share a file.
    private static Path disks(Path folder) throws IOException {
        Path disk = folder.resolve("disks/disk");
        Path source = CONFIGURATIONS.resolve("disk");
        try (Stream<Path> files = Files.walk(source).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                Path copy = disk.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.copy(CONFIGURATIONS.resolve("distributed.conf"), disk.resolve("etc/cluster/cluster.conf"));
        for (String name : WORKERS.split(" ")) {
            Files.createSymbolicLink(disk.resolve("etc/init.d/worker-" + name), Path.of("worker"));
        }
        return folder.resolve("disks");
    }

    /** The blade of a node id. */
    Blade blade(int node) {
        return site.blade("am" + node);
    }

    /** Runs a command on the blade of a node. */
    Output at(int node, String... command) {
        return blade(node).run(Duration.ofSeconds(60), command);
    }

    /** Runs a shell script in the network namespace of the bridges; it must succeed. */
    void atSwitch(String script) {
        site.client().run(Duration.ofSeconds(60), "nsenter", "-t", "1", "-n", "sh", "-ec", script).text();
    }

    /** The nodes on which a process of that name runs, such as {@code work:web}, by the kernel's word. */
    List<Integer> where(String process) {
        return Stream.of(1, 2, 3).filter(n -> Running.on(blade(n)).containsKey(process)).toList();
    }

    /** The process of that name, as soon as there is one: what was killed just now may not run again yet. */
    int pid(String process) {
        return Awaitility.await(process).atMost(SETTLING).pollInterval(LOOK).until(() -> running(process),
                OptionalInt::isPresent).orElseThrow();
    }

    /** The process of that name, if there is one at this moment. */
    OptionalInt running(String process) {
        return Stream.of(1, 2, 3).map(n -> Running.on(blade(n))).filter(all -> all.containsKey(process))
                .mapToInt(all -> all.get(process)).findFirst();
    }

    /** Waits until that process runs on that node alone, and clustat, asked on another, says that the service does. */
    void awaitOn(int node, String process) {
        await(process + " on node " + node, () -> where(process).equals(List.of(node))
                && state(process.replace("work:", "service:").replace("guest:", "vm:")).equals("started " + node));
    }

    /** What the cluster says of a service: its state, and behind it its owner's id if it has one. */
    String state(String service) {
        JsonNode services = seen(1, 2, 3).path("services");
        for (JsonNode one : services) {
            if (one.path("name").asString().equals(service)) {
                return (one.path("state").asString() + " " + one.path("owner").path("id").asString("")).strip();
            }
        }
        return "unknown";
    }

    /** {@code clustat --json}, of the first of these nodes that knows the services. */
    JsonNode seen(int... nodes) {
        for (int node : nodes) {
            if (blade(node).root().isPresent()) {
                JsonNode said = json(at(node, "clustat", "--json").out());
                if (said.path("servicesKnown").asBoolean()) {
                    return said;
                }
            }
        }
        return JSON.createObjectNode();
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw new AssertionError(text, e);
        }
    }

    void await(String event, Callable<Boolean> come) {
        Polling.await(event, SETTLING, LOOK).until(come);
    }

    /** Waits until all nodes are members, their managers take part, and no service is on its way. */
    void settle() {
        Polling.await("three members", BOOTING, LOOK).until(this::isSettled);
    }

    boolean isSettled() {
        return site.blades().stream().allMatch(Sites::hasStartedRgmanager)
                && Stream.of(1, 2, 3).allMatch(this::seesAll);
    }

    private boolean seesAll(int node) {
        JsonNode seen = seen(node);
        int managers = 0;
        for (JsonNode one : seen.path("nodes")) {
            managers += one.path("rgmanager").asBoolean() ? 1 : 0;
        }
        for (JsonNode one : seen.path("services")) {
            if (one.path("state").asString().endsWith("ing") && one.path("stateNumber").asInt() != 0) {
                return false;
            }
        }
        return managers == 3;
    }

    /** {@code clusvcadm}, asked on a node, must end with that status and say so; where it is no success it says why. */
    void says(int node, int status, String line, String... arguments) {
        Output output = clusvcadm(node, arguments);
        assertThat(output.out()).as(output.toString()).isEqualTo(line + "\n");
        assertThat(output.status()).as(output.toString()).isEqualTo(status);
        String withoutPreview = output.err().replaceAll("(?m)^(Warning|Note): \\w+:\\S+ on .+\n", "");
        assertThat(withoutPreview).as("a reason of what did not come to pass").matches("(clusvcadm: .+\n)?");
        assertThat(withoutPreview.isEmpty()).as(output.toString()).isEqualTo(line.contains("Success")
                || line.startsWith("Resource groups") || status == 1);
    }

    Output clusvcadm(int node, String... arguments) {
        return at(node, Stream.concat(Stream.of("clusvcadm"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Whether parts of a service that are not critical are out of it. */
    boolean partial(String service) {
        for (JsonNode one : seen(1, 2, 3).path("services")) {
            if (one.path("name").asString().equals(service)) {
                return one.path("partial").asBoolean();
            }
        }
        return false;
    }

    /** Kills the process of that name, and gives its number. */
    int kill(String process) {
        int pid = pid(process);
        at(where(process).getFirst(), "kill", "-KILL", Integer.toString(pid)).text();
        return pid;
    }

    /** Kills a node's rgmanager, and waits until the next one takes part. */
    void restartManager(int node) {
        long manager = blade(node).pidOf("rgmanager").orElseThrow();
        blade(node).signal("rgmanager", "KILL");
        await("another manager", () -> blade(node).pidOf("rgmanager").orElse(manager) != manager);
        settle();
    }

    /** The cluster.conf of a node with some text replaced and the next version. */
    String changed(int node, String from, String to) {
        String now = at(node, "cat", "/etc/cluster/cluster.conf").text();
        assertThat(now).contains(from);
        return VERSION.matcher(now).replaceFirst("config_version=\"" + (versionOf(now) + 1) + "\"").replace(from, to);
    }

    private static int versionOf(String conf) {
        return Integer.parseInt(VERSION.matcher(conf).results().findFirst().orElseThrow().group(1));
    }

    /** Updates the cluster, from node 1, to its cluster.conf with some text replaced; returns the new version. */
    int update(String from, String to) {
        String next = changed(1, from, to);
        put(1, "/tmp/next.conf", next);
        at(1, "ccs_tool", "update", "/tmp/next.conf").text();
        return versionOf(next);
    }

    /** Waits until a node's rgmanager applies that version, which may be after the update has returned. */
    void awaitApplied(int node, int version) {
        await("rgmanager applies version " + version, () -> at(node, "grep", "-q",
                "applying configuration version " + version + "$", "/var/log/cluster/rgmanager.log").success());
    }

    /** Puts a text into a file that all nodes see. */
    void share(String name, String text) {
        put(survivor(), "/srv/shared/" + name, text);
    }

    /** Writes a file on a node. */
    void put(int node, String file, String text) {
        at(node, "sh", "-c", "printf %s \"$0\" > " + file, text).text();
    }

    void unshare(String name) {
        at(survivor(), "rm", "-f", "/srv/shared/" + name).text();
    }

    private int survivor() {
        return Stream.of(1, 2, 3).filter(n -> blade(n).root().isPresent()).findFirst().orElseThrow();
    }

    /** What the management module has switched so far. */
    List<String> switched() {
        return site.switchedSince(Long.MIN_VALUE).stream().map(Site.Switched::what).toList();
    }

    Counter counter() {
        return counter;
    }

    /** Leaves what the blades logged in a folder, for whom it may concern. */
    void report(Path folder) throws IOException {
        Sites.report(site, folder);
    }

    @Override
    public void close() {
        counter.close();
        site.close();
    }
}
