package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.SharedMachines;

/** One of three nodes rejoins before a slow device has fenced it. The logs are in {@code target/early-return}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class EarlyReturnTest {
    private static final String START = "/etc/init.d/cman start && /etc/init.d/rgmanager start";

    /**
     * A device that is slow in the ways that files name. {@code /run/login} has the seconds of a login. With
     * {@code /run/keeps-order}, the device takes one order and never reports its end; the test then cuts the power.
     */
    private static final String AGENT = """
            #!/bin/sh
            [ $# = 0 ] || exec fence_bladecenter "$@"
            input=$(cat)
            [ ! -e /run/login ] || sleep "$(cat /run/login)"
            case $input in
                *action=status*) ;;
                *) ! mv /run/keeps-order /run/has-order 2> /dev/null || exec sleep 600 ;;
            esac
            echo "$input" | fence_bladecenter
            """;

    @RegisterExtension
    private static final SharedMachines SHARED = new SharedMachines(Path.of("target", "early-return"),
            EarlyReturnTest::threeMachines);

    @TempDir
    private static Path folder;
    private Machines machines;
    private Blade victim;
    private Blade fencer;

    private static Machines threeMachines(Path files) throws Exception {
        Needs.packagedFenceAgent();
        Needs.programs("nft");
        var three = Machines.boot(files, 3);
        for (var machine : three.all()) {
            three.install(Build.TREE, machine);
            Files.writeString(machine.root().orElseThrow().resolve("usr/sbin/fence_slow"), AGENT);
        }
        three.configure();
        three.everywhere("chmod +x /usr/sbin/fence_slow"
                + " && sed -i s/fence_bladecenter/fence_slow/ /etc/cluster/cluster.conf");
        return three;
    }

    @BeforeEach
    void boot() throws Exception {
        machines = SHARED.borrowNew(folder);
        victim = machines.machine(1);
        fencer = machines.machine(2);
    }

    @Test
    void switchesOnANodeThatAnOrderHasHitAfterItsReturn() {
        machines.everywhere(START);
        machines.settle();
        machines.sh(fencer, "touch /run/keeps-order");
        victim.signal("cmand", "KILL");
        machines.await("the device has the order", () -> fencer.run("test", "-e", "/run/has-order").success());
        machines.await("the return stops the agent", () -> count(fencer, "fenced", "amcluster1 stopped") == 1);
        machines.settle();
        machines.sh(victim, "clusvcadm -r web -m amcluster1");
        assertThat(machines.owner()).isEqualTo(victim);

        victim.powerOff();

        machines.await("another node runs the service", () -> machines.running().stream().anyMatch(m -> m != victim));
        assertThat(log(fencer, "fenced")).doesNotContain("was off already");
        assertThat(victim.isOn()).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"drop", "reject with icmpx admin-prohibited"})
    void fencesANodeWithoutTcpThatKeepsReturning(String firewall) {
        machines.sh(victim, "nft 'add table inet fault;"
                + " add chain inet fault in { type filter hook input priority 0; };"
                + " add chain inet fault out { type filter hook output priority 0; };"
                + " add rule inet fault in iifname bond1 meta l4proto tcp " + firewall + ";"
                + " add rule inet fault out oifname bond1 meta l4proto tcp drop' && /etc/init.d/ccsd start");
        machines.everywhere(machine -> machines.sh(machine, machine == victim ? "true"
                : "echo 8 > /run/login && /etc/init.d/ccsd start && cman_tool join -w"));
        machines.sh(victim, "cman_tool join -w");
        machines.everywhere(machine -> machines.sh(machine, machine == victim ? "true" : START));
        machines.await("it has returned", () -> log(fencer, "cmand").matches("(?s).*1 failed.*1 joined.*"));
        moveTheService();

        machines.sh(victim, "setsid -f /etc/init.d/cman start > /dev/null 2>&1");
        machines.await("its cmand exits", () -> log(victim, "cmand").contains("cmand has failed"));
        machines.await("the node is fenced", () -> log(fencer, "cmand").contains("amcluster1 is fenced"));

        // A cmand that rejoins just before the power goes could also be one of the next boot, so it is fenced too.
        long rejoins = count(victim, "cmand", "rejoining the cluster");
        assertThat(machines.switched()).containsOnly("blade 1 off", "blade 1 on").endsWith("blade 1 on")
                .filteredOn("blade 1 off"::equals).hasSizeLessThanOrEqualTo(1 + (int) rejoins);
        assertThat(machines.all().subList(1, 3)).as("the ring removes each cmand once").allSatisfy(member ->
                assertThat(count(member, "cmand", "answers on no TCP port and counts as failed"))
                        .isLessThanOrEqualTo(count(victim, "cmand", " started, pid ")));
        moveTheService();
    }

    private void moveTheService() {
        var next = machines.machine(machines.owner() == fencer ? 3 : 2);
        // A move is refused while the other neighbour has the node removed.
        machines.await("it moves", () -> fencer.run("clusvcadm", "-r", "web", "-m", "amcluster" + next.number())
                .success());
        assertThat(machines.owner()).isEqualTo(next);
    }

    private long count(Blade machine, String daemon, String text) {
        return log(machine, daemon).lines().filter(line -> line.contains(text)).count();
    }

    private String log(Blade machine, String daemon) {
        return machines.sh(machine, "cat /var/log/cluster/" + daemon + ".log");
    }
}
