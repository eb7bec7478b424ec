package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Violations;

/** The master of a lock takes quorum from one partition to the other, and forgets on the way whom it granted it. */
@Tag("installed")
class LostLockMasterTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String FENCE = "<fence><method name=\"1\"><device name=\"word\"/></method></fence>";
    private static final String CONF = """
            <cluster name="master" config_version="1">
              <totem token="4000"/>
              <clusternodes>
                <clusternode name="10.77.0.1" nodeid="1"/>
                <clusternode name="10.77.0.2" nodeid="2">%s</clusternode>
                <clusternode name="10.77.0.3" nodeid="3"/>
              </clusternodes>
              <fencedevices><fencedevice name="word" agent="/bin/true"/></fencedevices>
            </cluster>
            """.formatted(FENCE);

    @TempDir
    private Path folder;

    @Test
    void aLockWaitsUntilItsHolderInTheOtherPartitionIsFenced() throws Exception {
        Needs.programs("nft");
        try (var network = NamespaceHosts.open(folder)) {
            var master = network.a().withKey();
            var holder = network.b();
            var asker = network.c();
            start(master, holder, asker);
            holder.run("cman_tool", "leave", "-w", "-t", "30").well();
            hold(master, "NL");
            hold(asker, "NL");

            isolate(asker);
            awaitMembers(asker, 1);
            awaitMembers(master, 1);
            holder.run("cman_tool", "join", "-q", "-w", "-t", "50").well();
            hold(holder, "EX");

            isolate(holder);
            crash(master);
            asker.run("nft", "delete table inet cut").well();
            master.run("cman_tool", "join", "-q", "-w", "-t", "50").well();
            master.run("dlmd").well();
            await().atMost(LIMIT).until(() -> master.logs().lines()
                    .filter(line -> line.contains("recovered the locks of nodes")).toList().getLast()
                    .contains("nodes [1, 3], 0 here"));

            int status = asker.run("dlm_lock", "-w", "2", "shared", "disk", "true").status();
            Violations.assertNone(status == 0 ? List.of("the lock in mode EX on nodes 2 and 3") : List.of());
            assertThat(status).as("the request timed out").isOne();
            assertThat(holder.run("dlm_tool", "lockdump", "shared").out()).contains("gr EX");

            crash(holder);
            assertThat(asker.run("fence_node", "10.77.0.2").status()).isZero();
            asker.run("dlm_lock", "-w", "30", "shared", "disk", "true").well();
        }
    }

    private void start(Host... hosts) throws Exception {
        for (var host : hosts) {
            if (!Files.exists(host.key())) {
                Files.copy(hosts[0].key(), host.key());
            }
            host.with(CONF).run("ccsd").well();
            host.run("cman_tool", "join", "-w", "-t", "50").well();
        }
        for (var host : hosts) {
            awaitMembers(host, hosts.length);
        }
    }

    /** Starts dlmd, and a program that keeps the lock. */
    private void hold(Host host, String mode) throws Exception {
        var granted = folder.resolve(host.name() + ".granted");
        host.run("dlmd").well();
        host.begin("dlm_lock", "-m", mode, "shared", "disk", "--", "sh", "-c", ": > " + granted + "; exec sleep 600");
        await().atMost(LIMIT).until(() -> Files.exists(granted));
    }

    private static void isolate(Host host) throws Exception {
        host.run("nft", "add table inet cut; add chain inet cut in { type filter hook input priority 0; };"
                + "add chain inet cut out { type filter hook output priority 0; };"
                + "add rule inet cut in iifname eth0 drop; add rule inet cut out oifname eth0 drop").well();
    }

    /** Ends the daemons and removes the mark that only a reboot removes. */
    private static void crash(Host host) throws Exception {
        host.killWithSupervisor("cmand");
        await().atMost(LIMIT).until(() -> !host.lives("cmand") && !host.lives("dlmd"));
        Files.delete(host.inRun("cmand.state"));
    }

    private static void awaitMembers(Host host, int count) {
        await().atMost(LIMIT).until(() -> host.run("cman_tool", "status").out().contains("Nodes: " + count + "\n"));
    }
}
