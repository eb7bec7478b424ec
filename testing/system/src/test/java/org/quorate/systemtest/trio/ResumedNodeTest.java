package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Needs;

/**
 * A node that runs on after it was fenced, as one does that is only cut off from its storage. Its service may run
 * nowhere else here, so that it is never on two nodes. The logs are in {@code target/resumed}.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class ResumedNodeTest {
    private static final String FENCE = "<fence><method name=\"1\"><device name=\"storage\"/></method></fence>";
    private static final String CONF = """
            <cluster name="trio" config_version="1">
              <totem token="4000"/>
              <fence_daemon post_join_delay="20"/>
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1">%1$s</clusternode>
                <clusternode name="amcluster2" nodeid="2">%1$s</clusternode>
                <clusternode name="amcluster3" nodeid="3">%1$s</clusternode>
              </clusternodes>
              <fencedevices><fencedevice name="storage" agent="fence_storage"/></fencedevices>
              <rm>
                <failoverdomains>
                  <failoverdomain name="one" restricted="1"><failoverdomainnode name="amcluster1"/></failoverdomain>
                </failoverdomains>
                <service name="web" domain="one"><script name="web" file="/etc/init.d/worker-web"/></service>
              </rm>
            </cluster>
            """.formatted(FENCE);
    private static final String ONLY_MULTICAST = "add table inet fault; add chain inet fault in"
            + " { type filter hook input priority 0; }; add rule inet fault in iifname != lo meta pkttype host drop";
    private static final List<String> DAEMONS = List.of("cmand", "dlmd", "fenced", "rgmanager");
    private static final String WEB = "work:web";

    @Test
    void stopsItsServiceWhileItHearsOnlyMulticast(@TempDir Path folder) throws IOException {
        Needs.programs("nft");
        try (var trio = Trio.boot(folder, ResumedNodeTest::configure)) {
            try {
                pauseAndResumeTheOwner(trio);
            } finally {
                trio.report(Path.of("target", "resumed"));
            }
        }
    }

    @Test
    void resetsItselfWhenItLearnsThatItWasFenced(@TempDir Path folder) throws IOException {
        try (var trio = Trio.boot(folder, ResumedNodeTest::configure)) {
            try {
                restoreTheOwnerAfterItsFencing(trio);
            } finally {
                trio.report(Path.of("target", "resumed", "reset"));
            }
        }
    }

    /** Only cmand goes on, so nothing but the reset can end the service. */
    private static void restoreTheOwnerAfterItsFencing(Trio trio) {
        trio.settle();
        trio.pid(WEB);
        int victim = trio.where(WEB).getFirst();
        int other = victim % 3 + 1;
        DAEMONS.forEach(daemon -> trio.blade(victim).signal(daemon, "STOP"));
        trio.blade(victim).links(Links.NONE);
        trio.await("it is fenced", () -> log(trio, other).contains("is fenced"));

        trio.blade(victim).links(Links.BOTH);
        trio.blade(victim).signal("cmand", "CONT");

        // The script rejoin would wait 105 s for rgmanager.
        await("it resets itself").atMost(Duration.ofSeconds(30)).until(() -> !trio.where(WEB).contains(victim));
        trio.await("it boots", () -> log(trio, other).split("is fenced", 2)[1].contains("amcluster1 joined"));
        assertThat(log(trio, victim)).contains("resetting this node: it was fenced");
    }

    private static void configure(Path disk) throws IOException {
        Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CONF);
        var agent = Files.createDirectories(disk.resolve("usr/sbin")).resolve("fence_storage");
        Files.setPosixFilePermissions(Files.writeString(agent, "#!/bin/sh\ncat > /dev/null\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void pauseAndResumeTheOwner(Trio trio) {
        trio.settle();
        trio.pid(WEB);
        int victim = trio.where(WEB).getFirst();
        int other = victim % 3 + 1;
        trio.at(victim, "nft", ONLY_MULTICAST).text();
        DAEMONS.forEach(daemon -> trio.blade(victim).signal(daemon, "STOP"));
        trio.await("it is fenced", () -> log(trio, other).contains("is fenced"));
        assertThat(trio.where(WEB)).containsExactly(victim);

        DAEMONS.reversed().forEach(daemon -> trio.blade(victim).signal(daemon, "CONT"));

        await("it stops its service").atMost(Duration.ofSeconds(15)).until(() -> trio.where(WEB).isEmpty());
        assertThat(log(trio, victim)).contains("no majority has confirmed this node's membership");
        trio.at(victim, "nft", "delete table inet fault").text();
        trio.await("it has to exit", () -> log(trio, victim).contains("rejoined the cluster with existing state"));
        assertThat(log(trio, other).split("is fenced", 2)[1]).doesNotContain("not quorate");
    }

    private static String log(Trio trio, int node) {
        return trio.at(node, "cat", "/var/log/cluster/cmand.log").text();
    }
}
