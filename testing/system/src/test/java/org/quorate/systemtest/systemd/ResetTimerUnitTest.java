package org.quorate.systemtest.systemd;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Machines;

/** cmand's unit leaves a reset timer running. This cluster has no watchdog, so the test writes the deadline. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class ResetTimerUnitTest {
    @Test
    void resetsTheNodeAfterTheWholeUnitWasKilled(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            nodes.settle();
            var node = nodes.owner();
            // Nobody is left to fence it.
            nodes.sh(nodes.other(node), "systemctl stop quorate.target cmand");

            nodes.sh(node, """
                    read -r now _ < /proc/uptime
                    echo $(( (${now%.*} + 5) * 100 )) > /run/cluster/cmand.deadline
                    systemctl kill --signal=KILL cmand""");

            nodes.await("it has been reset", () -> node.run("sh", "-c", "[ ! -e /run/cluster/cmand.deadline ]"
                    + " && grep -q 'rebooting this node: cmand has not fed' /var/log/cluster/cmand.log").success());
        }
    }
}
