package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

/** The address agent on two nodes whose switch, a Linux bridge, answers ARP and neighbour discovery for hosts. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nightly")
@Tag("part-agents")
@Tag("system")
class ProxiedAddressTest {
    private static final String NO_DAD =
            "for i in all default; do echo 0 > /proc/sys/net/ipv6/conf/$i/accept_dad; done; ";

    private Namespace bridge;
    private Namespace first;
    private Namespace second;

    @BeforeEach
    void connect() {
        bridge = Namespace.open();
        bridge.sh(NO_DAD + "ip link add br0 address 02:00:00:00:00:99 type bridge mcast_snooping 0;"
                + "ip addr add 10.7.0.99/24 dev br0; ip addr add fd07::99/64 dev br0; ip link set br0 up");
        first = plugIn(1);
        second = plugIn(2);
    }

    private Namespace plugIn(int number) {
        var node = bridge.neighbour();
        node.sh(NO_DAD + ("ip link add eth0 address 02:00:00:00:00:0%1$d type veth peer name port%1$d netns %2$d;"
                + "ip addr add 10.7.0.%1$d/24 dev eth0; ip addr add fd07::%1$d/64 dev eth0; ip link set eth0 up")
                .formatted(number, bridge.pid()));
        bridge.sh("ip link set port" + number + " master br0 up; " + until("ip link show br0 | grep -q 'state UP'"
                + " && bridge link show dev port" + number + " | grep -q forwarding"));
        node.sh(until("ip link show eth0 | grep -q 'state UP' && ip -6 route get fd07::" + number
                + " | grep -q ^local"));
        return node;
    }

    @AfterEach
    void disconnect() {
        for (var host : new Namespace[] {second, first, bridge}) {
            if (host != null) {
                host.close();
            }
        }
    }

    /** As in EVPN: the switch answers with the last owner's MAC address. */
    @ParameterizedTest(name = "{0}, without {1}")
    @CsvSource({"10.7.0.50, bash", "fd07::50, bash", "fd07::50, ping"})
    void movesDespiteSuppressionButNotWhileItIsHeld(String address, String missing) {
        without(missing);
        holdBehindSuppression(address);
        var refused = agent(second, "start", address);
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output()).contains(address + " is in use on the network of eth0");

        assertThat(agent(first, "stop", address).status()).isZero();
        var moved = agent(second, "start", address);
        assertThat(moved.status()).as(moved.output()).isZero();
        assertThat(moved.output()).contains("02:00:00:00:00:01 answers for " + address, "taking it over");
        bridge.sh(until("ip neigh show to " + address + " | grep -q 02:00:00:00:00:02"));
    }

    /** As a router or a cloud does: the answer has its own MAC address. */
    @ParameterizedTest(name = "{0}, without {1}")
    @CsvSource({"10.7.0.50, ping", "fd07::50, bash"})
    void startsDespiteAProxy(String address, String missing) {
        without(missing);
        bridge.sh("cd /proc/sys/net; echo 1 | tee ipv4/ip_forward ipv4/conf/br0/proxy_arp_pvlan"
                + " ipv6/conf/all/forwarding ipv6/conf/br0/proxy_ndp; echo 0 | tee ipv[46]/neigh/br0/proxy_delay;"
                + "ip -6 neigh add proxy fd07::50 dev br0");
        var started = agent(second, "start", address);
        assertThat(started.status()).as(started.output()).isZero();
        assertThat(started.output()).contains("02:00:00:00:00:99 answers for " + address);
    }

    @Test
    void refusesIfItCannotTellAHostFromAProxy() {
        second.sh("for program in ping bash; do ! file=$(command -v $program) || mount --bind /dev/null $file; done");
        holdBehindSuppression("10.7.0.50");
        var refused = agent(second, "start", "10.7.0.50");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output()).contains("may be in use", "install ping");
    }

    /** Leaves the agent one of its two ways to ask a host. */
    private void without(String program) {
        Program.needs(program.equals("ping") ? "bash" : "ping");
        second.sh("! file=$(command -v " + program + ") || mount --bind /dev/null $file");
    }

    private void holdBehindSuppression(String address) {
        assertThat(agent(first, "start", address).status()).isZero();
        bridge.sh("ip neigh replace " + address + " dev br0 use; "
                + until("ip neigh show to " + address + " | grep -q lladdr")
                + "; ip link set port1 type bridge_slave neigh_suppress on");
    }

    private static String until(String condition) {
        return "tries=0; until " + condition + "; do [ $((tries += 1)) -lt 500 ]; sleep 0.02; done";
    }

    private static Outcome agent(Namespace node, String action, String address) {
        return node.run(Map.of("OCF_RESKEY_address", address), List.of(Program.agent("ip"), action));
    }
}
