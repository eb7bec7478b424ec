package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** Two of three nodes wait for the third, and later recover from its failure though one of them cannot fence. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class ThirdNodeTest {
    private static final String JOIN = "/etc/init.d/ccsd start && cman_tool join -w";

    @Test
    void isAwaitedAtStartAndFencedByTheNodeThatHasAnAgent(@TempDir Path folder) throws Exception {
        Needs.packagedFenceAgent();
        try (var machines = Machines.boot(folder, 3)) {
            for (var machine : machines.all()) {
                machines.install(Build.TREE, machine);
            }
            machines.configure();
            var first = machines.machine(1);
            var third = machines.machine(3);
            machines.everywhere("sed -i 's/<cman/& wait_for_all=\"1\"/; s/<fence_daemon/& override_time=\"0\"/' "
                    + "/etc/cluster/cluster.conf");

            machines.everywhere(machine -> machines.sh(machine, machine == third ? "true" : JOIN));
            machines.await("two have met", () -> machines.sh(first, "cman_tool status").contains("Nodes: 2"));
            assertThat(machines.sh(first, "cman_tool status")).contains("Activity blocked", "wait_for_all");
            machines.everywhere("/etc/init.d/cman start && /etc/init.d/rgmanager start");
            machines.settle();

            machines.sh(first, "clusvcadm -r web -m amcluster3 && mount --bind /bin/false /usr/sbin/fence_bladecenter");
            third.signal("cmand", "STOP");

            machines.await("the service is recovered", () -> machines.running().stream().anyMatch(m -> m != third));
            assertThat(machines.sh(first, "cat /var/log/cluster/cmand.log"))
                    .contains("amcluster3 is fenced (agent, by node 2)");
            assertThat(machines.twice()).isEmpty();
        }
    }
}
