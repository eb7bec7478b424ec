package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** Runs {@code quorate open-firewall} against each real firewall, and connects from the site's client. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class OpenFirewallTest {
    /** The saved rules end without a line end, and another program has a chain that they lack. */
    private static final String NFTABLES = """
            printf 'table inet own { chain entry { type filter hook input priority 0; policy drop; }; }' \
                > /etc/nftables.conf && nft -f /etc/nftables.conf &&
            nft 'add table ip bans; add chain ip bans list1 { type filter hook input priority -1; }'""";
    private static final String FIREWALLD = """
            mkdir /run/dbus && dbus-daemon --system --fork && firewalld &&
            until firewall-cmd --state; do sleep 1; done &&
            firewall-cmd --permanent --zone=drop --add-interface=bond0 && firewall-cmd --reload""";
    /** {@code quorate node add} and {@code remove} run it on the members. */
    private static final String SCRIPT =
            "tools/quorate/src/main/resources/org/quorate/tools/admin/setup/open-firewall.sh";

    static Stream<Arguments> firewalls() {
        return Stream.of(Arguments.of("nftables", NFTABLES, "nft flush ruleset && nft -f /etc/nftables.conf"),
                Arguments.of("firewalld", FIREWALLD, "firewall-cmd --reload"),
                Arguments.of("ufw", "ufw logging off && ufw --force enable", "ufw reload"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("firewalls")
    void opensOnlyTheClustersPortsAndSavesThem(String name, String start, String reload, @TempDir Path folder)
            throws Exception {
        Needs.programs("nft", "firewalld", "dbus-daemon", "ufw");
        try (var machines = Machines.boot(folder, 1)) {
            var node = machines.machine(1);
            machines.install(Build.TREE, node);
            machines.sh(node, start);
            assertThat(passes(machines, 21064)).isFalse();

            assertThat(machines.sh(node, "quorate open-firewall")).contains("opened in " + name);

            assertThat(passes(machines, 21064)).isTrue();
            machines.sh(node, "sed -i 's/tcp dport 21064/ip saddr 192.168.100.2 &/' /etc/nftables.conf");
            String rules = "nft -s list ruleset; cat /etc/nftables.conf";
            assertThat(machines.sh(node, rules))
                    .isEqualTo(machines.sh(node, "quorate open-firewall > /dev/null && " + rules));
            machines.sh(node, reload);
            assertThat(passes(machines, 21064)).isTrue();
            assertThat(passes(machines, 21065)).isFalse();

            opensTheKernelsPortOnlyToNodes(machines, reload);
        }
    }

    private static void opensTheKernelsPortOnlyToNodes(Machines machines, String reload) throws IOException {
        var node = machines.machine(1);
        String client = machines.site().client().run(Duration.ofMinutes(1), "ip", "route", "get", "192.168.100.21")
                .text().replaceFirst("(?s).* src (\\S+).*", "$1");
        Files.copy(Build.HOME.resolve(SCRIPT), node.root().orElseThrow().resolve("etc/open-firewall.sh"));
        String follow = "sh /etc/open-firewall.sh %s 21065/tcp@" + client;
        assertThat(machines.sh(node, follow.formatted("--admit"))).as("without rules for single nodes").isEmpty();
        String open = """
                echo '<cluster name="c" config_version="1"><clusternodes><clusternode name="192.168.100.21" nodeid="1"/>
                  <clusternode name="%s" nodeid="2"/></clusternodes></cluster>' > /etc/cluster/cluster.conf &&
                quorate open-firewall &&\s""" + reload;
        machines.sh(node, open.formatted("192.168.100.22"));
        assertThat(passes(machines, 21065)).isFalse();

        machines.sh(node, open.formatted(client));
        assertThat(passes(machines, 21065)).isTrue();

        for (String option : List.of("--dismiss", "--admit")) {
            for (String step : List.of(follow.formatted(option), reload)) {
                machines.sh(node, step);
                assertThat(passes(machines, 21065)).as("%s, %s", option, step).isEqualTo(option.equals("--admit"));
            }
        }
    }

    /** Nothing listens, so the kernel refuses a connection that the firewall lets pass. */
    private static boolean passes(Machines machines, int port) {
        return machines.site().client().run(Duration.ofMinutes(1), "timeout", "5", "bash", "-c",
                ": < /dev/tcp/192.168.100.21/" + port).err().contains("Connection refused");
    }
}
