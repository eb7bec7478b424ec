package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.SharedMachines;

/**
 * One of three nodes is half broken. It is fenced or tolerated, the other two are never harmed, and the service runs
 * on one node. A case leaves the broken node without daemons and the other two running, so the next can go on from
 * there. The logs are in {@code target/broken-node}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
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

    @RegisterExtension
    private static final SharedMachines SHARED = new SharedMachines(Path.of("target", "broken-node"),
            BrokenNodeTest::threeMachines);

    @TempDir
    private static Path folder;
    private Machines machines;
    private Blade broken;
    private int switchedBefore;

    private static Machines threeMachines(Path files) throws Exception {
        Needs.packagedFenceAgent();
        Needs.programs("nft", "python3");
        var three = Machines.boot(files, 3);
        for (var machine : three.all()) {
            three.install(Build.TREE, machine);
        }
        three.configure();
        return three;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"hears nothing, input, iifname bond1", "sends only small datagrams, output, udp length gt 600"})
    @Order(1)
    void fencesTheCoordinatorThat(String fault, String hook, String dropped) throws Exception {
        use(SHARED.borrowNew(folder));
        start();
        drop(hook, dropped);
        awaitFencedAlone(fault);
    }

    @Test
    @Order(2)
    void fencesTheNodeWhoseDlmdHoldsUpALock() throws Exception {
        use(SHARED.borrow(folder));
        start();
        broken.signal("dlmd", "STOP");
        // The others need an answer from it as soon as there is a new epoch.
        machines.machine(3).signal("fenced", "KILL");
        machines.sh(machines.machine(3), "setsid -f sh -c 'for n in $(seq 30); do dlm_lock app $n sleep 0.2; done'"
                + " > /dev/null 2>&1");
        awaitFencedAlone("dlmd hangs");
    }

    @Test
    @Order(4)
    void recoversThoughASyslogHangsAndIgnoresAForgottenOverride() throws Exception {
        use(SHARED.borrowNew(folder));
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
    @Order(3)
    void fencesTheNodeWhoseDiskHangs() throws Exception {
        Needs.programs("bindfs");
        use(SHARED.borrow(folder));
        machines.sh(broken, "for d in /var/lib/cluster /var/log/cluster; do mkdir -p $d $d.disk;"
                + " find $d -mindepth 1 -maxdepth 1 -exec mv -t $d.disk {} +;"
                + " setsid bindfs -f $d.disk $d >/dev/null 2>&1 & echo $! >> /run/disks; done");
        machines.await("both are mounted", () -> broken.run("grep", "-c", " /var/l../cluster fuse", "/proc/mounts")
                .out().equals("2\n"));
        start();

        machines.sh(broken, "kill -STOP $(cat /run/disks)");
        // A new epoch must be written down.
        machines.machine(3).signal("fenced", "KILL");

        awaitFencedAlone("its disk hangs");
    }

    private void use(Machines borrowed) {
        machines = borrowed;
        broken = machines.machine(1);
        broken.powerOn();
        switchedBefore = machines.switched().size();
    }

    /** The node that will break gets the service. On new machines it joins first, and so coordinates the views. */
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
        machines.await("the node is fenced: " + fault, () -> machines.switched().stream().skip(switchedBefore)
                .anyMatch("blade 1 off"::equals));
        machines.await("another node runs the service", () -> machines.running().stream().anyMatch(m -> m != broken));
        assertThat(machines.switched()).allMatch(line -> line.startsWith("blade 1 "));
        for (int number = 2; number <= 3; number++) {
            assertThat(machines.sh(machines.machine(number), "cat /var/log/cluster/cmand.log"))
                    .doesNotContain("amcluster2 failed", "amcluster3 failed");
        }
    }
}
