package org.quorate.systemtest.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Machines;

/** cmand dies on both nodes, so that nobody can fence, and {@code quorate-rejoin.service} brings them back. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class RejoinUnitTest {
    @Test
    void nodesReturnUnlessCmanIsStopped(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            try {
                nodes.settle();
                nodes.everywhere("""
                        echo CMAN_REJOIN_DELAY=4 >> /etc/default/cman &&
                        ln -s /usr/lib/systemd/system/quorate-rejoin.service /run/systemd/system &&
                        systemctl daemon-reload""");
                killCmand(nodes);
                nodes.settle();
                assertThat(nodes.switched()).as("what was fenced").isEmpty();
                assertThat(nodes.twice()).isEmpty();

                killCmand(nodes);
                for (var node : nodes.all()) {
                    nodes.await("the return is under way",
                            () -> node.run("systemctl", "-q", "is-active", "quorate-rejoin").success());
                    nodes.sh(node, "systemctl stop cman && ! systemctl -q is-active quorate-rejoin");
                }
            } finally {
                nodes.report(Path.of("target", "rejoin-unit"));
            }
        }
    }

    private static void killCmand(Machines nodes) {
        nodes.everywhere(node -> node.signal("cmand", "STOP"));
        nodes.everywhere(node -> node.signal("cmand", "KILL"));
        nodes.await("the service stops", () -> nodes.running().isEmpty());
    }
}
