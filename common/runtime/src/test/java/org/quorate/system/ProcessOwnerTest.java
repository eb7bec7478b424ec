package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessOwnerTest {
    @TempDir
    private Path folder;

    @Test
    void findsAProcessOfTheFilesOwner() throws IOException {
        long own = ProcessHandle.current().pid();
        assertThat(ProcessOwner.namedIn(Files.writeString(folder.resolve("pid"), own + "\nmore\n"))).contains(own);
        assertThat(ProcessOwner.isOurs(own)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "self", "999999999", "99999999999999999999", "-1"})
    void findsNoneWithoutALivingPid(String content) throws IOException {
        assertThat(ProcessOwner.namedIn(Files.writeString(folder.resolve("pid"), content))).isEmpty();
    }

    @Tag("system")
    @ParameterizedTest(name = "{2}")
    @CsvSource({"--reuid=0, true, root's own", "--reuid=65534, false, another user's",
        "--ruid=65534, false, another user's set-user-id program"})
    void onlyTheRealUserCounts(String user, boolean counts, String because) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        var process = new ProcessBuilder("setpriv", user, "cat").start();
        try (var input = process.getOutputStream()) {
            input.write('x');
            input.flush();
            assertThat(process.getInputStream().read()).isEqualTo('x');
            var file = Files.writeString(folder.resolve("pid"), process.pid() + "\n");
            assertThat(ProcessOwner.isOurs(process.pid())).as(because).isEqualTo(counts);
            assertThat(ProcessOwner.namedIn(file).isPresent()).as(because).isEqualTo(counts);
        }
    }
}
