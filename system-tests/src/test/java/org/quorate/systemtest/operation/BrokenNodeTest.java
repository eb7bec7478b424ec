package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/**
 * One of three nodes is half broken. It is fenced or tolerated, the other two are never harmed, and the service runs
 * on one node. The logs are in {@code target/broken-node}.
 */
@Tag("installed")
class BrokenNodeTest {
    private static final String START = "/etc/init.d/cman start && /etc/init.d/rgmanager start";

    /** Gives the machine a /dev of its own, with a syslog socket that is full and that nobody reads. */
    private static final String HUNG_SYSLOG = """
            cd /dev && mkdir -p /run/dev/pts && cp -a null zero random urandom fd tty ptmx std* /run/dev &&
                mount -t devpts devpts /run/dev/pts && mount --rbind /run/dev /dev && python3 -c '
            import os, signal, socket
            log, sender = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in range(2))
            log.bind("/dev/log")
            try:
                while True:
                    sender.sendto(b"x", socket.MSG_DONTWAIT, "/dev/log")
            except BlockingIOError:
                if os.fork() == 0:
                    os.closerange(0, 3)
                    signal.pause()'
            """;

    @TempDir
    private Path folder;
    private Machines machines;
    private Blade broken;

    @BeforeEach
    void threeMachines() throws Exception {
        Needs.packagedFenceAgent();
        Needs.programs("nft", "python3");
        machines = Machines.boot(folder, 3);
        for (var machine : machines.all()) {
            machines.install(Build.TREE, machine);
        }
        machines.configure();
        broken = machines.machine(1);
    }

    @AfterEach
    void neverOnTwoNodes(TestInfo test) throws IOException {
        if (machines != null) {
            try (var ending = machines) {
                ending.report(Path.of("target", "broken-node", test.getDisplayName().replaceAll("\\W+", "-")));
                assertThat(ending.twice()).isEmpty();
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"hears nothing, input, iifname bond1", "sends only small datagrams, output, udp length gt 600"})
    void fencesTheCoordinatorThat(String fault, String hook, String dropped) {
        start();
        drop(hook, dropped);
        awaitFencedAlone(fault);
    }

    @Test
    void fencesOnlyTheNodeThatPassesNoTcp() {
        drop("input", "iifname bond1 meta l4proto tcp");
        drop("output", "oifname bond1 meta l4proto tcp");
        machines.sh(broken, "/etc/init.d/ccsd start");
        machines.everywhere(machine -> machines.sh(machine, machine == broken ? "true"
                : "/etc/init.d/ccsd start && cman_tool join -w"));
        machines.sh(broken, "cman_tool join -w");
        machines.everywhere(machine -> machines.sh(machine, machine == broken ? "true" : START));
        awaitFencedAlone("passes no TCP");
    }

    @ParameterizedTest(name = "{0} hangs")
    @ValueSource(strings = {"dlmd", "rgmanager"})
    void fencesTheNodeWhose(String daemon) {
        start();
        broken.signal(daemon, "STOP");
        // The others need an answer from it as soon as there is a new epoch.
        machines.machine(3).signal("fenced", "KILL");
        awaitFencedAlone(daemon + " hangs");
    }

    @Test
    void recoversThoughASyslogHangsAndIgnoresAForgottenOverride() {
        var survivor = machines.machine(2);
        machines.sh(survivor, HUNG_SYSLOG);
        start();
        machines.sh(survivor, "(fence_ack_manual -O amcluster1; echo status $?) > /run/override 2>&1 &");
        machines.await("the override waits", () -> machines.sh(survivor, "cat /run/override").contains("waiting"));
        broken.signal("cmand", "STOP");
        awaitFencedAlone("cmand hangs");
        machines.await("the override is refused",
                () -> machines.sh(survivor, "cat /run/override").contains("status 1"));
    }

    @Test
    void fencesTheNodeWhoseDiskHangs() {
        Needs.programs("bindfs");
        machines.sh(broken, "for d in /var/lib/cluster /var/log/cluster; do mkdir -p $d $d.disk;"
                + " setsid bindfs -f $d.disk $d >/dev/null 2>&1 & echo $! >> /run/disks; done");
        machines.await("both are mounted", () -> broken.run("sh", "-c",
                "mountpoint /var/lib/cluster && mountpoint /var/log/cluster").success());
        start();

        machines.sh(broken, "kill -STOP $(cat /run/disks)");
        // A new epoch must be written down.
        machines.machine(3).signal("fenced", "KILL");

        awaitFencedAlone("its disk hangs");
    }

    /** The node that will break joins first, which makes it the coordinator of views, and gets the service. */
    private void start() {
        machines.sh(broken, "/etc/init.d/ccsd start && cman_tool join -w");
        machines.everywhere(START);
        machines.settle();
        machines.sh(broken, "clusvcadm -r web -m amcluster1");
        assertThat(machines.owner()).isEqualTo(broken);
    }

    private void drop(String hook, String packets) {
        machines.sh(broken, "nft 'add table inet fault; add chain inet fault " + hook + " { type filter hook " + hook
                + " priority 0; }; add rule inet fault " + hook + " " + packets + " drop'");
    }

    private void awaitFencedAlone(String fault) {
        machines.await("the node is fenced: " + fault, () -> machines.switched().contains("blade 1 off"));
        machines.await("another node runs the service", () -> machines.running().stream().anyMatch(m -> m != broken));
        assertThat(machines.switched()).allMatch(line -> line.startsWith("blade 1 "));
        for (int number = 2; number <= 3; number++) {
            assertThat(machines.sh(machines.machine(number), "cat /var/log/cluster/cmand.log"))
                    .doesNotContain("amcluster2 failed", "amcluster3 failed");
        }
    }
}
