package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Together;

/** A pair in which both nodes are down at once. It then stores nothing until both are back. */
@Tag("installed")
@Tag("nightly")
@Tag("part-patches")
class PairPatchTest extends OnDrilledCluster {
    PairPatchTest() {
        super(Layout.TWO, "pair-patch");
    }

    @Test
    void theServiceRunsOnTheDrainedNodeIfTheOtherDiesDuringItsReboot() {
        cluster.await("the devices are checked", cluster::fenceDevicesAreChecked);
        quorate(2, 0, "node patch --node node1 --reboot --hold 1 --yes --no-wait -- true");
        cluster.await("node1 has left", () -> sh(node(2), "clustat").matches("(?s).*node1 +1 Offline.*"));

        node(2).powerOff();

        cluster.await("the service runs", () -> cluster.owner().equals(Optional.of(node(1))));
        assertThat(sh(node(1), "cat /etc/cluster/cluster.conf")).contains("maintenance=\"soft\"");
        assertThat(quorate(1, 0, "drill --abort")).contains("It was aborted")
                .as("the drain and the power cut have interrupted it").containsPattern(" s +2 .* runs on node1");
        assertThat(sh(node(1), "quorate status")).doesNotContain("drained", "node patch");
        node(2).powerOn();
        cluster.awaitHealth();
        cluster.await("the patch is removed", () -> storedWalk(node(2)).isEmpty() && storedWalk(node(1)).isEmpty());
    }

    @Test
    void aBlackoutAndTheNextLossAreTwoIncidents() {
        cluster.await("the devices are checked", cluster::fenceDevicesAreChecked);
        Together.forEach(cluster.nodes(), Blade::powerOff);
        cluster.nodes().forEach(Blade::powerOn);
        cluster.awaitHealth();
        assertThat(quorate(1, 0, "node why node2")).contains("Cause: all-down", "and is back");
        assertThat(quorate(2, 0, "status")).contains("All nodes went down together.");

        node(1).powerOff();
        cluster.await("it is fenced", () -> sh(node(2), "quorate status").contains("was fenced"));
        node(1).powerOn();
        cluster.awaitHealth();

        assertThat(quorate(2, 0, "node why node1")).contains("Cause: power-lost").doesNotContain("switch it on");
        assertThat(quorate(2, 0, "node why node2")).contains("Cause: all-down");
        assertThat(quorate(2, 0, "history")).containsPattern("(?s)All nodes went down together.*\\d  node1 was lost\n")
                .doesNotContain("switch it on");
    }
}
