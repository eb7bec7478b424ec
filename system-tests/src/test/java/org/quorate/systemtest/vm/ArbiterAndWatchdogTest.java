package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two virtual machines without fence devices, and a third as their arbiter. The logs are in {@code target/vm-pair}. */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("vm")
class ArbiterAndWatchdogTest {
    @Test
    void oneCommandMakesAClusterThatFailsOver(@TempDir Path folder) throws IOException {
        var guide = Guide.install(folder);
        try (var site = guide.site()) {
            try {
                guide.followThrough("2. Open the firewall");
                guide.openFirewall(5420);
                setUpAndCutThePower(site);
            } finally {
                site.report(Path.of("target", "vm-pair"));
            }
        }
    }

    private static void setUpAndCutThePower(VirtualSite site) {
        assertThat(site.sh(1, "quorate setup shop node1 node2 --arbiter node3 --watchdog --timeout 900"))
                .contains("A paused VM pauses its watchdog", "Cluster shop is running");
        site.sh(1, "ccs_tool addip 192.168.100.30 && ccs_tool addservice -i 192.168.100.30 web"
                + " && ccs_tool update /etc/cluster/cluster.conf");
        site.await("the service runs", () -> hasAddress(site, 1) || hasAddress(site, 2));
        int owner = hasAddress(site, 1) ? 1 : 2;
        int other = 3 - owner;
        String boot = site.boot(other);

        site.power(owner, false);

        site.await("the other node has the address", () -> hasAddress(site, other));
        assertThat(site.boot(other)).isEqualTo(boot);
        assertThat(site.sh(other, "cat /var/log/cluster/cmand.log")).contains("node" + owner + " is fenced (watchdog");
    }

    private static boolean hasAddress(VirtualSite site, int node) {
        return site.at(node, "ip -brief address").out().contains("192.168.100.30/");
    }
}
