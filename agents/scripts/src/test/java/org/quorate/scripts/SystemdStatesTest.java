package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent {@code systemd} and each state that a unit can be in, also those that only some versions of it know. */
@Tag("system")
class SystemdStatesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} ({1})")
    @CsvSource({
        "active, running, 0",
        "reloading, reload, 0",
        "refreshing, refresh, 0",
        "activating, start, 0",
        "activating, auto-restart, 7",
        "activating, auto-restart-queued, 7",
        "deactivating, stop-sigterm, 7",
        "inactive, dead, 7",
        "failed, failed, 7",
        "maintenance, cleaning, 7"
    })
    void aStateIsWellOrNot(String active, String sub, int status) throws IOException {
        assertThat(asked("status", active, sub)).isEqualTo(status);
    }

    @ParameterizedTest(name = "{0} ({1})")
    @CsvSource({"active, running, 0", "activating, start, 0", "activating, auto-restart, 160",
        "deactivating, stop, 160", "inactive, dead, 7", "failed, failed, 7"})
    void probesEachState(String active, String sub, int status) throws IOException {
        assertThat(asked("probe", active, sub)).isEqualTo(status);
    }

    @Test
    void aUnitThatIsBusyWithItselfIsNotStartedAgain() throws IOException {
        assertThat(asked("start", "refreshing", "refresh")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"/run/other, 5", "/run/systemd/system, 1"})
    void aSilentSystemdIsNotInstalledUnlessItBootedTheNode(String directory, int status) throws IOException {
        try (var node = new Installed(folder)) {
            node.sh("mount -t tmpfs run /run; mkdir -p " + directory);
            node.program("systemctl", "exit 1\n");
            node.program("sleep", "");
            assertThat(node.agent("systemd", "start", Map.of("unit", "web")).status()).isEqualTo(status);
            assertThat(node.agent("systemd", "stop", Map.of("unit", "web")).status()).isEqualTo(status);
        }
    }

    @Test
    void namesTheMainProcessOfTheUnit() throws IOException {
        try (var node = new Installed(folder)) {
            node.sh("mount -t tmpfs run /run");
            node.program("systemctl", "echo ActiveState=active; case $* in *'-p MainPID'*) echo MainPID=12 ;; esac\n");
            var note = folder.resolve("note");
            node.agent("systemd", "status", Map.of("unit", "web"), "QUORATE_MAIN_PROCESS", note.toString());
            assertThat(note).hasContent("12");
        }
    }

    private int asked(String action, String active, String sub) throws IOException {
        try (var node = new Installed(folder)) {
            // The agent writes a drop-in there, which must not reach the host.
            node.sh("mount -t tmpfs run /run");
            node.program("systemctl", "case $1 in show) printf 'LoadState=loaded\\nActiveState=" + active
                    + "\\nSubState=" + sub + "\\n' ;; start) exit 1 ;; esac\n");
            node.program("journalctl", "exit 0\n");
            return node.agent("systemd", action, Map.of("unit", "web")).status();
        }
    }
}
