package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;

/** renew-caches on an installed machine, with a few lines of shell in place of the training run. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class RenewCachesTest {
    private static final String TRAINING = """
            mkdir /var/training; cd /var/training
            echo whole > tools.aot; echo tools.aot > finished
            echo half > daemons.jsa
            """;

    @TempDir
    private Path folder;

    @Test
    void keepsFinishedCachesAtItsTimeLimitAndReplacesDamagedOnes() throws Exception {
        try (var machines = Machines.boot(folder, 1)) {
            var node = machines.machine(1);
            machines.install(Build.TREE, node);
            String script = "/usr/lib/quorate/training/run.sh";
            String renew = "/usr/lib/quorate/renew-caches";
            machines.sh(node, "echo '" + TRAINING + "sleep 600' > " + script);

            var late = node.run(renew, "-t", "3");

            assertThat(late.status()).as("%s", late).isEqualTo(1);
            assertThat(late.err()).contains("time ran out after 3 s");
            assertThat(machines.sh(node, "ls /usr/lib/quorate/aot").lines()).containsExactly("tools.aot");

            machines.sh(node, "sed -i /sleep/d " + script);
            assertThat(machines.sh(node, renew)).as("the set was incomplete").contains("making");
            assertThat(machines.sh(node, renew)).as("they are current").isEmpty();
            assertThat(machines.sh(node, "cd /usr/lib/quorate/aot; echo wrong > tools.aot; cd /; " + renew
                    + "; cat /usr/lib/quorate/aot/tools.aot")).endsWith("whole\n");
        }
    }
}
