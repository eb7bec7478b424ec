package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** Nodes started by the init scripts get into states that fencing cannot end, and come back by themselves. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class ComebackTest {
    private static final String START = "/etc/init.d/cman start && /etc/init.d/rgmanager start";

    @TempDir
    private Path folder;
    private Machines machines;

    private void onCluster(int nodes, String name, Runnable steps) throws IOException, InterruptedException {
        Needs.packagedFenceAgent();
        try (var booted = Machines.boot(folder, nodes)) {
            machines = booted;
            try {
                for (var machine : machines.all()) {
                    machines.install(Build.TREE, machine);
                }
                machines.configure();
                machines.everywhere("echo CMAN_REJOIN_DELAY=1 >> /etc/default/cman; " + START);
                machines.settle();
                steps.run();
                assertThat(machines.twice()).isEmpty();
                assertThat(machines.switched()).as("what was fenced").isEmpty();
            } finally {
                machines.report(Path.of("target", name));
            }
        }
    }

    @Test
    void threeNodesSurviveAnOutageAndTheLossOfCmandOnAMajority() throws Exception {
        onCluster(3, "comeback", () -> {
            linksFailAndReturnOneByOne();
            cmandDiesOnAMajority();
            aNodeWithLockUsersReboots();
            aNodeKilledByCommandStaysOut();
        });
    }

    private void linksFailAndReturnOneByOne() {
        var before = cmands();
        machines.everywhere(machine -> machine.links(Links.UNPLUGGED));
        machines.await("each node is alone, and the service stopped", () -> machines.running().isEmpty()
                && machines.all().stream().allMatch(machine -> status(machine).contains("Nodes: 1")));
        machines.machine(2).links(Links.BOTH);
        machines.machine(3).links(Links.BOTH);
        machines.await("two wait for the third", () -> log(machines.machine(2)).contains("s for amcluster1"));
        machines.machine(1).links(Links.BOTH);
        machines.settle();
        assertThat(cmands()).isEqualTo(before);
    }

    private void cmandDiesOnAMajority() {
        var owner = machines.owner();
        var two = List.of(owner, machines.other(owner));
        two.forEach(machine -> machines.sh(machine, "touch /run/same-boot"));
        killCmand(two);
        machines.await("the service stops", () -> machines.running().isEmpty());
        machines.settle();
        two.forEach(machine -> machines.sh(machine, "test -e /run/same-boot"));
    }

    private void aNodeWithLockUsersReboots() {
        var user = machines.machine(1);
        machines.sh(user, "touch /run/same-boot && dlm_tool join mine");
        killCmand(List.of(user, machines.machine(2)));
        machines.await("it has rebooted", () -> user.run("test", "!", "-e", "/run/same-boot").success());
        assertThat(log(user)).contains("rebooting this node: programs may still rely on their locks");
        machines.await("the other has rejoined", () -> status(machines.machine(2)).contains("Nodes: 2"));
    }

    private void aNodeKilledByCommandStaysOut() {
        var killed = machines.machine(2);
        machines.sh(killed, "test -d /run/cluster/rejoin");
        machines.sh(machines.machine(3), "cman_tool kill -n amcluster2");
        machines.await("it has exited", () -> log(killed).contains("by cman_tool kill"));
        machines.sh(killed, "test ! -e /run/cluster/rejoin");
    }

    /** Stops all first, so that none is still part of a majority that fences the others. */
    private static void killCmand(List<Blade> some) {
        some.forEach(machine -> machine.signal("cmand", "STOP"));
        some.forEach(machine -> machine.signal("cmand", "KILL"));
    }

    @Test
    void theLowerOfTwoNodesStartsAloneAndJoinsWithoutAStop() throws Exception {
        onCluster(2, "comeback-of-two", () -> {
            var waiting = machines.machine(1);
            machines.sh(waiting, "/etc/init.d/rgmanager stop && /etc/init.d/cman stop");
            var owner = machines.owner();
            var process = machines.process(owner);
            waiting.links(Links.NONE);
            machines.sh(waiting, START);
            machines.await("it has a lockspace open", () -> status(waiting).contains("HaveState"));
            var before = cmands();
            waiting.links(Links.BOTH);
            machines.settle();
            assertThat(cmands()).isEqualTo(before);
            assertThat(machines.process(owner)).isEqualTo(process);
        });
    }

    @Test
    void aNodeThatKeepsFailingStaysAwayAfterItIsFenced() throws Exception {
        Needs.packagedFenceAgent();
        try (var booted = Machines.boot(folder, 3)) {
            machines = booted;
            try {
                for (var machine : machines.all()) {
                    machines.install(Build.TREE, machine);
                }
                machines.configure();
                machines.everywhere(START);
                machines.settle();
                var broken = machines.other(machines.owner());
                failAndBoot(broken);
                machines.sh(broken, START);
                failAndBoot(broken);
                machines.sh(broken, START);
                failAndBoot(broken);

                machines.sh(broken, "(" + START + ") > /run/said 2>&1 &");
                machines.await("it waits", () -> broken.run("grep", "failed 3 times in a row", "/run/said").success());
                assertThat(broken.pidOf("cmand")).isEmpty();
                machines.sh(broken, "rm /var/lib/cluster/cman.failure");
                machines.settle();
            } finally {
                machines.report(Path.of("target", "keeps-failing"));
            }
        }
    }

    private void failAndBoot(Blade node) {
        machines.settle();
        machines.sh(node, "touch /run/same-boot");
        node.signal("dlmd", "KILL");
        machines.await("it has rebooted", () -> node.run("test", "!", "-e", "/run/same-boot").success());
    }

    private List<OptionalLong> cmands() {
        return machines.all().stream().map(machine -> machine.pidOf("cmand")).toList();
    }

    private static String status(Blade machine) {
        return machine.run("cman_tool", "status").out();
    }

    private static String log(Blade machine) {
        return machine.run("cat", "/var/log/cluster/cmand.log").out();
    }
}
