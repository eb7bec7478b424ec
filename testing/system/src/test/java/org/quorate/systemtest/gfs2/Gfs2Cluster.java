package org.quorate.systemtest.gfs2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Sites;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/** Three nodes with a virtual machine each, one shared disk, and a power switch. */
final class Gfs2Cluster implements AutoCloseable {
    /** Enough for the product's longest deadline and a boot. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Site site;
    private final SharedDisk disk;
    private final long builtNanos = System.nanoTime();
    /** The disk, or the volume on it that has the file system. */
    private SharedDisk fileSystem;

    private Gfs2Cluster(Site site, SharedDisk disk) {
        this.site = site;
        this.disk = disk;
        fileSystem = disk;
    }

    /**
     * Builds the nodes in an empty folder; they are off, and the disk is empty.
     *
     * @param content  the part of cluster.conf behind the fence devices
     * @param programs further programs of this machine or of gfs2-utils that the nodes run in their virtual machines
     */
    static Gfs2Cluster build(Path folder, Kernel kernel, String content, String... programs) throws Exception {
        return build(folder, kernel, Optional.empty(), conf -> conf.replace("<rm/>", content), programs);
    }

    /** The same with a copy of an earlier release on each node, if one is given, and any change of cluster.conf. */
    static Gfs2Cluster build(Path folder, Kernel kernel, Optional<Path> release, UnaryOperator<String> edit,
            String... programs) throws Exception {
        Needs.root();
        Needs.tree();
        Needs.programs("qemu-system-x86_64", "gcc", "nft", "depmod", "zstd", "xz", "apt-get");
        assumeTrue(Stream.of("/dev/fuse", "/dev/net/tun", "/usr/include/fuse3").map(Path::of).allMatch(Files::exists),
                "needs FUSE 3 and tap devices");
        Path download = kernel.download();
        Path files = Files.createDirectory(folder.resolve("site")).resolve("disk");
        release.ifPresent(tree -> Output.of(PATIENCE, List.of("cp", "-aT", tree.toString(), files.toString())).text());
        Output.of(PATIENCE, List.of("cp", "-aT", Kernel.SOURCES + "/disk", files.toString())).text();
        Output.of(PATIENCE, Stream.concat(Stream.of("sh", Kernel.SOURCES + "/image.sh", download.toString(),
                files.toString()), Stream.of(programs)).toList()).text();
        Files.writeString(Files.createDirectories(files.resolve("etc/cluster")).resolve("cluster.conf"),
                edit.apply(Files.readString(Kernel.SOURCES.resolve("cluster.conf"))));
        var disk = SharedDisk.create(folder.resolve("disk"), download);
        Files.writeString(files.resolve("etc/shared-disk"), disk.device().path().toString());
        Path shared = release.isEmpty() ? Build.TREE : Files.createDirectory(folder.resolve("none"));
        return new Gfs2Cluster(Sites.build(new Site.Plan(Build.HOME, shared, files.getParent(), 3,
                folder.resolve("claim"), false, "node")), disk);
    }

    /** Makes the file system, switches on one node for each journal, and waits until those write. */
    void formatAndBoot(int journals) {
        disk.format(journals);
        nodes().subList(0, journals).forEach(Blade::powerOn);
        awaitWriting(nodes().subList(0, journals));
    }

    /** Gives the nodes the device /dev/shop/files, which LVM has made only in the virtual machines. */
    void useFirstVolume() throws IOException {
        fileSystem = disk.firstVolume();
        for (Blade node : nodes()) {
            sh(node, "mkdir -p /etc/devices/shop; mknod /etc/devices/shop/files b " + fileSystem.numbers()
                    + "; cp -a /etc/devices/. /dev");
        }
    }

    List<Blade> nodes() {
        return site.blades();
    }

    Blade node(int number) {
        return nodes().get(number - 1);
    }

    /** Runs a shell line on a node, which must succeed. */
    String sh(Blade node, String line) {
        var ended = node.run(PATIENCE, "sh", "-ec", line);
        assertThat(ended.success()).as("%s# %s: %s", node, line, ended).isTrue();
        return ended.text();
    }

