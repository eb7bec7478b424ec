package org.quorate.systemtest.gfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Releases;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/** The life around a GFS2: bad disks, shutdowns, growth and upgrades, on both kernels. */
@MethodSource("org.quorate.systemtest.gfs2.Gfs2FaultsTest#kernels")
@ParameterizedClass(name = "{0} kernel")
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-gfs2")
class Gfs2UpkeepTest extends Gfs2Fixture {
    /** The order of a shutdown by init scripts. */
    private static final String SHUT_DOWN = "export RUNLEVEL=0; /etc/init.d/rgmanager stop; /etc/init.d/cman stop";

    private final Kernel kernel;

    Gfs2UpkeepTest(Kernel kernel) {
        this.kernel = kernel;
    }

    @Override
    Kernel kernel() {
        return kernel;
    }

    /** The array fails for all nodes first, and then stays away from one. */
    @Test
    void onlyTheNodeWhoseDiskAloneHangsIsFenced() throws Exception {
        boot();
        cluster.nodes().forEach(this::hangDisk);
        cluster.await("the alarm", () -> check(one).contains("the disk, which hangs on node1, node2, node3"));
        // Longer than the limit of a hang, and than those of a check and a stop together.
        cluster.waiting("nobody's reboot").during(Duration.ofSeconds(70))
                .until(() -> cluster.nodes().stream().allMatch(node -> cluster.boots(node) == 1));

        List.of(one, three).forEach(this::mendDisk);
        Instant mended = Instant.now();

        assertThat(cluster.awaitFenced(two)).isAfter(mended.plusSeconds(60));
        awaitRecoveryFrom(two);
        cluster.judge();
        assertUndisturbed(List.of(one, three));
    }

    /** Without force_unmount, the mount is left to the stop of dlmd. */
    @Test
    void theLastNodeOfAShutdownUnmounts() throws Exception {
        boot("");

        for (Blade node : List.of(three, two, one)) {
            cluster.sh(node, SHUT_DOWN);
            assertThat(cluster.sh(node, "ls /sys/kernel/dlm/")).isEmpty();
        }

        cluster.assertNobodyWasRestarted();
        Violations.assertNone(cluster.damage());
        Together.forEach(cluster.nodes(),
                node -> cluster.sh(node, "/etc/init.d/cman start; /etc/init.d/rgmanager start"));
        cluster.judge();
    }

    @Test
    void aStopThatHangsInAPowerOffLeavesTheNodeOff() throws Exception {
        boot();
        cutAllLinks();

        three.run(Gfs2Cluster.PATIENCE, "sh", "-c", SHUT_DOWN);

        cluster.await("the reboots", () -> cluster.boots(one) > 1 && cluster.boots(two) > 1);
        cluster.await("the power-off", () -> !three.isOn());
        cluster.nodes().forEach(node -> node.links(Links.BOTH));
        three.powerOn();
        cluster.judge();
    }

    @Test
    void nodesThatAllPanicComeBack() throws Exception {
        boot();

        Together.forEach(cluster.nodes(), node -> node.run("sh", "-c", WITHDRAW));

        cluster.await("the reboots", () -> cluster.nodes().stream().allMatch(node -> cluster.boots(node) > 1));
        cluster.judge();
        assertThat(cluster.nodes()).allSatisfy(node ->
                assertThat(cluster.text(node, "var/log/kernel.log")).contains("Kernel panic"));
        assertThat(cluster.nodes()).anySatisfy(node ->
                assertThat(cluster.text(node, "var/log/kernel.log")).contains("Rebooting in 10 seconds"));
    }

