package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Polling;

/** An update adds storage fencing for a running node, which has no key at the storage yet. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class UnfencingTest {
    /** Says "on" once the key is there, as fence_scsi does. */
    private static final String AGENT = """
            #!/bin/sh
            [ $# = 0 ] || exec echo '<resource-agent><parameters><parameter name="action"/></parameters><actions>\
            <action name="status"/><action name="off"/><action name="on"/></actions></resource-agent>'
            cat > /dev/null
            [ -e /run/key ] || { echo 'Status: OFF'; exit 2; }
            """;
    private static final String UPDATE = """
            sed -e 's/config_version="1"/config_version="2"/' \
                -e 's,<fencedevices>,&<fencedevice name="disks" agent="fence_disks"/>,' \
                -e '/blade="2"/s,</fence>,<method name="2"><device name="disks"/></method>&\
            <unfence><device name="disks" action="on"/></unfence>,' /etc/cluster/cluster.conf > /run/new.conf &&
                ccs_tool update /run/new.conf
            """;

    @Test
    void allReportTheNodeUntilItIsUnfenced(@TempDir Path folder) throws Exception {
        Needs.packagedFenceAgent();
        try (var machines = Machines.boot(folder, 2)) {
            for (var machine : machines.all()) {
                machines.install(Build.TREE, machine);
                Files.writeString(machine.root().orElseThrow().resolve("usr/sbin/fence_disks"), AGENT);
            }
            machines.configure();
            machines.everywhere("chmod +x /usr/sbin/fence_disks && /etc/init.d/cman start"
                    + " && /etc/init.d/rgmanager start");
            machines.settle();
            var first = machines.machine(1);

            machines.sh(first, UPDATE);

            machines.await("the other node shows it", () -> check(machines, 2).contains("not-unfenced"));
            assertThat(check(machines, 2)).contains("fence_node -U on amcluster2").doesNotContain("wrong-plug");
            assertThat(machines.sh(first, "cat /var/log/cluster/fenced.log")).contains("fence_node -U on amcluster2")
                    .doesNotContain("correct the plug");
            assertThat(machines.sh(first, "fence_check; echo status $?"))
                    .contains("fence_node -U on amcluster2", "status 5");
            assertThat(machines.sh(first, "quorate fence test; echo status $?"))
                    .contains("fence_node -U on amcluster2", "status 1");

            machines.everywhere("touch /run/key");

            Polling.await("it ends before the first retry", Duration.ofSeconds(30), Duration.ofSeconds(1))
                    .until(() -> !check(machines, 2).contains("not-unfenced"));
            assertThat(check(machines, 2)).contains("verdict").doesNotContain("wrong-plug");
        }
    }

    private static String check(Machines machines, int node) {
        return machines.machine(node).run("quorate", "check", "--json", "-t", "10").out();
    }
}
