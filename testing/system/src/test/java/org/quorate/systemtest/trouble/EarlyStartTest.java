package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** A node starts before its address, its link or its ccsd is ready. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class EarlyStartTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        address   | 10.77.0.1 | ip address flush dev eth0 | ip address add 10.77.0.1/24 dev eth0
        IPv6 link | fd77::1   | ip link set eth0 down; ip address replace fd77::1/64 dev eth0 | ip link set eth0 up
        """)
    void waitsForIts(String what, String name, String remove, String restore) throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var host = network.a().withKey().with(alone(name));
            if (name.contains(":")) {
                assumeTrue(Files.exists(Path.of("/proc/net/if_inet6")), "needs IPv6");
                host.run("ip", "address", "add", name + "/64", "dev", "eth0", "nodad").well();
            }
            runOnce(host);
            host.run("sh", "-c", remove).well();

            var start = awaitWaiting(host.begin("ccsd"));
            host.run("sh", "-c", restore).well();

            assertThat(start.end().status()).as(what).isZero();
            host.run("cman_tool", "join", "-q", "-w", "-t", "30").well();
        }
    }

    @Test
    void aWaitingDaemonStopsAndARemovedNodeDoesNotWait() throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var host = network.a().withKey().with(alone("10.77.0.1"));
            runOnce(host);
            host.run("ip", "address", "flush", "dev", "eth0").well();
            var start = awaitWaiting(host.begin("ccsd"));

            stop(host);
            assertThat(start.end().status()).isEqualTo(4);
            assertThat(host.leftovers()).isEmpty();

            host.with(alone("10.77.0.2").replace("version=\"1", "version=\"2")).run("ccsd")
                    .refused(4, "Cannot find node name in cluster.conf");
        }
    }

    @Test
    void cmandWaitsForABusyCcsd() throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var host = network.a().withKey().with(alone("10.77.0.1"));
            host.run("ccsd").well();
            host.signal("ccsd", "STOP");

            var start = host.begin("cmand");
            await().atMost(LIMIT).until(() -> host.logs().contains("waiting for the configuration"));
            host.signal("ccsd", "CONT");

            start.end().well();
        }
    }

    private static String alone(String name) {
        return """
                <cluster name="late" config_version="1">
                  <clusternodes><clusternode name="%s" nodeid="1"/></clusternodes>
                </cluster>
                """.formatted(name);
    }

    private static void runOnce(Host host) throws Exception {
        host.run("ccsd").well();
        stop(host);
    }

    private static void stop(Host host) throws Exception {
        host.signal("ccsd", "TERM");
        await().atMost(LIMIT).until(() -> !host.lives("ccsd"));
    }

    private static NamespaceHosts.Running awaitWaiting(NamespaceHosts.Running start) {
        await().atMost(LIMIT).untilAsserted(() ->
                assertThat(start.err()).content().contains("ccsd: waiting for the network: "));
        return start;
    }
}
