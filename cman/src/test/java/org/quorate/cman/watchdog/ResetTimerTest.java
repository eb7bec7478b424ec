package org.quorate.cman.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;
import org.quorate.testing.SourceTree;

/** The timer with the real script. Below another root, that only logs the reset. */
class ResetTimerTest {
    private static final Path SCRIPTS = SourceTree.at("dist/src/main/tree/usr/lib/quorate");
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    private Path root;
    private Paths paths;
    private ResetTimer timer;

    @BeforeEach
    void install() throws IOException {
        paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        Files.createDirectories(paths.logFolder());
        var lib = Files.createDirectories(paths.at("usr/lib/quorate/launcher")).getParent();
        for (var name : List.of("reset-timer", "reboot.sh", "launcher/lock.sh")) {
            Files.copy(SCRIPTS.resolve(name), lib.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @AfterEach
    void cancel() throws Exception {
        if (timer != null) {
            timer.cancel();
            timer.awaitEnd();
        }
    }

    private boolean hasReset() throws IOException {
        var log = paths.logFile("cmand");
        return Files.exists(log) && Files.readString(log).contains("cmand has not fed the watchdog in time");
    }

    /** The script and its {@code sleep}, once it has got so far. */
    private List<ProcessHandle> awaitSleeping() {
        return await().until(() -> ProcessHandle.current().children()
                .filter(child -> child.info().commandLine().orElse("").contains(root.toString()))
                .flatMap(script -> script.children()
                        .filter(child -> child.info().command().orElse("").endsWith("sleep"))
                        .flatMap(sleep -> Stream.of(script, sleep))).toList(), found -> !found.isEmpty());
    }

    @Test
    void resetsOnlyOnceTheRenewalsEnd() throws IOException {
        var timeout = SHORT.multipliedBy(2);
        timer = ResetTimer.start(paths, timeout);
        await().during(timeout.plus(SHORT)).pollInterval(Duration.ofMillis(1)).until(() -> {
            timer.renew(timeout);
            return !hasReset();
        });
        await().until(this::hasReset);
    }

    @Test
    void resetsEvenIfItsFileIsRemoved() throws IOException {
        timer = ResetTimer.start(paths, SHORT);
        awaitSleeping();
        Files.delete(paths.runFolder().resolve("cmand.deadline"));
        await().until(this::hasReset);
    }

    @Test
    void resetsWhileAReaderHoldsALockOnItsFile() throws IOException {
        var file = Files.createFile(paths.runFolder().resolve("cmand.deadline"));
        var reader = new ProcessBuilder("flock", file.toString(), "sh", "-c", "echo; read _").start();
        try (var _ = reader.getOutputStream()) {
            assertThat(reader.getInputStream().read()).isEqualTo('\n');
            timer = ResetTimer.start(paths, SHORT);
            await().until(this::hasReset);
        }
    }

    @Test
    void restartsAKilledScript() throws IOException {
        timer = ResetTimer.start(paths, LONG);
        var processes = awaitSleeping();
        timer.renew(Duration.ZERO);
        processes.forEach(ProcessHandle::destroyForcibly);
        await().until(this::hasReset);
    }

    @Test
    void leavesNothingWhenCancelled() throws Exception {
        var cancelled = ResetTimer.start(paths, LONG);
        var processes = awaitSleeping();
        cancelled.cancel();
        cancelled.awaitEnd();
        // An orphan that nobody has collected yet has no command.
        await().until(() -> processes.stream().allMatch(process -> process.info().command().isEmpty()));
        assertThat(paths.runFolder()).isEmptyDirectory();
        assertThat(hasReset()).isFalse();
    }

    @Test
    void aNewCmandCancelsTheDeadlineOfTheLast() throws IOException {
        timer = ResetTimer.start(paths, SHORT.multipliedBy(2));
        var script = awaitSleeping().getFirst();
        ResetTimer.cancelLeftover(paths);
        await().until(() -> !script.isAlive());
        assertThat(hasReset()).isFalse();
    }

    @Test
    void doesNotStartWithoutRoomForTheDeadline() throws IOException {
        Files.createSymbolicLink(paths.runFolder().resolve("cmand.deadline"), Path.of("/dev/full"));
        assertThatIOException().isThrownBy(() -> ResetTimer.start(paths, SHORT)).withMessageContaining("make room");
    }
}
