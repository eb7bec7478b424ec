package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** Two nodes behind firewalld that stop hearing each other. The logs are in {@code target/apart}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class TwoNodesApartTest {
    private static final String CUT = "nft 'add table inet fault; add chain inet fault in { type filter hook input "
            + "priority 0; }; add rule inet fault in ip saddr 192.168.110.22 drop; add chain inet fault out { type "
            + "filter hook output priority 0; }; add rule inet fault out udp dport 5405 drop'";

    @TempDir
    private Path folder;
    private Machines machines;

    @BeforeEach
    void twoMachines() throws Exception {
        Needs.packagedFenceAgent();
        Needs.programs("nft", "firewalld", "dbus-daemon");
        machines = Machines.boot(folder, 2);
        for (var machine : machines.all()) {
            machines.install(Build.TREE, machine);
        }
        machines.configure();
    }

    @AfterEach
    void neverOnTwoNodes() throws IOException {
        if (machines != null) {
            try (var ending = machines) {
                ending.report(Path.of("target", "apart"));
                assertThat(ending.twice()).isEmpty();
            }
        }
    }

    @Test
    void aNodeThatBootsAloneLeavesTheRunningOneAloneAndJoinsLater() throws IOException {
        var owner = machines.machine(1);
        var other = machines.machine(2);
        machines.everywhere("sed -i 's/post_join_delay=\"60\"/post_join_delay=\"1\"/' /etc/cluster/cluster.conf");
        startFirewalld(owner);
        machines.everywhere("/etc/init.d/cman start && /etc/init.d/rgmanager start");
        machines.settle();
        machines.sh(owner, "clusvcadm -r web -m amcluster1");
        var service = machines.process(owner);

        other.powerOff();
        machines.sh(owner, CUT);
        machines.await("it is fenced", () -> machines.sh(owner, "cat /var/log/cluster/fenced.log")
                .contains("fence amcluster2 success"));
        other.powerOn();
        machines.sh(other, "/etc/init.d/ccsd start && cman_tool join -w && fenced && fence_tool join");
        machines.await("it waits", () -> machines.sh(other, "cat /var/log/cluster/fenced.log").contains("has power"));
        assertThat(machines.sh(other, "cman_tool status")).contains("Activity blocked");

        machines.sh(owner, "nft delete table inet fault");
        machines.await("they meet", () -> machines.sh(other, "cman_tool status").contains("Nodes: 2"));
        machines.sh(other, "/etc/init.d/cman start && /etc/init.d/rgmanager start");
        machines.settle();
        assertThat(machines.process(owner)).isPresent().isEqualTo(service);
        assertThat(machines.switched()).noneMatch(line -> line.startsWith("blade 1 "));
    }

    /** With the commands of the documentation. */
    private void startFirewalld(Blade machine) throws IOException {
        machines.sh(machine, "mkdir /run/dbus && dbus-daemon --system --fork && firewalld");
        machines.await("firewalld runs", () -> machine.run("firewall-cmd", "--state").success());
        var page = Files.readString(Build.HOME.resolve("docs/install.md"));
        int begin = page.indexOf("firewall-cmd --reload");
        machines.sh(machine, "set -e; " + page.substring(begin, page.indexOf("```", begin)));
        assertThat(machines.sh(machine, "nft list table inet firewalld")).contains("dport 5405", "reject");
    }
}
