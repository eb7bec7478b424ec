package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Releases;

/** The files of this release arrive on a node whose daemons are still those of a release before the last. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upgrades")
class OldDaemonsTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource({Releases.SECOND + ", 0.2.0", Releases.THIRD + ", 0.3.0", Releases.FOURTH + ", 0.4.0"})
    void packagesRefuseAndAnUnpackedArchiveStartsNoDaemon(String commit, String release, @TempDir Path folder)
            throws Exception {
        var hooks = Files.readString(Build.HOME.resolve("packaging/src/main/packages/hooks.sh"));
        try (var machines = Machines.boot(folder, 1)) {
            var node = machines.machine(1);
            machines.install(Releases.tree(commit), node);
            machines.configure();
            machines.sh(node, "/etc/init.d/cman start && /etc/init.d/rgmanager start");
            machines.owner();
            String beforeUpgrade = "set -e\n" + hooks + "before_upgrade";

            machines.install(Releases.tree(Releases.LAST), node);
            var refused = node.run("sh", "-c", beforeUpgrade);
            assertThat(refused.status()).as("the daemons count, not the files").isEqualTo(1);
            assertThat(refused.err()).contains("daemons of " + release + " are running");

            machines.install(Build.TREE, node);
            for (String command : List.of("clustat", "cman_tool status", "quorate check", "ccs_tool rekey")) {
                assertThat(node.run("sh", "-c", command).err()).as(command)
                        .contains("daemons of " + release + " still run").doesNotContain("Exception");
            }
            machines.sh(node, "/etc/init.d/rgmanager stop");
            var start = node.run("rgmanager");
            assertThat(start.status()).isEqualTo(1);
            assertThat(start.err()).contains("daemons of " + release + " still run");

            machines.sh(node, "/etc/init.d/cman stop && /etc/init.d/ccsd stop");
            machines.sh(node, "/etc/init.d/cman start && /etc/init.d/rgmanager start");
            machines.owner();
            assertThat(node.run("clustat").err()).isEmpty();
            assertThat(node.run("sh", "-c", beforeUpgrade).status()).isZero();
        }
    }
}
