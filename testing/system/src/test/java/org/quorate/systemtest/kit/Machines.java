package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;

/**
 * Whole machines {@code am1}, {@code am2}, ... behind a power switch that fence_bladecenter can operate. The kernel's
 * view of the service {@code web} is watched all the time, to see that it never runs on two of them.
 */
public final class Machines implements AutoCloseable {
    private static final Duration SETTLING = Duration.ofSeconds(120);
    /** Enough for an installation with start-up caches on a loaded machine. */
    private static final Duration COMMAND = Duration.ofMinutes(8);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Optional<String> WEB = Optional.of("web.service");

    private final Site site;
    /** The unit that is the service; empty without systemd. */
    private final Optional<String> unit;
    private final OwnerWatch watch;
    private final Platform platform;

    private Machines(Site site, Optional<String> unit) {
        this(site, unit, Platform.PLAIN);
    }

    private Machines(Site site, Optional<String> unit, Platform platform) {
        this.platform = platform;
        this.site = site;
        this.unit = unit;
        var watched = site.blades().stream().collect(Collectors.toMap(machine -> machine, _ -> new ProcessNames()));
        watch = new OwnerWatch(() -> running(watched::get));
        try {
            platform.connect(site);
            site.blades().forEach(Blade::powerOn);
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** Boots machines without Quorate. The service is the script {@code /etc/init.d/worker-web}. */
    public static Machines boot(Path folder, int count) throws IOException {
        Needs.tree();
        Needs.root();
        return boot(Sites.barePlan(folder, count, false));
    }

    /** Like {@link #boot(Path, int)}, but from a {@link DebianRoot}. */
    public static Machines bootDebian(Path folder, int count) throws IOException {
        var plan = Sites.barePlan(folder, count, false);
        DebianRoot.addTo(plan.disks());
        return boot(plan);
    }

    private static Machines boot(Site.Plan plan) throws IOException {
        Path worker = Files.copy(Build.HOME.resolve("testing/system/src/test/site/trio/disk/etc/init.d/worker"),
                Files.createDirectories(plan.disks().resolve("disk/etc/init.d")).resolve("worker-web"));
        assumeTrue(worker.toFile().setExecutable(true), "needs a folder for programs");
        return new Machines(Sites.build(plan), Optional.empty());
    }

    /** Boots two machines on which systemd starts a configured cluster. The service is the unit {@code web}. */
    public static Machines bootWithSystemd(Path folder) throws IOException {
        Needs.programs("/usr/lib/systemd/systemd");
        Needs.packagedFenceAgent();
        ControlGroups.require();
        return new Machines(Sites.installed(folder, Build.HOME.resolve("testing/system/src/test/site/systemd"), 2),
                WEB);
    }

    /** Boots the machines of a plan whose {@code /etc/boot} starts systemd. */
    public static Machines bootWithSystemd(Site.Plan plan) throws IOException {
        return bootWithSystemd(plan, WEB.orElseThrow());
    }

    /** Like {@link #bootWithSystemd(Site.Plan)}, with another unit as the service. */
    public static Machines bootWithSystemd(Site.Plan plan, String unit) throws IOException {
        Needs.programs("/usr/lib/systemd/systemd");
        ControlGroups.require();
        return new Machines(Sites.build(plan), Optional.of(unit));
    }

    /** Boots machines from a {@link DebianRoot} and {@code disks/disk}, whose {@code /etc/boot} starts systemd. */
    public static Machines bootDebianWithSystemd(Path folder, Path disks, int count) throws IOException {
        return bootDebianWithSystemd(folder, disks, count, WEB.orElseThrow());
    }

    /** The same, with another unit as the service. */
    public static Machines bootDebianWithSystemd(Path folder, Path disks, int count, String unit) throws IOException {
        ControlGroups.require();
        Path site = Files.createDirectories(folder.resolve("disks"));
        Files.createSymbolicLink(site.resolve("disk"), disks.resolve("disk"));
        DebianRoot.addTo(site);
        return new Machines(Sites.build(new Site.Plan(Build.HOME, Files.createDirectories(folder.resolve("none")),
                site, count, folder.resolve("claim"), false)), Optional.of(unit));
    }

    /**
     * Boots bare machines of {@link Platform#HARDENED}, with the packages in {@code /usr/src/quorate}. Further files
     * for them may be in {@code disks/disk} of the folder.
     */
    public static Machines bootHardened(Path folder, int count, String unit, boolean servers) throws Exception {
        Path disks = Platform.HARDENED.writeDisk(folder.resolve("disks/disk")).getParent();
        DebianRoot.addHardenedTo(disks, servers);
        ControlGroups.require();
        var machines = new Machines(Sites.build(new Site.Plan(Build.HOME,
                Files.createDirectories(folder.resolve("none")), disks, count, folder.resolve("claim"), false)),
                Optional.of(unit), Platform.HARDENED);
        try {
            for (Blade machine : machines.all()) {
                machines.await("it has booted", () -> machine.run("systemctl", "is-system-running").success());
                machines.sh(machine, "nm-online -s && rm -r /etc/cluster /usr/lib/quorate /etc/apt/sources.list && "
                        + Packages.NO_CACHES);
                machines.deliver(Packages.BUILT, machine);
                machines.install(Packages.jdkArchives(), machine, "/usr/src/jdk-archives");
            }
            return machines;
        } catch (IOException | RuntimeException failed) {
            machines.close();
            throw failed;
        }
    }

    public Platform platform() {
        return platform;
    }

    /** Runs a line of a page as the administrator; it must succeed. Its errors are part of its output. */
    public String type(Blade machine, String line) {
        return sh(machine, platform.asAdministrator("exec 2>&1; " + platform.adapted(line)));
    }

    /** Puts the packages of a folder into the machine's {@code /usr/src/quorate}, in place of earlier ones. */
    public void deliver(Path packages, Blade machine) throws IOException, InterruptedException {
        sh(machine, "rm -rf /usr/src/quorate && mkdir -p /usr/src/quorate");
        install(packages, machine, "/usr/src/quorate");
    }

    /** The first machine that is not this one. */
    public Blade other(Blade machine) {
        return all().stream().filter(one -> !one.equals(machine)).findFirst().orElseThrow();
    }

    public Site site() {
        return site;
    }

    public List<Blade> all() {
        return site.blades();
    }

    public Blade machine(int number) {
        return site.blade("am" + number);
    }

    /** Copies a tree over the machine's files, as {@code cp -a TREE/. /} does there. */
    public void install(Path tree, Blade machine) throws IOException, InterruptedException {
        install(tree, machine, "/");
    }

    /** Copies a tree into a folder of the machine. */
    public void install(Path tree, Blade machine, String where) throws IOException, InterruptedException {
        var copy = new ProcessBuilder("cp", "-a", tree + "/.", machine.root().orElseThrow() + where).inheritIO()
                .start();
        if (copy.waitFor() != 0) {
            throw new IOException("cannot copy " + tree + " to " + machine);
        }
    }

    /** Writes a configuration of all machines with one service {@code web}, on each. */
    public void configure() throws IOException {
        var nodes = new StringBuilder();
        for (Blade machine : all()) {
            nodes.append("""
                    <clusternode name="amcluster%1$d" nodeid="%1$d">
                      <fence><method name="1"><device name="AMM" blade="%1$d"/></method></fence>
                    </clusternode>
                    """.formatted(machine.number()));
        }
        String text = """
                <cluster name="days" config_version="1">
                  <totem token="3000"/>
                  <fence_daemon race_delay="0" post_join_delay="60"/>
                  <cman%s><multicast addr="225.0.0.5"/></cman>
                  <clusternodes>%s</clusternodes>
                  <fencedevices>
                    <fencedevice name="AMM" agent="fence_bladecenter" ipaddr="192.168.110.47" login="USERID"
                        passwd="PASSW0RD" power_wait="0"/>
                  </fencedevices>
                  <rm status_poll_interval="1">
                    <service name="web">
                      <script name="web" file="/etc/init.d/worker-web">
                        <action name="status" depth="*" interval="1"/>
                      </script>
                    </service>
                  </rm>
                </cluster>
                """.formatted(all().size() == 2 ? " two_node=\"1\" expected_votes=\"1\"" : "", nodes);
        for (Blade machine : all()) {
            Files.writeString(machine.root().orElseThrow().resolve("etc/cluster/cluster.conf"), text);
        }
    }

    /** Runs a line of shell on a machine; it must succeed. */
    public String sh(Blade machine, String line) {
        Output output = machine.run(COMMAND, "sh", "-c", line);
        if (!output.success()) {
            throw new IllegalStateException(machine + ": " + line + ": " + output);
        }
        return output.out();
    }

    /** Runs a line of shell on all machines at the same time; it must succeed on each. */
    public void everywhere(String line) {
        everywhere(machine -> sh(machine, line));
    }

    /** Does something with all machines at the same time. */
    public void everywhere(Consumer<Blade> action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = all().stream().map(machine -> CompletableFuture.runAsync(() -> action.accept(machine),
                    threads)).toList();
            running.forEach(CompletableFuture::join);
        }
    }

    /** The machines on which the service's process runs, by the kernel's word. */
    public List<Blade> running() {
        return running(_ -> new ProcessNames());
    }

    private List<Blade> running(Function<Blade, ProcessNames> names) {
        return all().stream().filter(machine -> process(machine, names.apply(machine)).isPresent()).toList();
    }

    /** The process of the service on a machine: its pid there, or under systemd its pid on this host. */
    public Optional<String> process(Blade machine) {
        return process(machine, new ProcessNames());
    }

    private Optional<String> process(Blade machine, ProcessNames names) {
        if (unit.isPresent()) {
            return ControlGroups.process(machine, unit.get());
        }
        return names.on(machine).entrySet().stream().filter(process -> process.getValue().startsWith("work:web"))
                .map(process -> process.getKey().toString()).findFirst();
    }

    /** Each time the service was seen on two machines. */
    public List<String> twice() {
        return watch.twice();
    }

    /** Waits until each machine sees rgmanager on all of them, and the service started. */
    public void settle() {
        await("all nodes and the service", () -> all().stream().allMatch(Sites::hasStartedRgmanager)
                && all().stream().allMatch(this::seesAll) && running().size() == 1);
    }

    private boolean seesAll(Blade machine) {
        String seen = machine.run("clustat", "-x").out();
        return seen.lines().filter(line -> line.contains(" rgmanager=\"1\"")).count() == all().size()
                && seen.lines().anyMatch(line -> line.contains("service:web") && line.contains("\"started\""));
    }

    /** Waits until the service runs on one machine, and gives it. */
    public Blade owner() {
        await("the service runs on one machine", () -> running().size() == 1);
        return running().getFirst();
    }

    public void await(String event, Callable<Boolean> come) {
        Polling.await(event, SETTLING, LOOK).until(come);
    }

    /** What the power switch has done so far. */
    public List<String> switched() {
        return site.switchedSince(Long.MIN_VALUE).stream().map(Site.Switched::what).toList();
    }

    /** Leaves the logs of all machines in a folder. */
    public void report(Path folder) throws IOException {
        Sites.report(site, folder);
    }

    @Override
    public void close() {
        watch.close();
        site.close();
        if (unit.isPresent()) {
            ControlGroups.remove();
        }
    }

    /** The names of all daemons in the order in which they start. */
    public static Stream<String> daemons() {
        return Stream.of("ccsd", "cmand", "dlmd", "fenced", "rgmanager");
    }
}
