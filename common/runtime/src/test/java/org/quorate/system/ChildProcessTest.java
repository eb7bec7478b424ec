package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.testing.HungStorage;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ChildProcessTest {
    private static final Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();

    private ChildProcess child;

    @AfterEach
    void kill() {
        if (child != null) {
            child.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "sleep 60 & echo $!",
        "echo $(sleep 60 >/dev/null & echo $!)",
        "echo $(set -m; sleep 60 >/dev/null & echo $!)",
        "setsid sleep 60 & echo $!"})
    void killsChildrenOrphansOtherGroupsAndOtherSessionsAtTheLimit(String background) throws Exception {
        long pid = start(background + "; sleep 60");
        assertThat(child.await(Duration.ofMillis(10))).isEmpty();
        await().until(() -> !ProcessSession.lives(pid) && !child.process().isAlive());
    }

    @Test
    void leavesBackgroundProcessesOfAChildThatExitsInTime() throws Exception {
        long pid = start("sleep 60 >/dev/null & echo $!; exit $(cat)");
        child.feed("7", _ -> { });
        assertThat(child.await(NO_LIMIT)).hasValue(7);
        assertThat(ProcessSession.lives(pid)).isTrue();
    }

    @Test
    void killsWhenTheCallerIsInterrupted() throws Exception {
        long pid = start("sleep 60 & echo $!; wait");
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> child.await(NO_LIMIT)).isInstanceOf(InterruptedException.class);
        await().until(() -> !ProcessSession.lives(pid));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # script                           | status | survivors | because
          echo hi; exec HANG               |        | 1         | the child cannot be killed
          echo hi; HANG; exit 0            |        | 1         | its child cannot be killed and holds the pipes
          echo hi; HANG <&0 & exit 3       | 3      | 0         | a background process hangs and holds the pipes
          echo hi; sleep 60 <&0 & exit 0   | 0      | 0         | a background process holds the pipes
        """)
    void endsInTimeWithAllItsOutput(String script, Integer status, int survivors, String because, @TempDir Path folder)
            throws Exception {
        try (var storage = new HungStorage(folder)) {
            child = ChildProcess.start(new ProcessBuilder("bash", "-c", script.replace("HANG", storage.touch())));
            var output = new CapturedOutput(100);
            child.copyOutputTo(output);
            child.copyErrorsTo(OutputStream.nullOutputStream());
            child.feed("more than a pipe holds".repeat(10_000), _ -> { });
            if (script.contains("HANG")) {
                storage.awaitRequest();
            }
            var exit = child.await(status == null ? Duration.ofMillis(10) : NO_LIMIT);
            assertThat(exit).as(because).isEqualTo(status == null ? OptionalInt.empty() : OptionalInt.of(status));
            assertThat(output.text(StandardCharsets.UTF_8)).isEqualTo("hi\n");
            assertThat(child.survivors()).hasSize(survivors).allMatch(one -> ProcessSession.awaitsKill(one.pid()));
        }
        await().until(() -> child.survivors().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"head -c 3000000 /dev/zero, 0, 3000000", "yes, 141, 4000000"})
    void copiesLongOutputAndBreaksThePipeOfEndlessOutput(String script, int status, int length) throws Exception {
        child = ChildProcess.start(new ProcessBuilder("env", "--default-signal=PIPE", "bash", "-c", script));
        var output = new CapturedOutput(4_000_000);
        child.copyOutputTo(output);
        assertThat(child.await(NO_LIMIT)).hasValue(status);
        assertThat(output.text(StandardCharsets.ISO_8859_1).length()).isEqualTo(length);
    }

    /** Starts a script and returns the process id that it prints. */
    private long start(String script) throws IOException {
        child = ChildProcess.start(new ProcessBuilder("bash", "-c", script));
        return Long.parseLong(child.process().inputReader().readLine());
    }
}
