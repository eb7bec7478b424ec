package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeReboot;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;

/** A cluster with ssh, whose service runs on node1 at the beginning of each test. */
abstract class OnDrilledCluster extends OneCluster {
    OnDrilledCluster(Layout layout, String name) {
        super(layout, name);
    }

    @BeforeAll
    void enableSsh() {
        Needs.programs("/usr/sbin/sshd");
        cluster.nodes().forEach(node -> sh(node, BladeSsh.ENABLE + "\n" + BladeReboot.MAKE_ORDERLY));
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
        var output = node(node).run(Duration.ofMinutes(10), "sh", "-c", "exec 2>&1; quorate " + words);
        System.out.println("node" + node + "# quorate " + words + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }
}
