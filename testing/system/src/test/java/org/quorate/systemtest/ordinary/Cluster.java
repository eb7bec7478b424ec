package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.OutageMeter;
import org.quorate.systemtest.kit.Sites;
import org.quorate.systemtest.kit.SlowDisk;

/** Nodes with a power switch, shared storage and one service. Nothing here repairs or restarts anything. */
final class Cluster implements AutoCloseable {
    /** Longer than any time limit of the table, so that a late recovery is measured. */
    static final Duration PATIENCE = Duration.ofSeconds(180);
    /** Longer than the token timeout, so that a node that has gone mute is noticed. */
    private static final Duration QUIET = Duration.ofSeconds(12);
    private static final Duration COMMAND = Duration.ofSeconds(30);

    private final Layout layout;
    private final Site site;
    private final ServiceWatch service;
    private final VerdictWatch verdicts;
    private final Arbiter arbiter;

    private Cluster(Layout layout, Site site, Arbiter arbiter) {
        this.arbiter = arbiter;
        this.layout = layout;
        this.site = site;
        service = new ServiceWatch(site.blades());
        verdicts = new VerdictWatch(site.blades());
    }

    /** Builds the nodes in an empty folder; they are off. */
    static Cluster build(Layout layout, Path folder) throws IOException {
        return build(layout, folder, false);
    }

    /** The same with system disks that {@linkplain SlowDisk can stall}, if that is wanted. */
    static Cluster build(Layout layout, Path folder, boolean slowDisks) throws IOException {
        return build(layout, folder, slowDisks ? SlowDisk::addTo : _ -> { });
    }

    /** A change of the folder that becomes each node's disk. */
    @FunctionalInterface
    interface DiskChange {
        void apply(Path disk) throws IOException;
    }

    /** Builds a cluster whose disks have further files, or another cluster.conf. */
    static Cluster build(Layout layout, Path folder, DiskChange change) throws IOException {
        Path disks = Files.createDirectory(folder.resolve("disks"));
        String disk = Build.HOME + "/testing/system/src/test/site/ordinary/disk";
        Output.of(COMMAND, List.of("cp", "-a", disk, disks.toString())).text();
        Files.writeString(Files.createDirectories(disks.resolve("disk/etc/cluster")).resolve("cluster.conf"),
                layout.configuration());
        change.apply(disks.resolve("disk"));
        var arbiter = new Arbiter(folder.resolve("arbiter"));
        if (layout.hasWatchdogs()) {
            BladeWatchdog.addTo(disks.resolve("disk"));
        }
        if (layout == Layout.ARBITER) {
            arbiter.enrol(disks.resolve("disk"));
        }
        return new Cluster(layout, Sites.installed(folder, disks, layout.nodes()), arbiter);
    }

    /** One cluster at a time, because a boot takes all the processors. */
    void boot() {
        synchronized (Cluster.class) {
            if (layout == Layout.ARBITER) {
                startArbiter();
            }
            nodes().forEach(Blade::powerOn);
            await("the daemons", this::allDaemonsRun);
        }
        awaitHealth();
        awaitWell();
    }

    void startArbiter() {
        arbiter.start(site.module());
    }

    void signalArbiter(String signal) {
        arbiter.signal(site.module(), signal);
    }

    /** A fence device's "off" counts only once fenced has seen it say "on", some seconds after a join. */
    boolean fenceDevicesAreChecked() {
        return layout.hasWatchdogs()
                || nodes().stream().allMatch(node -> NodeFiles.exists(node, "var/lib/cluster/fenced.devices"));
    }

    List<Blade> nodes() {
        return site.blades();
    }

    List<Blade> others(Blade node) {
        return nodes().stream().filter(other -> other != node).toList();
    }

    ServiceWatch service() {
        return service;
    }

    /** Begins to measure from outside. The service must run {@link OutageMeter#SERVER}. */
    OutageMeter meter() {
        return new OutageMeter(site.module(), "shop", Layout.ADDRESS);
    }

    Optional<Blade> owner() {
        return service.run().map(ServiceWatch.Run::owner);
    }

