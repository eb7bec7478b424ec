package org.quorate.systemtest.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Machines;

/** A systemd unit whose regular check is an hour away, so that only the watch on its main process can notice a kill. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class KilledUnitTest {
    private static final String UNITS = """
            for unit in killed beside; do
                printf '[Service]\\nExecStart=/bin/sleep 3600\\n' > /run/systemd/system/$unit.service
            done
            systemctl daemon-reload""";
    private static final String SERVICE = "<service name=\"units\" autostart=\"0\">"
            + "<systemd name=\"beside\" unit=\"beside.service\"/>"
            + "<systemd name=\"killed\" unit=\"killed.service\" __independent_subtree=\"1\">"
            + "<action name=\"status\" interval=\"1h\"/></systemd></service>";

    @Test
    void restartsOnlyTheKilledUnitBeforeItsNextCheck(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            try {
                nodes.settle();
                var node = nodes.owner();
                startService(nodes, node);
                String beside = mainPid(nodes, node, "beside");
                // The second round shows that the new process is watched too.
                for (int round = 0; round < 2; round++) {
                    killAndAwaitRestart(nodes, node);
                }
                assertThat(mainPid(nodes, node, "beside")).isEqualTo(beside).isNotEqualTo("0");
            } finally {
                nodes.report(Path.of("target", "killed-unit"));
            }
        }
    }

    private static void startService(Machines nodes, Blade node) {
        nodes.everywhere(UNITS);
        nodes.sh(node, "sed -e 's|</rm>|" + SERVICE + "&|' -e 's/config_version=\"/&10/' /etc/cluster/cluster.conf"
                + " > /run/next.conf && ccs_tool update /run/next.conf");
        nodes.await("the service starts", () -> node.run("clusvcadm", "-e", "units").success());
    }

    private static void killAndAwaitRestart(Machines nodes, Blade node) {
        String pid = mainPid(nodes, node, "killed");
        nodes.await("rgmanager holds a pidfd of " + pid, () -> node.run("sh", "-c",
                "grep -qsw 'Pid:." + pid + "' /proc/$(cat /run/cluster/rgmanager.pid)/fdinfo/*").success());
        nodes.sh(node, "kill -KILL " + pid);
        nodes.await("the unit runs again", () -> !List.of("0", pid).contains(mainPid(nodes, node, "killed")));
    }

    private static String mainPid(Machines nodes, Blade node, String unit) {
        return nodes.sh(node, "systemctl show -P MainPID " + unit).strip();
    }
}
