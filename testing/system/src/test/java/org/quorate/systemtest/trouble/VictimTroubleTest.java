package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** Updates of cluster.conf while a victim still runs a service, and a power cut that one node does not survive. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class VictimTroubleTest {
    private static final String START = "/etc/init.d/cman start && /etc/init.d/rgmanager start";
    private static final String AGENT = "/usr/sbin/fence_bladecenter";
    private static final String LATE_SWITCH = """
            printf '#!/bin/sh\\ntest -e /run/switch-up\\n' > /usr/sbin/fence_late && chmod +x /usr/sbin/fence_late""";

    private Machines machines;
    private Blade first;
    private Blade victim;

    @Test
    void aRenamedServiceWaitsForItsRenumberedOwnerAndReturnsAfterAPowerCut(@TempDir Path folder) throws Exception {
        Needs.packagedFenceAgent();
        try (var booted = Machines.boot(folder, 3)) {
            machines = booted;
            try {
                start();
                updateWhileFencingFails();
                machines.sh(first, "umount -l " + AGENT);
                awaitRecovery();
                assertThat(machines.switched()).isNotEmpty().allMatch(line -> line.startsWith("blade 3 "));

                bootTwoBeforeNamesAndStorage();
                awaitRecovery();
                assertThat(machines.twice()).isEmpty();
            } finally {
                machines.report(Path.of("target", "victim-trouble"));
            }
        }
    }

    private void start() throws Exception {
        for (var machine : machines.all()) {
            machines.install(Build.TREE, machine);
        }
        machines.configure();
        first = machines.machine(1);
        victim = machines.machine(3);
        machines.everywhere(LATE_SWITCH);
        machines.everywhere(START);
        machines.settle();
        machines.sh(first, "clusvcadm -r web -m amcluster3");
    }

    /** Renames the service, and swaps the ids of the victim and a member. */
    private void updateWhileFencingFails() {
        machines.everywhere("mount --bind /bin/false " + AGENT);
        victim.signal("rgmanager", "STOP");
        victim.signal("cmand", "STOP");
        machines.await("it is a victim", () -> machines.sh(first, "cman_tool status").contains("Nodes: 2"));
        machines.sh(first, """
                sed 's/config_version="1"/config_version="2"/; s/service name="web"/service name="shop"/
                    s|</fence>|&<unfence><device name="san"/></unfence>|
                    s|<fencedevices>|&<fencedevice name="san" agent="fence_late"/>|
                    s/post_join_delay="60"/post_join_delay="1"/
                    /amcluster2/s/nodeid="2"/nodeid="3"/; /amcluster3/s/nodeid="3"/nodeid="2"/' \\
                    /etc/cluster/cluster.conf > /run/next.conf""");
        assertThat(first.run("ccs_tool", "update", "/run/next.conf").err()).contains("--force");
        machines.sh(first, "ccs_tool update --force /run/next.conf");
        machines.await("it names the victim", () -> first.run("clustat", "--why", "shop").out().contains("amcluster3"));
        assertThat(machines.running()).containsExactly(victim);
    }

    private void bootTwoBeforeNamesAndStorage() {
        var two = machines.all().subList(0, 2);
        machines.all().forEach(Blade::powerOff);
        two.forEach(Blade::powerOn);
        for (var machine : two) {
            machines.sh(machine, "echo hosts: files > /etc/nsswitch.conf; cp /etc/hosts /run/hosts;"
                    + " grep -v amcluster /run/hosts > /etc/hosts; export PREVLEVEL=N;"
                    + " (" + START + ") > /run/start 2>&1 &");
        }
        for (var machine : two) {
            machines.await("ccsd waits", () -> machines.sh(machine, "cat /run/start").contains("for the network"));
            machines.sh(machine, "cat /run/hosts > /etc/hosts");
        }
        for (var machine : two) {
            machines.await("it retries", () -> machines.sh(machine, "cat /run/start").contains("unfencing failed"));
            machines.sh(machine, "touch /run/switch-up");
        }
    }

    private void awaitRecovery() {
        machines.await("the service is recovered", () -> machines.running().stream().anyMatch(one -> one != victim));
    }
}
