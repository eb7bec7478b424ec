package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lease does not end on healthy nodes that are busy, with the default timeouts. Logs: {@code target/busy}. */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-alone")
class BusyNodeTest {
    private static final String CONF = """
            <cluster name="trio" config_version="1">
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1"/>
                <clusternode name="amcluster2" nodeid="2"/>
                <clusternode name="amcluster3" nodeid="3"/>
              </clusternodes>
              <rm><service name="web"><script name="web" file="/etc/init.d/worker-web"/></service></rm>
            </cluster>
            """;
    /** For more than two leases: 16 busy loops for each processor, synced writes, and pauses of cmand. */
    private static final String LOAD = """
            for i in $(seq $((16 * $(nproc)))); do timeout 48 sh -c 'while :; do :; done' & done
            timeout 48 sh -c 'while dd if=/dev/zero of=/var/load bs=1M count=16 conv=fsync status=none; do :; done' &
            cmand=$(cat /run/cluster/cmand.pid)
            for i in 1 2 3 4 5 6; do kill -STOP "$cmand" || exit; sleep 3; kill -CONT "$cmand"; sleep 4; done
            wait
            """;
    private static final String WEB = "work:web";

    @Test
    void keepsItsService(@TempDir Path folder) throws IOException {
        try (var trio = Trio.boot(folder, disk -> Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CONF))) {
            try {
                trio.settle();
                int before = trio.pid(WEB);

                trio.at(trio.where(WEB).getFirst(), "sh", "-c", LOAD).text();

                trio.settle();
                assertThat(trio.running(WEB)).hasValue(before);
                for (int node = 1; node <= 3; node++) {
                    assertThat(trio.at(node, "cat", "/var/log/cluster/cmand.log").text())
                            .doesNotContain("no majority has confirmed");
                }
            } finally {
                trio.report(Path.of("target", "busy"));
            }
        }
    }
}
