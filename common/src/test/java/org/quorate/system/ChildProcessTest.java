package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ChildProcessTest {
    private static final Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();

    private ChildProcess child;

    @AfterEach
    void kill() {
        child.kill();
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

    /** Starts a script and returns the process id that it prints. */
    private long start(String script) throws IOException {
        child = ChildProcess.start(new ProcessBuilder("bash", "-c", script));
        return Long.parseLong(child.process().inputReader().readLine());
    }
}