    /** A file of a node; empty if it is missing or the node is off. */
    String text(Blade node, String file) {
        try {
            Optional<Path> root = node.root();
            return root.isEmpty() ? "" : Files.readString(root.get().resolve(file), ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    long boots(Blade node) {
        return text(node, "var/log/boots").lines().count();
    }

    ConditionFactory waiting(String event) {
        return Polling.await(event, PATIENCE, Duration.ofMillis(200));
    }

    void await(String event, Callable<Boolean> happened) {
        waiting(event).until(happened);
    }

    /** From now on, the fence agent waits before it switches. */
    void holdFencing() {
        shared("rm -f fencing-began; touch hold-fencing");
    }

    void awaitHeldFencing() {
        await("the fence agent", () -> !shared("find . -name fencing-began").isEmpty());
    }

    void releaseFencing() {
        shared("rm hold-fencing");
    }

    /** Waits until a node has been fenced for the first time, and returns the moment of that line in fenced's log. */
    Instant awaitFenced(Blade victim) {
        String line = waiting("the fencing of " + victim).until(() -> nodes().stream()
                .flatMap(node -> text(node, "var/log/cluster/fenced.log").lines())
                .filter(entry -> entry.contains("fence " + victim + " success")).sorted().findFirst(),
                Optional::isPresent).orElseThrow();
        return LocalDateTime.parse(line.substring(0, 23).replace(' ', 'T')).atZone(ZoneId.systemDefault()).toInstant();
    }

    /** Runs a shell line in the folder that the nodes have as /srv/shared. They may all be off. */
    private String shared(String line) {
        return site.module().run(PATIENCE, "sh", "-ec", "cd /run/quorate-site/ground/shared; " + line).text();
    }

    List<Acknowledgement> acknowledged() {
        return shared("find . -path './acknowledged/*' -exec cat {} +").lines().map(Acknowledgement::parse).toList();
    }

    /** The first moment after another at which a node has written under both kinds of locks. */
    Optional<Instant> writesAgain(Blade node, Instant after) {
        var later = acknowledged().stream().filter(one -> one.isFrom(node.name()) && one.at().isAfter(after)).toList();
        var firsts = Stream.of("flock", "fcntl").flatMap(file -> later.stream().filter(one -> one.file().equals(file))
                .map(Acknowledgement::at).min(Comparator.naturalOrder()).stream()).sorted().toList();
        return firsts.size() == 2 ? Optional.of(firsts.getLast()) : Optional.empty();
    }

    void awaitWriting(List<Blade> writers) {
        awaitWriting(writers, Instant.now());
    }

    /** Waits until each node has written after a moment, and returns how long the last one needed. */
    Duration awaitWriting(List<Blade> writers, Instant after) {
        return Duration.between(after, writers.stream().map(node -> waiting("records of " + node)
                .until(() -> writesAgain(node, after), Optional::isPresent).orElseThrow())
                .max(Comparator.naturalOrder()).orElseThrow());
    }

    /** The rules that the records break, as a node reads them. */
    List<String> violations(Blade reader) {
        var acknowledged = acknowledged();
        var found = new ArrayList<String>();
        for (String file : Records.FILES) {
            String lines = sh(reader, "machine run find /srv/files/" + file + " -type f -exec cat {} +");
            found.addAll(new Records(file, lines.lines().toList()).violations(acknowledged));
        }
        return found;
    }

    /** Waits until all nodes write, checks the records, unmounts everywhere and checks the disk. */
    void judge() {
        awaitWriting(nodes());
        Violations.assertNone(violations(node(1)));
        unmountOn(nodes());
        Violations.assertNone(damage());
    }

    void unmountOn(List<Blade> members) {
        Together.forEach(members, node -> {
            sh(node, "/etc/init.d/rgmanager stop; sh /usr/lib/quorate/kernel-lockspaces stop");
            assertThat(sh(node, "ls /sys/kernel/dlm/")).as("lockspaces of " + node).isEmpty();
        });
    }

    List<String> damage() {
        return fileSystem.damage();
    }

    void assertNobodyWasRestarted() {
        assertThat(site.switchedSince(builtNanos)).as("orders to the power switch").isEmpty();
        assertThat(nodes()).allSatisfy(node -> assertThat(boots(node)).as("boots of " + node).isOne());
    }

    /** Saves the logs. A node that is off is switched on for that. */
    void report(Path folder) throws IOException {
        nodes().forEach(Blade::powerOn);
        Sites.report(site, folder);
        for (Blade node : nodes()) {
            Files.writeString(folder.resolve(node + ".kernel"), text(node, "var/log/kernel.log"));
            Files.writeString(folder.resolve(node + ".writer"), text(node, "var/log/writer.log"));
        }
        Files.write(folder.resolve("acknowledged"), acknowledged().stream()
                .sorted(Comparator.comparing(Acknowledgement::at)).map(Acknowledgement::toString).toList());
    }

    @Override
    public void close() throws IOException {
        site.close();
        fileSystem.close();
        disk.close();
    }
}
