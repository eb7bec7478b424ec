package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionTimeoutException;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.ControlGroups;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Sites;

/** A cluster of node1, node2 and node3 with default settings, to which a test adds the service {@code db}. */
final class Nodes implements AutoCloseable {
    static final List<Integer> ALL = List.of(1, 2, 3);
    static final String ADDRESS = "192.168.100.30";

    static final String STOP_DAEMONS = "for one in rgmanager fenced cman ccsd; do /etc/init.d/$one stop; done";
    static final String START_DAEMONS = "for one in ccsd cman fenced rgmanager; do /etc/init.d/$one start; done";
    private static final Path DISKS = Build.HOME.resolve("testing/system/src/test/site/replicated");
    private static final Duration LIMIT = Duration.ofSeconds(180);

    private final Site site;
    private final Path reports;
    private final List<Integer> all;
    private int version = 1;
    private boolean underSystemd;

    /** Powers the nodes on. Their logs go to {@code target/replicated/NAME} at the end. */
    Nodes(Path folder, String name) throws IOException {
        this(Build.TREE, DISKS, folder, name);
    }

    private Nodes(Path tree, Path disks, Path folder, String name) throws IOException {
        this(tree, disks, folder, name, ALL);
    }

    private Nodes(Path tree, Path disks, Path folder, String name, List<Integer> all) throws IOException {
        this.all = all;
        Needs.root();
        Needs.tree();
        site = Sites.build(new Site.Plan(Build.HOME, tree, disks, all.size(), folder.resolve("claim"), false));
        reports = Build.HOME.resolve("testing/system/target/replicated").resolve(name);
        site.blades().forEach(Blade::powerOn);
    }

    /** Only node1 and node2, with {@code two_node}. */
    static Nodes pair(Path folder, String name) throws IOException {
        Path disk = Files.createDirectories(folder.resolve("disks/disk"));
        Output.of(LIMIT, List.of("cp", "-RLp", DISKS + "/disk/.", disk.toString())).text();
        Path conf = disk.resolve("etc/cluster/cluster.conf");
        Files.writeString(conf, Files.readString(conf).replace("<cman>", "<cman two_node=\"1\" expected_votes=\"1\">")
                .replaceFirst("(?s)<clusternode name=\"node3\".*?</clusternode>", ""));
        return new Nodes(Build.TREE, disk.getParent(), folder, name, List.of(1, 2));
    }

    /** Nodes that each have a tree on their own disk, where a test can replace it. */
    static Nodes withCopiesOf(Path tree, Path folder, String name) throws IOException {
        Path disk = Files.createDirectories(folder.resolve("disks/disk"));
        Output.of(LIMIT, List.of("cp", "-a", tree + "/.", disk.toString())).text();
        Output.of(LIMIT, List.of("cp", "-RLp", DISKS + "/disk/.", disk.toString())).text();
        return new Nodes(Files.createDirectories(folder.resolve("none")), disk.getParent(), folder, name);
    }

    /** Nodes that systemd boots, and shuts down in order for a reboot. */
    static Nodes underSystemd(Path folder, String name) throws IOException {
        Needs.programs("/usr/lib/systemd/systemd");
        ControlGroups.require();
        Path disk = Files.createDirectories(folder.resolve("disks/disk"));
        Output.of(LIMIT, List.of("cp", "-RLp", DISKS + "/disk/.", DISKS + "/systemd/.", disk.toString())).text();
        Files.delete(disk.resolve("etc/init.d/cluster.sh"));
        var nodes = new Nodes(Build.TREE, disk.getParent(), folder, name);
        nodes.underSystemd = true;
        return nodes;
    }

    /** Waits for the daemons. Tests change the servers' files, so these must not be the machine's own. */
    void awaitBoot() {
        assumeTrue(sh(1, "stat -f -c %T /etc /var | sort -u").equals("overlayfs"), "needs overlays on /etc and /var");
        awaitMembers();
    }

    void awaitMembers() {
        await("all members", () -> run(1, "clustat -x").out().lines()
                .filter(line -> line.contains(" rgmanager=\"1\"")).count() == all.size());
    }

    List<Integer> all() {
        return all;
    }

    Site site() {
        return site;
    }

    Blade blade(int node) {
        return site.blade("am" + node);
    }

    Output run(int node, String script) {
        return blade(node).run(LIMIT, "sh", "-ec", script);
    }

    /** Runs a script that must succeed, and returns its output. */
    String sh(int node, String script) {
        return run(node, script).text().strip();
    }

    void addService(String xml) {
        update("<rm>", "<rm>\n" + xml);
    }

    /** Replaces a text in cluster.conf. */
    void update(String old, String text) {
        write(1, "/tmp/next.conf", sh(1, "cat /etc/cluster/cluster.conf").replace(old, text)
                .replaceFirst("config_version=\"\\d+\"", "config_version=\"" + ++version + "\""));
        sh(1, "ccs_tool update /tmp/next.conf");
    }

    void write(int node, String file, String text) {
        sh(node, "cat > " + file + " <<'END'\n" + text + "\nEND\n");
    }

    String clustat() {
        return all.stream().filter(node -> blade(node).isOn()).map(node -> run(node, "clustat").out())
                .filter(text -> text.contains("service:db")).findFirst().orElse("");
    }

    /** Whether the row of that node's instance matches, from the role on. */
    static boolean shows(String clustat, int node, String regex) {
        return clustat.lines().anyMatch(line -> line.matches("\\s+node" + node + "\\s+" + regex + ".*"));
    }

    /** Waits until the service is started with all other nodes as replicas, and returns the primary. */
    int awaitReplicas(String regex) {
        await("a primary and its replicas", () -> {
            String now = clustat();
            return now.lines().anyMatch(line -> line.matches(" *service:db +node. +started.*"))
                    && all.stream().filter(node -> shows(now, node, "replica" + regex)).count() == all.size() - 1;
        });
        var holders = all.stream().filter(node -> sh(node, "ip -o address").contains(ADDRESS + "/")).toList();
        assertThat(holders).hasSize(1);
        return holders.getFirst();
    }

    /** Waits until the output of {@code quorate check} has these words. */
    void awaitCheck(int node, String words) {
        var last = new AtomicReference<>("");
        try {
            await(words, () -> last.updateAndGet(_ -> run(node, "quorate check -t 20").out()).contains(words));
        } catch (AssertionError late) {
            throw new AssertionError(last.get(), late);
        }
    }

    void await(String what, Callable<Boolean> condition) {
        try {
            Polling.await(what, LIMIT, Duration.ofMillis(500)).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("waited in vain for " + what + "\n" + clustat(), e);
        }
    }

    @Override
    public void close() throws IOException {
        try (site) {
            Sites.report(site, reports);
        } finally {
            if (underSystemd) {
                ControlGroups.remove();
            }
        }
    }
}
