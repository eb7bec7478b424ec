package org.quorate.tools.admin.setup;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one node before the setup.
 *
 * @param values the {@code KEY=VALUE} lines that {@link #script} printed there
 */
record NodeFacts(String node, Map<String, String> values) {
    /** Reports the node, and how it resolves these names. Without IPv4, only -A shows a loopback entry. */
    static String script(List<String> names) {
        return """
                echo "user=$(id -u)"
                echo "version=$(ccs_tool -V 2>/dev/null | head -n 1)"
                echo addresses=$(ip -o address | awk '{ sub("/.*", "", $4); print $4 }')
                for node in %s; do
                    echo resolves.$node=$({ getent ahostsv4 $node || getent -A ahostsv4 $node 2>&1 | grep '^127' ||
                        getent ahosts $node; } | sed 's/ .*//; q')
                done
                for file in authkey arbiter.key cluster.conf; do
                    [ ! -e /etc/cluster/$file ] || echo "$file=$(base64 -w 0 /etc/cluster/$file)"
                done
                for pid in $(cat /run/cluster/ccsd.pid /run/cluster/cmand.pid 2>/dev/null); do
                    ! grep -qs '^Uid:.0[^0-9]' /proc/$pid/status || echo running=yes
                done
                [ ! -e %s ] || echo watchdog=yes
                if command -v systemd-detect-virt > /dev/null; then
                    echo "hypervisor=$(systemd-detect-virt --vm 2>/dev/null | grep -vx none)"
                elif grep -qs '^flags.* hypervisor' /proc/cpuinfo; then
                    echo hypervisor=unknown
                fi
                """.formatted(String.join(" ", names), ClusterPlan.WATCHDOG);
    }

    static NodeFacts parse(String node, String output) {
        var values = new TreeMap<String, String>();
        output.lines().map(line -> line.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return new NodeFacts(node, values);
    }

    String value(String key) {
        return values.getOrDefault(key, "");
    }

    /** The address that a name resolves to on this node; empty if it does not resolve. */
    String resolved(String name) {
        return value("resolves." + name);
    }

    boolean hasAddress(String address) {
        return List.of(value("addresses").split(" ")).contains(address);
    }

    boolean isVirtual() {
        return !value("hypervisor").isEmpty();
    }

    boolean isRunning() {
        return values.containsKey("running");
    }

    /** A file of {@code /etc/cluster}. */
    Optional<byte[]> file(String name) {
        return Optional.ofNullable(values.get(name)).map(Base64.getDecoder()::decode);
    }

    /** Without the values, which include the key. */
    @Override
    public String toString() {
        return node;
    }
}
