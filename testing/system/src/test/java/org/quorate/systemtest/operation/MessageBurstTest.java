package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Releases;

/** An update adds many services, so the managers send bursts of messages. The logs are in {@code target/burst}. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class MessageBurstTest {
    private static final int SERVICES = 60;
    private static final Predicate<String> STARTED = line -> line.matches(" service:many\\d+ .* started *");

    @TempDir
    private Path folder;

    @Test
    void bothNodesSeeAllServicesStart() throws Exception {
        addServicesBeside(Build.TREE, "same");
    }

    @Test
    void aNodeOfTheLastReleaseMissesNoMessage() throws Exception {
        addServicesBeside(Releases.tree(Releases.LAST), "mixed");
    }

    private void addServicesBeside(Path neighbour, String name) throws Exception {
        Needs.packagedFenceAgent();
        try (var machines = Machines.boot(folder, 2)) {
            try {
                machines.install(Build.TREE, machines.machine(1));
                machines.install(neighbour, machines.machine(2));
                machines.configure();
                machines.everywhere("for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
                machines.settle();

                machines.sh(machines.machine(1), """
                        more=$(seq -f '<service name="many%%g"/>' %d | tr -d '\\n')
                        sed -e 's/config_version="1"/config_version="2"/' -e "s|</rm>|$more&|" \\
                            /etc/cluster/cluster.conf > /tmp/next.conf && ccs_tool update /tmp/next.conf
                        """.formatted(SERVICES));

                for (var machine : machines.all()) {
                    machines.await("node " + machine.number() + " shows the new services as started",
                            () -> machine.run("clustat").out().lines().filter(STARTED).count() == SERVICES);
                    assertThat(machines.sh(machine, "cat /var/log/cluster/rgmanager.log"))
                            .doesNotContain("ignoring a message");
                }
                assertThat(machines.switched()).isEmpty();
                assertThat(machines.twice()).isEmpty();
            } finally {
                machines.report(Path.of("target", "burst", name));
            }
        }
    }
}
