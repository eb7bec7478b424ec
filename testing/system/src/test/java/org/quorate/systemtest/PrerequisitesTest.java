package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;

/** The demo says what the machine lacks before it builds anything. */
class PrerequisitesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"1000, sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0", "0, a privileged container"})
    void namesTheRightToMakeNamespaces(int user, String remedy) throws IOException {
        program("id", "echo " + user);
        program("mount", "");
        program("unshare", "echo not permitted >&2; exit 1");
        program("mvn", "");
        Files.copy(Build.HOME.resolve("quorate"), folder.resolve("quorate"));
        Files.copy(Build.HOME.resolve(".mvn/prerequisites"),
                Files.createDirectory(folder.resolve(".mvn")).resolve("prerequisites"));

        var ended = Output.of(Duration.ofMinutes(1), List.of("env", "PATH=" + folder + ":/usr/bin:/bin",
                "JAVA_HOME=" + System.getProperty("java.home"), "sh", folder + "/quorate", "demo"));

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.err()).contains("not permitted", remedy);
        assertThat(ended.out()).isEmpty();
    }

    private void program(String name, String script) throws IOException {
        assertThat(Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
    }
}
