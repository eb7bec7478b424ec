package org.quorate.systemtest.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Machines;

/** Settings from Windows, Chinese names and a flood of output, on nodes that systemd runs. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class TypedInputUnitsTest {
    @Test
    void nodesTakeInputAsPeopleTypeIt(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            try {
                nodes.settle();
                var node = nodes.other(nodes.owner());
                readsSettings(nodes, node);
                keepsOutputApartAndBounded(nodes, node);
                followsUpdatesAtOnce(nodes, node);
            } finally {
                nodes.report(Path.of("target", "typed-input"));
            }
        }
    }

    private static void readsSettings(Machines nodes, Blade node) {
        nodes.sh(node, """
                set -e
                printf '\\357\\273\\277# \\312\\375\\r\\nexport QUORATE_JAVA_OPTS=-Xmx300m # x\\r\\n' \
                    > /etc/default/rgmanager
                printf 'FENCE_JOIN=on\\302\\240\\r\\n' > /etc/default/fenced
                mkdir /run/systemd/system/cmand.service.d
                printf '[Service]\\nStandardError=append:/run/said\\n' > /run/systemd/system/cmand.service.d/said.conf
                systemctl daemon-reload
                systemctl stop cmand
                systemctl start rgmanager""");
        nodes.settle();
        assertThat(nodes.sh(node, "cat /run/said")).containsOnlyOnce("/etc/default/")
                .contains("/etc/default/fenced:1: warning: FENCE_JOIN is neither");
        assertThat(nodes.sh(node, "xargs -0 < /proc/$(cat /run/cluster/rgmanager.pid)/cmdline"))
                .contains("-Xmx300m -cp");
    }

    private static void keepsOutputApartAndBounded(Machines nodes, Blade node) {
        // In octal, because this JVM's locale may not pass them on.
        nodes.sh(node, """
                set -e
                for name in $(printf '\\346\\225\\260 \\347\\275\\221'); do
                    printf '#!/bin/sh\\n[ $1 != start ] || { yes $0 | head -c 9M; } &' > /etc/$name
                    chmod +x /etc/$name
                    ccs_tool addscript $name /etc/$name
                    ccs_tool addservice -a 0 -s $name $name
                done
                ccs_tool update /etc/cluster/cluster.conf""");
        nodes.await("both have started", () -> node.run("sh", "-c", "for name in $(printf '\\346\\225\\260"
                + " \\347\\275\\221'); do clusvcadm -e $name; ls /var/log/cluster/*$name.log.cut || exit; done")
                .success());
        assertThat(nodes.sh(node, "find /var/log/cluster -size +8M")).isBlank();
        assertThat(nodes.sh(node, "cd /tmp && quorate report -o r.tgz 127.0.0.1 && tar -xzf r.tgz"
                + " && cd quorate-report/*/log && grep -xm1 '/etc/.*' agent-script-* && ls ../state"))
                .contains("agent-script-数.log:/etc/数", "agent-script-网.log:/etc/网", "clustat_-l.txt");
    }

    private static void followsUpdatesAtOnce(Machines nodes, Blade node) {
        nodes.sh(node, "ccs_tool set /cluster/rm/@central_processing 1");
        nodes.await("there is an event master", () -> nodes.sh(node, "clustat").contains("RG-Master"));
        nodes.sh(node, "ccs_tool set /cluster/logging/@logfile /run/all.log && systemctl stop rgmanager dlmd");
        assertThat(nodes.sh(node, "cat /run/all.log")).containsPattern(" dlmd +INFO");
    }
}
