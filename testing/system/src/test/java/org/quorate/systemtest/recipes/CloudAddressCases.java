package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/** The recipe for an address in a cloud. The client reaches it only by the route that the stand-in of the API sets. */
interface CloudAddressCases {
    String ROUTED_ADDRESS = "10.200.0.30";

    ThreeNodes cluster();

    @Test
    default void anAddressMovesByTheCloudsApi() throws IOException {
        Needs.programs("nginx", "/usr/bin/python3");
        var machines = cluster().machines();
        machines.everywhere("grep -q '^# Stands in' /usr/bin/aws && " + GettingStarted.openPort(80));
        var vpc = machines.site().client().start("/usr/bin/python3",
                Build.HOME + "/testing/system/src/test/site/recipes/cloud/vpc.py");
        try {
            assertThat(vpc.inputReader().readLine()).isEqualTo("ready");

            cluster().follow(Page.of("recipes/cloud-address.md").commands(), "ens5", "bond0");

            int owner = cluster().awaitHolder(ROUTED_ADDRESS);
            assertThat(fetch().text()).isEqualTo("node" + owner);
            moveWhileTheApiIsDown(owner);
            assertThat(machines.twice()).isEmpty();
        } finally {
            // The agent asks for the instance's id even in a stop.
            cluster().clear();
            vpc.descendants().forEach(ProcessHandle::destroy);
            vpc.toHandle().destroy();
        }
    }

    private void moveWhileTheApiIsDown(int owner) {
        cluster().sh(owner, "quorate service set web web-aws-vpc-move-ip --check 2s");
        cluster().client("curl -fsS -X POST http://192.168.100.2/outage").text();
        int before = agentCalls(owner);
        cluster().machines().await("two whole checks", () -> agentCalls(owner) >= before + 3);
        assertThat(fetch().text()).as("a running service").isEqualTo("node" + owner);

        var move = cluster().node(owner).run(Duration.ofMinutes(3), "quorate", "service", "move", "web");

        assertThat(move.success()).as(move::toString).isFalse();
        assertThat(cluster().holders(ROUTED_ADDRESS)).isEmpty();
        assertThat(fetch().success()).isFalse();

        cluster().client("curl -fsS -X DELETE http://192.168.100.2/outage").text();
        cluster().machines().await("an answer", () -> fetch().success());
        assertThat(fetch().text()).isEqualTo("node" + cluster().awaitHolder(ROUTED_ADDRESS));
    }

    private int agentCalls(int node) {
        return Integer.parseInt(cluster().client("curl -fsS http://192.168.100.2/tokens/i-node" + node).text());
    }

    private Output fetch() {
        return cluster().client("curl -fsS -m 2 http://" + ROUTED_ADDRESS + "/");
    }
}
