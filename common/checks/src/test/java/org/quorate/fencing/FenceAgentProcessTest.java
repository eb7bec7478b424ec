package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.testing.HungStorage;

class FenceAgentProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    @Timeout(10)
    void anAgentThatCannotBeKilledFailsAtItsLimit(@TempDir Path folder) throws Exception {
        try (var storage = new HungStorage(folder)) {
            var agent = FenceAgentProcess.start(Path.of("/bin/sh"), List.of("-c", "exec " + storage.touch()), "");
            storage.awaitRequest();
            var end = agent.await(Duration.ofMillis(10));
            assertThat(end.success()).isFalse();
            assertThat(end.why()).isEqualTo("timed out after 0 s, killed, but it hangs in the kernel");
        }
    }

    @Test
    void namesThePackageThatTheRealAgentLacks() throws Exception {
        var agent = new AgentCatalogue(List.of(Path.of("/usr/sbin"))).find("fence_ipmilan");
        assumeThat(agent).as("fence-agents is installed").isPresent();
        var end = FenceAgentProcess.start(agent.orElseThrow(), List.of(),
                "action=status\nip=127.0.0.1\nipmitool_path=/no/ipmitool\n").await(LIMIT);
        assertThat(end.why()).isEqualTo("exit status 1: Ipmitool not found or not accessible. It needs the program"
                + " ipmitool. Install the package ipmitool, or correct ipmitool_path");
    }

    @Test
    void tellsWhatAnAgentSaidBeforeItWasKilled(@TempDir Path folder) throws Exception {
        var said = folder.resolve("said");
        assertThat(new ProcessBuilder("mkfifo", said.toString()).start().waitFor()).isZero();
        var agent = FenceAgentProcess.start(Path.of("/bin/sh"), List.of("-c",
                "printf 'ERROR: no slot for hunter2\\nhunt'; : > " + said + "; sleep 60"), "");
        assertThat(Files.readAllBytes(said)).isEmpty();
        assertThat(agent.await(Duration.ofMillis(10), line -> line.replace("hunter2", "...")).why())
                .isEqualTo("timed out after 0 s, killed; it had said: no slot for ...");
    }

    @Test
    void asksForMetadataAgainOnceAModuleIsInstalled(@TempDir Path folder) throws Exception {
        var agent = crashing(folder, "ModuleNotFoundError: No module named 'pycurl'");
        var catalogue = new AgentCatalogue(List.of(folder));
        assertThatIOException().isThrownBy(() -> catalogue.read(agent))
                .withMessageEndingWith("Install the package python3-pycurl");
        Files.createFile(folder.resolve("repaired"));
        assertThat(catalogue.read(agent).arguments()).containsExactly("plug");
    }

    @Test
    void anAgentThatOnlyCrashesOnMetadataHasNone(@TempDir Path folder) throws Exception {
        var agent = crashing(folder, "KeyError: 'ipaddr'");
        var catalogue = new AgentCatalogue(List.of(folder));
        assertThat(catalogue.read(agent)).isEqualTo(AgentMetadata.NONE);
        assertThat(catalogue.whyNoMetadata(agent)).isEqualTo("prints no metadata: exit status 1: KeyError: 'ipaddr'");
    }

    private static Path crashing(Path folder, String exception) throws IOException {
        var agent = Files.writeString(folder.resolve("fence_x"), """
                #!/bin/sh
                if [ -e %s/repaired ]; then
                    echo '<resource-agent name="x"><parameters><parameter name="plug"/></parameters></resource-agent>'
                    exit
                fi
                echo 'Traceback (most recent call last):'
                echo '  File "fence_x", line 1, in <module>'
                echo "%s"
                exit 1
                """.formatted(folder, exception));
        return Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    }
}
