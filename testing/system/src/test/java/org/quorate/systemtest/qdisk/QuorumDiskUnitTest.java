package org.quorate.systemtest.qdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Machines;

/** Under systemd, updates start and end qdiskd as its unit. The arbiter never answers. */
@Tag("installed")
@Tag("nightly")
@Tag("part-qdisk")
class QuorumDiskUnitTest {
    private static final String ADD = """
            cp /etc/cluster/cluster.conf /tmp/first.conf
            sed 's/config_version="1"/config_version="2"/; s/ two_node="1" expected_votes="1"//
                s,<totem [^>]*>,<quorumd arbiter="localhost"/>,' /tmp/first.conf > /tmp/next.conf
            ccs_tool update /tmp/next.conf""";
    private static final String REMOVE = """
            sed 's/config_version="1"/config_version="3"/' /tmp/first.conf > /tmp/next.conf
            ccs_tool update /tmp/next.conf""";

    @Test
    void updatesStartAndEndTheUnit(@TempDir Path folder) throws IOException {
        try (var nodes = Machines.bootWithSystemd(folder)) {
            try {
                nodes.settle();
                var owner = nodes.owner();
                var service = nodes.process(owner);

                nodes.sh(owner, ADD);
                awaitUnit(nodes, "active");
                nodes.everywhere("[ $(systemctl show -P MainPID qdiskd) = $(cat /run/cluster/qdiskd.pid) ]");
                nodes.sh(owner, REMOVE);
                awaitUnit(nodes, "inactive");

                assertThat(nodes.process(owner)).isEqualTo(service);
                assertThat(nodes.switched()).as("what was fenced").isEmpty();
            } finally {
                nodes.report(Path.of("target", "qdisk-unit"));
            }
        }
    }

    private static void awaitUnit(Machines nodes, String state) {
        for (var node : nodes.all()) {
            nodes.await("qdiskd is " + state, () -> node.run("systemctl", "is-active", "qdiskd").out().strip()
                    .equals(state));
        }
    }
}
