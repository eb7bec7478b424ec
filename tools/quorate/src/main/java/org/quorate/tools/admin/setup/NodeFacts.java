package org.quorate.tools.admin.setup;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.setup.NameView;

/**
 * The state of one node before the setup.
 *
 * @param values the {@code KEY=VALUE} lines that {@link #script} printed there
 */
record NodeFacts(String node, Map<String, String> values, NameView names) {
    /** Reports the node, and how it resolves these names. */
    static String script(List<String> names) {
        return """
                echo "user=$(id -u)"
                echo "version=$(ccs_tool -V 2>/dev/null | head -n 1)"
                %s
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
                """.formatted(NameView.script(names), ClusterPlan.WATCHDOG);
    }

    static NodeFacts parse(String node, String output) {
        var values = new TreeMap<String, String>();
        output.lines().map(line -> line.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return new NodeFacts(node, values, NameView.parse(output));
    }

    String value(String key) {
        return values.getOrDefault(key, "");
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
