package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.KernelMirror;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** The lines of "Patch day", with the real apt and dnf, and a mirror on the node's loopback that has a new kernel. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class PatchLinesTest {
    @ParameterizedTest
    @ValueSource(strings = {"apt-get", "dnf"})
    void installsTheKernelAndFailsWithoutTheMirror(String program, @TempDir Path folder) throws IOException {
        Needs.programs(program, "python3", "apt-ftparchive", "rpmbuild", "createrepo_c");
        boolean apt = program.equals("apt-get");
        String patch = line("--reboot -- '([^']*" + program + "[^']*)'");
        String onlyIf = line("(?m)^\\| `--only-if`.* `(" + program + "[^`]*)`").replace("\\|", "|");
        try (var machines = Machines.boot(folder, 1)) {
            var node = machines.machine(1);
            machines.sh(node, KernelMirror.prepare(program));
            String status = "(%s) > /run/said 2>&1; echo $?";

            assertThat(machines.sh(node, status.formatted(onlyIf))).as("a dead mirror").isEqualTo("2\n");
            assertThat(machines.sh(node, status.formatted(patch))).as("a dead mirror").isNotEqualTo("0\n");

            machines.sh(node, KernelMirror.SERVE);
            assertThat(machines.sh(node, status.formatted(onlyIf))).as("only a kernel is pending").isEqualTo("0\n");
            machines.sh(node, patch);
            machines.sh(node, apt ? "dpkg -s image-2" : "rpm -q kernel-2");
            assertThat(machines.sh(node, status.formatted(onlyIf))).as("nothing is pending").isEqualTo("1\n");
        }
    }

    private static String line(String regex) throws IOException {
        return Pattern.compile(regex).matcher(Files.readString(Build.HOME.resolve("docs/drill.md"))).results()
                .findFirst().orElseThrow().group(1);
    }
}