    /** How often each node has booted; all must be on. */
    Map<Blade, Integer> boots() {
        return nodes().stream().collect(Collectors.toMap(node -> node,
                node -> (int) NodeFiles.text(node, "var/log/boots").lines().count()));
    }

    /** The power switch's lines about nodes that it has switched off since a moment of {@link System#nanoTime}. */
    List<String> fencedSince(long nanos) {
        return site.switchedSince(nanos).stream().filter(switched -> !switched.on()).map(Site.Switched::what).toList();
    }

    void await(String event, Callable<Boolean> happened) {
        waiting(event).pollInterval(Duration.ofMillis(100)).until(happened);
    }

    /** Waits until the service runs and answers, and every node could take it over. */
    void awaitHealth() {
        waiting("a healthy cluster").pollInterval(Duration.ofSeconds(1)).until(this::defect, String::isEmpty);
    }

    VerdictWatch verdicts() {
        return verdicts;
    }

    /** Waits until some node reports a problem of one of these kinds. */
    void awaitProblem(String... kinds) {
        waiting("a problem of " + List.of(kinds))
                .until(verdicts::now, found -> !Collections.disjoint(found, List.of(kinds)));
    }

    /**
     * Waits for the verdict "well" on all nodes. It acknowledges a recovery, whose warning would last 10 minutes, and
     * a fault that has ended just before a timeout, whose warning would last 30 days.
     */
    void awaitWell() {
        Blade first = nodes().getFirst();
        waiting("the verdict well").pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            if (verdicts.now().equals(Set.of("service-recovered"))) {
                first.run("sh", "-c", "clusvcadm -Z shop && clusvcadm -U shop").text();
            }
            verdicts.now().stream().filter(kind -> kind.endsWith("-margin")).forEach(kind ->
                    first.run("quorate", "accept", kind, "--for", "1d", "--reason", "the test's fault was that long"));
            assertThat(verdicts.now()).isEmpty();
            assertThat(asNobody(first, "quorate check -t 20").out()).startsWith("OK: ordinary is well");
        });
    }

    static Output asNobody(Blade node, String command) {
        return node.run("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "sh", "-c", command);
    }

    /** Gives late consequences of a fault the time to show. */
    void awaitQuiet() {
        waiting("a quiet cluster").during(QUIET).until(() -> allDaemonsRun() && owner().isPresent());
        awaitHealth();
    }

    /** Other threads run other clusters, and their exceptions are not ours. */
    private static ConditionFactory waiting(String event) {
        return Awaitility.await(event).dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
                .atMost(PATIENCE);
    }

    private boolean allDaemonsRun() {
        return nodes().stream().allMatch(node -> layout.daemons().stream()
                .allMatch(daemon -> NodeFiles.daemon(node, daemon).isPresent()));
    }

    /** The first sign that the cluster is not healthy; empty if it is. */
    private String defect() {
        if (owner().isEmpty()) {
            return "the service does not run";
        }
        if (!allDaemonsRun()) {
            return "a node is off or lacks a daemon";
        }
        for (Blade node : nodes()) {
            String services = node.run("clustat", "-x").out();
            if (services.lines().filter(line -> line.contains(" rgmanager=\"1\"")).count() != layout.nodes()
                    || !services.contains("state_str=\"started\"")) {
                return node + " says " + services;
            }
            String status = node.run("cman_tool", "status").out();
            if (status.contains("Waiting for") || status.contains("Warning")
                    || layout.hasThirdVote() && !status.contains("Total votes: 3\n")) {
                return node + " says " + status;
            }
        }
        return site.module().run(COMMAND, "arping", "-f", "-w", "2", "-I", "eth0", Layout.ADDRESS).success() ? ""
                : "the service's address does not answer";
    }

    /** Saves the logs. A node that is off is switched on for that. */
    void report(Path folder) throws IOException {
        nodes().forEach(Blade::powerOn);
        Sites.report(site, folder);
    }

    @Override
    public void close() {
        service.close();
        verdicts.close();
        site.close();
    }
}
