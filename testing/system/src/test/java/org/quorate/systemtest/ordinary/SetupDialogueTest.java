package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;

/** The questions of {@code quorate setup} at a terminal, on a pair whose first cluster is destroyed. */
@Tag("installed")
@Tag("nightly")
@Tag("part-drill")
class SetupDialogueTest extends OneCluster {
    private static final String PAIR = "quorate setup shop node1 node2 -a fence_bladecenter -o ip=192.168.110.47"
            + " -o username=USERID -o password=PASSW0RD -o node1:plug=1 -o node2:plug=2";
    private static final String WATCHDOG = "quorate setup solo node1 --watchdog";
    private static final String OFFER = "Fence each node now?";

    SetupDialogueTest() {
        super(Layout.TWO, "setup-dialogue");
    }

    @Test
    void aNewPairProvesItsFencing() {
        Needs.programs("/usr/sbin/sshd", "script");
        cluster.nodes().forEach(node -> sh(node, BladeSsh.ENABLE));
        Blade first = cluster.nodes().getFirst();
        exits(first, 0, "quorate destroy ordinary --force");
        watchdogsAloneOnAVirtualMachineNeedAYes(first);
        var before = cluster.boots();

        assertThat(exits(first, 5, answering("y", PAIR))).contains("22 s longer", OFFER, "node1 is about to be fenced");

        assertThat(exits(cluster.nodes().getLast(), 0, "quorate drill --continue")).contains("All steps have passed");
        before.forEach((node, boots) -> assertThat(cluster.boots()).containsEntry(node, boots + 1));
        assertThat(exits(first, 0, answering("y", PAIR))).as("a running cluster gets no offer")
                .contains("quorate drill --fence").doesNotContain(OFFER);
    }

    private void watchdogsAloneOnAVirtualMachineNeedAYes(Blade node) {
        sh(node, "printf '#!/bin/sh\\necho kvm\\n' | install /dev/stdin /usr/sbin/systemd-detect-virt");

        assertThat(exits(node, 1, WATCHDOG + " -n")).contains("--never-paused", "Nothing was changed");
        assertThat(exits(node, 1, answering("n", WATCHDOG + " -n"))).contains("never be paused?", "--never-paused");
        assertThat(exits(node, 0, answering("y", WATCHDOG + " -n"))).contains("Would start the cluster");
        assertThat(exits(node, 0, WATCHDOG + " -n --never-paused")).contains("Would start the cluster");
    }

    private static String answering(String answer, String line) {
        return "echo " + answer + " | script -qec '" + line + "' /dev/null";
    }

    /** Returns all that the line has printed, without its line breaks. */
    private static String exits(Blade node, int status, String line) {
        var output = node.run(Cluster.PATIENCE.multipliedBy(2), "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out().replaceAll("\\s+", " ");
    }
}