    @Test
    void survivorsThatHaveQuorumAgainOutwaitAFencing() throws Exception {
        boot();
        cluster.holdFencing();
        cutAllLinks();
        three.powerOff();

        List.of(one, two).forEach(node -> node.links(Links.BOTH));
        cluster.awaitHeldFencing();
        cluster.waiting("nobody's reboot").during(Duration.ofSeconds(70))
                .until(() -> cluster.boots(one) == 1 && cluster.boots(two) == 1);
        cluster.releaseFencing();

        awaitRecoveryFrom(three);
        three.links(Links.BOTH);
        three.powerOn();
        cluster.judge();
        assertThat(List.of(one, two)).allMatch(node -> cluster.boots(node) == 1);
    }

    @Test
    void aPairGrowsByAJournalAndANode() throws Exception {
        String services = SERVICES.formatted("force_unmount='1'");
        use(Gfs2Cluster.build(folder, kernel, Optional.empty(), conf -> conf.replace("<rm/>", services)
                .replace("<cman/>", "<cman two_node='1' expected_votes='1'/>")
                .replaceFirst("(?s)<clusternode name=\"node3.*?</clusternode>", ""), "gfs2_jadd"));
        cluster.formatAndBoot(2);

        for (Page.Command command : Page.of("recipes/gfs2.md").section("A journal and a node")) {
            cluster.sh(one, command.line().replace("-j 1", "-j 1 -J 32"));
            if (command.line().startsWith("gfs2_jadd")) {
                cluster.await("the warnings", () -> Stream.of(one, two)
                        .allMatch(node -> check(one).contains(node + " knows too few journals of files")));
            }
        }
        assertThat(check(one)).doesNotContain("too few journals");
        addThirdNode(services);
        three.powerOff();

        awaitRecoveryFrom(three);
        three.powerOn();
        cluster.judge();
        assertThat(List.of(one, two)).allMatch(node -> cluster.boots(node) == 1);
    }

    /** The nodes have no ssh, which "quorate node add" needs. */
    private void addThirdNode(String services) throws IOException {
        Files.writeString(one.root().orElseThrow().resolve("etc/three.conf"),
                Files.readString(Kernel.SOURCES.resolve("cluster.conf")).replace("<rm/>", services));
        cluster.sh(one, "quorate config apply --force /etc/three.conf");
        three.powerOn();
        cluster.await("the boot", () -> cluster.text(three, "etc/ld.so.preload").contains("mount-table"));
        Files.writeString(three.root().orElseThrow().resolve("etc/cluster/cluster.conf"),
                cluster.text(one, "etc/cluster/cluster.conf"));
        three.powerOff();
        three.powerOn();
        cluster.awaitWriting(cluster.nodes());
    }

    @Test
    void onlyTheKernelsReachThePort() throws Exception {
        boot();

        assertThat(cluster.sh(one, "ss -Htne state established dport = :21065")
                + cluster.sh(three, "ss -Htne state established dport = :21065")).contains("fwmark:0x49");
        assertThat(three.run("timeout", "3", "bash", "-c", ": < /dev/tcp/192.168.110.21/21065").status())
                .as("a connection of root times out").isEqualTo(124);
        cluster.judge();
    }

    @Test
    void theLastReleaseIsUpgradedUnderAMount() throws Exception {
        use(Gfs2Cluster.build(folder, kernel, Optional.of(Releases.tree(Releases.LAST)),
                conf -> conf.replace("<rm/>", SERVICES.formatted(""))));
        cluster.formatAndBoot(3);

        for (Blade node : List.of(two, one, three)) {
            Releases.installThisBuild(node.root().orElseThrow());
            cluster.awaitWriting(cluster.nodes());
            cluster.sh(node, "quorate stop && quorate start");
            cluster.awaitWriting(cluster.nodes());
            assertThat(cluster.text(node, "var/log/cluster/cmand.log")).contains(Version.NUMBER + " started");
        }

        cluster.judge();
        cluster.assertNobodyWasRestarted();
        assertThat(cluster.nodes()).noneMatch(node ->
                cluster.text(node, "var/log/cluster/dlm_controld.log").contains("ignoring a message"));
    }
}
