package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Network trouble between cmands: firewalls, no multicast, a cable that is out, strangers. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class NetworkTroubleTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path RULES = Build.HOME.resolve("docs/install.md");
    private static final String NO_MULTICAST = """
            table inet cloud {
                chain output {
                    type filter hook output priority filter;
                    ip daddr 224.0.0.0/4 drop
                }
            }
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private List<Host> hosts;
    private String prefix = "10.77.0.";

    @BeforeEach
    void threeHosts() throws Exception {
        network = NamespaceHosts.open(folder);
        hosts = List.of(network.a().withKey(), network.b(), network.c());
        assumeTrue(hosts.getFirst().run("sh", "-c", "command -v nft").status() == 0, "needs nftables");
        for (var host : hosts.subList(1, 3)) {
            Files.copy(hosts.getFirst().key(), host.key());
        }
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
            for (var host : hosts) {
                host.logsArePlain();
            }
        }
    }

    @Test
    void aNodeIsRestartedBehindTheFirewallThatTheDocumentationGives() throws Exception {
        var page = Files.readString(RULES);
        int begin = page.indexOf("```nft\n") + 7;
        filter(page.substring(begin, page.indexOf("```", begin)));
        joinAll("");
        var last = hosts.getLast();
        last.run("cman_tool", "leave", "-w", "-t", "30").well();
        last.run("cman_tool", "join", "-w", "-t", "30").well();
        awaitMembers(3);
        last.signal("cmand", "KILL");
        await("a dead process is noticed at once, not after the token timeout").atMost(Duration.ofSeconds(8))
                .untilAsserted(() -> assertThat(members(hosts.getFirst())).isEqualTo(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"transport=\"udpu\"", "broadcast=\"yes\""})
    void nodesMeetWithoutMulticast(String transport) throws Exception {
        filter(NO_MULTICAST);
        joinAll(transport);
    }

    @ParameterizedTest
    @ValueSource(strings = {"transport=\"udp\"", "transport=\"udpu\""})
    void nodesMeetOverIpv6AndNoticeADeath(String transport) throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/net/if_inet6")), "needs IPv6");
        prefix = "fd77::";
        for (var host : hosts) {
            host.run("sh", "-c", "ip -4 address flush dev eth0 && ip address add " + prefix + (hosts.indexOf(host) + 1)
                    + "/64 dev eth0 nodad").well();
        }
        joinAll(transport);
        hosts.getLast().signal("cmand", "KILL");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(members(hosts.getFirst())).isEqualTo(2));
    }

    @Test
    void nodesMeetThoughAFirewallDropsTheRingPort() throws Exception {
        filter("""
                table inet forgotten {
                    chain input {
                        type filter hook input priority filter;
                        tcp dport 5505 drop
                    }
                }
                """);
        joinAll("");
        assertThat(hosts.getFirst().logs()).doesNotContain(" failed");
    }

    @Test
    void aNodeWhoseCableIsOutJoinsWhenItIsBack() throws Exception {
        var late = hosts.getLast();
        start("");
        late.run("ip", "link", "set", "eth0", "down").well();
        late.run("cman_tool", "join").well();
        assertThat(late.logs()).contains("waiting for the network", "eth0 with 10.77.0.3 has no link");
        assertThat(members(late)).isZero();
        late.run("ip", "link", "set", "eth0", "up").well();
        for (var host : hosts.subList(0, 2)) {
            host.run("cman_tool", "join").well();
        }
        awaitMembers(3);
    }

    @Test
    void aNodeThatOpensALockspaceBeforeItsSwitchPortForwardsJoins() throws Exception {
        var late = hosts.getLast();
        start("");
        late.run("nft", "add table inet port; add chain inet port in { type filter hook input priority 0; };"
                + "add chain inet port out { type filter hook output priority 0; };"
                + "add rule inet port in ip saddr { 10.77.0.1, 10.77.0.2 } drop;"
                + "add rule inet port out oifname eth0 drop").well();
        for (var host : hosts) {
            host.run("cman_tool", "join", "-w", "-t", "50").well();
            host.run("dlmd").well();
            host.run("dlm_tool", "join", "early").well();
        }
        hosts.getFirst().run("cman_tool", "wait", "-q", "-t", "50").well();
        assertThat(members(late)).isOne();

        late.run("nft", "delete table inet port").well();

        awaitMembers(3);
        assertThat(late.run("dlm_tool", "ls").out()).contains("early");
    }

    @Test
    void ignoresStrayConnectionsToTheRingPort() throws Exception {
        joinAll("");
        var stranger = "exec 3<>/dev/tcp/10.77.0.2/5505; env printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; exec 3>&-";
        for (int i = 0; i < 5; i++) {
            hosts.getFirst().run("bash", "-c", stranger).well();
        }
        var pause = hosts.get(1);
        pause.signal("cmand", "STOP");
        hosts.getFirst().run("sleep", "1").well();
        pause.signal("cmand", "CONT");
        awaitMembers(3);
        assertThat(hosts.getFirst().logs()).doesNotContain(" failed");
    }

    private void joinAll(String cman) throws Exception {
        start(cman);
        var joins = new ArrayList<NamespaceHosts.Running>();
        for (var host : hosts) {
            joins.add(host.begin("cman_tool", "join", "-w", "-t", "50"));
        }
        for (var join : joins) {
            join.end().well();
        }
        awaitMembers(3);
    }

    private void start(String cman) throws Exception {
        for (var host : hosts) {
            host.with("""
                    <cluster name="network" config_version="1">
                      <cman %s/>
                      <totem token="10000"/>
                      <fence_daemon clean_start="1"/>
                      <clusternodes>
                        <clusternode name="10.77.0.1" nodeid="1"/>
                        <clusternode name="10.77.0.2" nodeid="2"/>
                        <clusternode name="10.77.0.3" nodeid="3"/>
                      </clusternodes>
                    </cluster>
                    """.formatted(cman).replace("10.77.0.", prefix)).run("ccsd").well();
        }
    }

    private void filter(String rules) throws Exception {
        var file = Files.writeString(folder.resolve("rules.nft"), rules);
        for (var host : hosts) {
            host.run("nft", "-f", file.toString()).well();
        }
    }

    private void awaitMembers(int count) {
        await().atMost(LIMIT).untilAsserted(() -> {
            for (var host : hosts) {
                assertThat(members(host)).as(host.name()).isEqualTo(count);
            }
        });
    }

    private static long members(Host host) throws Exception {
        return host.run("cman_tool", "nodes").out().lines().filter(line -> line.matches(" *\\d+ +M .*")).count();
    }
}
