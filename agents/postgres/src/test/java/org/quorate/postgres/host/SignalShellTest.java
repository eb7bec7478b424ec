package org.quorate.postgres.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SignalShellTest {
    @Test
    void signalsAProcessAndAcceptsThatOneIsGone() throws Exception {
        var shell = new SignalShell(new ProcessBuilder(SignalShell.COMMAND), Duration.ofMinutes(1));
        var process = new ProcessBuilder("cat").start();

        assertThatThrownBy(() -> shell.send("NONE", process.pid())).hasMessageStartingWith("cannot send SIGNONE");
        shell.send("KILL", process.pid());

        assertThat(process.waitFor()).isEqualTo(137);
        shell.send("KILL", process.pid());
    }

    @Test
    void givesUpAShellThatDoesNotAnswer() {
        var shell = new SignalShell(new ProcessBuilder("sh", "-c", "exec tail"), Duration.ZERO);

        assertThatThrownBy(() -> shell.send("0", ProcessHandle.current().pid())).hasMessageEndingWith("not answer");
    }
}
