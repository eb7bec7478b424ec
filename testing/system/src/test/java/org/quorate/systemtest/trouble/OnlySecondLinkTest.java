package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.trouble.TwoLinkCluster.WITHOUT_ALTNAMES;
import static org.quorate.systemtest.trouble.TwoLinkCluster.awaitLinks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.SwitchPort;
import org.quorate.systemtest.kit.SwitchPort.Fault;

/** A node whose first interface has no address, as network managers leave one without a carrier. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class OnlySecondLinkTest {
    @Test
    void theNodeJoinsKeepsItsOnlyLinkAndUsesTheAddressWhenItComes(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 2,
                "<totem token=\"4000\"/><cman two_node=\"1\" expected_votes=\"1\"/>")) {
            var a = cluster.hosts.getFirst();
            var b = cluster.hosts.get(1);
            Files.writeString(Files.createDirectories(b.root().resolve("var/lib/cluster")).resolve("nodename"),
                    "10.77.0.2\n");
            b.run("ip", "address", "flush", "dev", "eth0").well();

            cluster.start();
            var load = new LockLoad(b);
            awaitLinks(a, 2, "down,up");
            var members = cluster.members();

            var removal = a.run("ccs_tool", "update", cluster.next(WITHOUT_ALTNAMES).toString());
            assertThat(removal.status()).isNotZero();
            assertThat(removal.err()).contains("link 1 of 10.77.0.2 is down, and this file removes or changes");
            var applied = a.run("quorate", "config", "apply", cluster.next(WITHOUT_ALTNAMES).toString(), "--yes");
            assertThat(applied.status()).isEqualTo(4);
            assertThat(applied.out() + applied.err()).contains("--override last-link");

            b.run("ip", "address", "add", "10.77.0.2/24", "dev", "eth0").well();
            cluster.awaitAllUp();
            new SwitchPort(b, 2).set(Fault.BOTH);
            cluster.update(a, UnaryOperator.identity());
            awaitLinks(a, 2, "up,down");
            assertThat(load.longestWait().toMillis()).isLessThan(4000 / 3);
            assertThat(cluster.members()).isEqualTo(members);
            b.logsArePlain();
        }
    }
}
