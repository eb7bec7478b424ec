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

/** The cluster's interface is deleted and created again with the same name and address, as a network restart does. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class NewInterfaceTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String BRIDGE = """
            ip link add br0 address 02:00:0a:4d:00:01 type bridge mcast_snooping 0
            ip link set eth0 master br0
            ip address add 10.77.0.1/24 dev br0
            ip link set br0 up
            """;

    @Test
    void cmandAndCcsdListenOnTheNewInterface(@TempDir Path folder) throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var changed = network.a().withKey();
            var other = network.b();
            Files.copy(changed.key(), other.key());
            changed.run("sh", "-ec", "ip address flush dev eth0\n" + BRIDGE).well();
            for (var host : List.of(changed, other)) {
                host.with(Host.good("anew", 1).replace("\"1000\"", "\"10000\"")).run("ccsd").well();
            }
            changed.run("cman_tool", "join", "-w", "-t", "30").well();
            var groups = groups(changed);
            assertThat(groups).contains("224.0.2.5").anyMatch(group -> group.startsWith("239.192."));

            changed.run("sh", "-ec", "ip link del br0\n" + BRIDGE).well();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(groups(changed)).containsAll(groups));
            // A joiner knows no address of the other, so they meet only if multicast works.
            other.run("cman_tool", "join", "-w", "-t", "30").well();
            await().atMost(LIMIT).untilAsserted(() ->
                    assertThat(changed.run("cman_tool", "status").out()).contains("Nodes: 2"));

            changed.run("ip", "link", "del", "br0").well();
            changed.run("cman_tool", "leave", "-w", "-t", "30").well();
            changed.logsArePlain();
        }
    }

    private static List<String> groups(Host host) throws Exception {
        return host.run("ip", "-4", "maddress", "show", "dev", "br0").out().lines().map(String::strip)
                .filter(line -> line.startsWith("inet ")).map(line -> line.split("\\s+")[1]).toList();
    }
}
