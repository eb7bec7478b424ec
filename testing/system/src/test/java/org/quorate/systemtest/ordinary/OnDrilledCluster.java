package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.rgmanager.AttributeFile;
import org.quorate.systemtest.kit.BladeReboot;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.OutageMeter;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStore;

/** A cluster with ssh, whose service runs on node1 at the beginning of each test. */
abstract class OnDrilledCluster extends OneCluster {
    private static final String DRIVER_FILE = "run/quorate-locks/walk-driver.pid";
    /** A word for the shell, with the driver's pid on its node. */
    static final String DRIVER = "$(cat /" + DRIVER_FILE + ")";

    OnDrilledCluster(Layout layout, String name) {
        super(layout, name);
    }

    @BeforeAll
    void prepareNodes() {
        Needs.programs("/usr/sbin/sshd", "perl", "python3");
        cluster.nodes().forEach(node -> sh(node, """
                %s
                %s
                sed -i '1r /dev/stdin' /usr/local/bin/job <<'END'
                setpriv --pdeathsig KILL %s &
                END""".formatted(BladeSsh.ENABLE, BladeReboot.MAKE_ORDERLY, OutageMeter.SERVER)));
        sh(node(1), "clusvcadm -R shop");
    }

    @BeforeEach
    void startWell() {
        cluster.awaitHealth();
        sh(node(1), "quorate service clear shop && quorate service move shop node1");
        cluster.awaitWell();
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(cluster.service().twoOwners()).isEmpty();
        assertThat(sh(node(1), "quorate status")).doesNotContain("drained", "has not finished", "is running");
    }

    Blade node(int number) {
        return cluster.nodes().get(number - 1);
    }

    String quorate(int node, int status, String words) {
        var output = quorate(node, words);
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    Output quorate(int node, String words) {
        var output = node(node).run(Duration.ofMinutes(10), "sh", "-c", "exec 2>&1; quorate " + words);
        System.out.println("node" + node + "# quorate " + words + "\n" + output.out());
        return output;
    }

    /** The node whose driver has the walk. Others may have one that waits for the lock. */
    Optional<Blade> driver() {
        return cluster.nodes().stream().filter(OnDrilledCluster::hasDriverProcess).filter(node -> node.run("sh", "-c",
                "QUORATE_CRM=/run/cluster/crm /usr/libexec/quorate/crm/crm_attribute --quiet --lifetime reboot --name "
                        + WalkNote.DRIVER + " --default '' | grep -q .").success()).findFirst();
    }

    static boolean hasDriverProcess(Blade node) {
        return NodeFiles.process(node, DRIVER_FILE).isPresent();
    }

    /** The open walk, as it is on the disk of a node that is on. Reading it starts no process. */
    static Optional<Journal> storedWalk(Blade node) throws IOException {
        var file = new AttributeFile(node.root().orElseThrow().resolve("var/lib/cluster/rgmanager.attributes"),
                "ordinary");
        return WalkStore.readFrom(file.read().values().stream().filter(one -> one.node() == 0)
                .collect(Collectors.toMap(one -> one.name(), one -> one.value())));
    }
}
