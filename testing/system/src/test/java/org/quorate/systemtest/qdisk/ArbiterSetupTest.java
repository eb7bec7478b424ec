package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;

/**
 * {@code quorate setup --arbiter} and then {@code quorate node add}, on fresh Debian machines with systemd, ssh and a
 * firewall. node3 is the arbiter.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class ArbiterSetupTest {
    private static final String SETUP = "quorate setup shop node1 node2 --arbiter node3 -a none -t 70 2>&1";

    @Test
    void oneCommandSetsUpTwoNodesAndAnArbiter(@TempDir Path folder) throws Exception {
        try (var machines = Machines.bootDebianWithSystemd(folder,
                Build.HOME.resolve("testing/system/src/test/site/guides"), 4)) {
            try {
                install(machines);
                var first = machines.machine(1);
                var arbiter = machines.machine(3);
                assertThat(machines.sh(first,
                        "quorate setup shop node1 node2 --arbiter node3 --watchdog --never-paused -n"))
                        .contains("Checking the watchdogs", "Would start the arbiter on node3, enrol");
                assertThat(machines.sh(first, "! " + SETUP)).contains("node2: cannot reach node3 on TCP port 5420");
                assertThat(machines.sh(arbiter, "quorate-arbiter list")).isEmpty();

                machines.sh(arbiter, "nft insert rule inet filter input tcp dport 5420 accept");
                assertThat(machines.sh(first, SETUP)).contains("Cluster shop is running");
                assertThat(machines.sh(first, "cman_tool status")).contains("Total votes: 3\n");
                assertThat(machines.sh(arbiter, "quorate-arbiter list; ps -o user:20= -C java"))
                        .matches("shop: nodes 1 2, .*\nquorate-arbiter\n");

                machines.sh(machines.machine(2), "rm /etc/cluster/arbiter.key");
                assertThat(machines.sh(first, SETUP)).contains("Writing /etc/cluster/arbiter.key on node2\n");
                addsAThirdNode(machines);
                assertThat(machines.sh(arbiter, "systemctl stop quorate-arbiter; systemctl show -P Result"
                        + " quorate-arbiter; pgrep java || :")).isEqualTo("success\n");
            } finally {
                machines.report(Path.of("target", "arbiter-setup"));
            }
        }
    }

    private static void addsAThirdNode(Machines machines) {
        var first = machines.machine(1);
        var arbiter = machines.machine(3);
        machines.sh(arbiter, "nft add table inet late; nft add chain inet late input '{ type filter hook input"
                + " priority -1; }'; nft add rule inet late input ip saddr 192.168.100.24 tcp dport 5420 drop");
        assertThat(machines.sh(first, "! quorate node add node4 2>&1"))
                .contains("node4: cannot reach node3 on TCP port 5420").doesNotContain("is in force");

        machines.sh(arbiter, "nft delete table inet late");
        String added = machines.sh(first, "quorate node add node4 2>&1");
        System.out.println(added);
        assertThat(added).contains("clusternode node4: added [at once]", "Writing /etc/cluster/arbiter.key on node4");
        machines.await("the votes of three nodes, and two of the arbiter",
                () -> machines.machine(4).run("cman_tool", "status").out().contains("Total votes: 5\n"));
        machines.await("a block of the new node",
                () -> machines.sh(arbiter, "quorate-arbiter list").startsWith("shop: nodes 1 2 3, "));
    }

    private static void install(Machines machines) throws Exception {
        for (var machine : machines.all()) {
            machines.await("systemd has booted", () -> machine.run("systemctl", "is-system-running").success());
            machines.deliver(Packages.BUILT, machine);
        }
        machines.everywhere(machine -> machines.sh(machine, """
                set -e
                rm -r /etc/cluster /usr/lib/quorate
                %s
                for n in 1 2 3 4; do echo 192.168.100.2$n node$n; done >> /etc/hosts
                cd /usr/src/quorate
                if [ $(hostname) = node3 ]; then
                    dpkg -i quorate-arbiter_*.deb quorate-runtime_*.deb
                else
                    dpkg -i quorate_*.deb quorate-agents_*.deb quorate-runtime_*.deb
                    nft flush ruleset
                fi
                """.formatted(Packages.NO_CACHES)));
    }
}
