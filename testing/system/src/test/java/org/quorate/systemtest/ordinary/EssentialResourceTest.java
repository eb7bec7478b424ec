package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.Together;

/** Resources that name what a node lives on, judged by the nodes' addresses and by the power switch. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class EssentialResourceTest extends OneCluster {
    private static final String WHOSE = "has the address of node node2";

    EssentialResourceTest() {
        super(Layout.TWO, "essential-resource");
    }

    private static String exits(Blade node, int status, String line) {
        var output = node.run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    @Test
    void anotherNodesSystemDiskIsRefused(@TempDir Path folder) throws Exception {
        try (var disk = LoopDevice.create(folder.resolve("disk"))) {
            var second = cluster.nodes().getLast();
            sh(second, "mkfs.ext4 -q -L its-boot " + disk.path() + " && mount " + disk.path() + " /boot");
            try {
                assertThat(exits(cluster.nodes().getFirst(), 2,
                        "quorate service add oops fs name=a mountpoint=/run/a device=LABEL=its-boot --force"))
                        .contains("holds /boot of node node2");
                assertThat(exits(second, 2, "quorate service add oops fs name=a mountpoint=/run/a --force device="
                        + disk.path())).contains("holds /boot of node node2");
            } finally {
                sh(second, "umount /boot");
            }
        }
    }

    @Test
    void aNodesAddressIsRefusedAndLeftAloneOnceStored() {
        var first = cluster.nodes().getFirst();
        var second = cluster.nodes().getLast();
        String address = exits(first, 0, "getent ahostsv4 node2").split(" ", 2)[0];
        String onSecond = "ip -o address show to " + address + " | grep inet";
        long began = System.nanoTime();
        draft(Layout.TWO.configuration().replace("</rm>", "<service name='oops'><ip address='" + address
                + "'/><script name='cman' file='/etc/init.d/cman'/></service></rm>"));

        assertThat(exits(first, 2, "quorate service add oops ip address=" + address + " --force")).contains(WHOSE);
        assertThat(exits(first, 3, "ccs_config_validate -f /tmp/new.conf")).contains(WHOSE, "the cluster software");
        assertThat(exits(first, 0, "! ccs_tool update --force /tmp/new.conf")).contains(WHOSE);
        assertThat(exits(first, 2, "quorate config apply --force /tmp/new.conf")).contains(WHOSE);

        // ccsd takes a file that was put in place while it did not run.
        String stored = exits(first, 0, "cat /tmp/new.conf");
        cluster.nodes().forEach(node -> exits(node, 0, "/etc/init.d/rgmanager stop"));
        cluster.nodes().forEach(node -> exits(node, 0, "/etc/init.d/cman stop && /etc/init.d/ccsd stop"));
        cluster.nodes().forEach(node -> sh(node, "cat > /etc/cluster/cluster.conf <<'END'\n" + stored + "END"));
        Together.forEach(cluster.nodes(),
                node -> exits(node, 0, "/etc/init.d/cman start && /etc/init.d/rgmanager start"));
        exits(first, 0, "clusvcadm --wait && clustat | grep 'oops.*started'");
        assertThat(exits(first, 1, "quorate check --now -t 20")).contains("A resource of oops", WHOSE)
                .doesNotContain("is active on", "starts at boot");
        exits(second, 0, "/etc/init.d/rgmanager stop && " + onSecond);
        exits(second, 0, "/etc/init.d/rgmanager start && clusvcadm --wait && " + onSecond);
        assertThat(exits(second, 0, "OCF_RESKEY_address=" + address + " /usr/share/cluster/ip.sh stop"))
                .contains("the address of node node2");

        exits(first, 0, "quorate node drain node1");
        exits(first, 0, "quorate node resume node1");
        exits(first, 0, "clustat | grep 'oops.*node2.*started' && quorate service remove oops --force");
        cluster.awaitWell();
        exits(second, 0, onSecond);
        assertThat(cluster.fencedSince(began)).isEmpty();
    }
}
