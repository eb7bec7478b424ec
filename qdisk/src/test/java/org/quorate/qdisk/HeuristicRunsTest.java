package org.quorate.qdisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.system.KilledProcesses;
import org.quorate.system.ProcessSession;
import org.quorate.testing.HungStorage;

class HeuristicRunsTest {
    private final BlockingQueue<QdiskEvent.HeuristicEnded> results = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @CsvSource({"exit 0, true, exit status 0", "exit 3, false, exit status 3", "wait, false, killed after 2 s"})
    @Timeout(60)
    void leavesNoChildBehind(String end, boolean success, String outcome, @TempDir Path folder) throws Exception {
        try (var runs = new HeuristicRuns(results::add)) {
            runs.start(0, heuristic("sleep 100 & echo $! > " + folder + "/child; " + end, 2));
            assertThat(results.take()).isEqualTo(new QdiskEvent.HeuristicEnded(0, success, outcome));
            long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
            await().until(() -> !ProcessSession.lives(child));
        }
    }

    @Test
    @Timeout(60)
    void aHangingHeuristicDelaysNeitherAnotherNorTheStop() throws Exception {
        try (var runs = new HeuristicRuns(results::add)) {
            runs.start(0, heuristic("sleep 100", 100));
            runs.start(1, heuristic("true", 100));
            assertThat(results.take().index()).isEqualTo(1);
        }
    }

    @Test
    @Timeout(60)
    void runsThatCannotBeKilledFailInTimeAndDoNotPileUp(@TempDir Path folder) throws Exception {
        try (var storage = new HungStorage(folder); var runs = new HeuristicRuns(results::add)) {
            var heuristic = heuristic(storage.touch(), 1);
            for (int run = 0; run < KilledProcesses.MOST_STUCK_RUNS; run++) {
                runs.start(0, heuristic);
            }
            for (int run = 0; run < KilledProcesses.MOST_STUCK_RUNS; run++) {
                assertThat(results.take()).isEqualTo(new QdiskEvent.HeuristicEnded(0, false, "killed after 1 s"));
            }
            runs.start(0, heuristic);
            assertThat(results.take()).isEqualTo(
                    new QdiskEvent.HeuristicEnded(0, false, "not run: earlier runs still hang in the kernel"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "/bin/sh -c x", "[ -e /x ]", "X=1 y", "if x; then y; fi", "f () { x; }", "$X/y"})
    void acceptsWhatTheShellCanRun(String program) throws IOException {
        HeuristicRuns.checkInstalled(program);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/no/such", "no-such-command -c1", " /etc/passwd"})
    void refusesAMissingProgram(String program) {
        assertThatThrownBy(() -> HeuristicRuns.checkInstalled(program)).hasMessageContaining("does not exist");
    }

    private static QuorumDiskConfig.Heuristic heuristic(String program, int limitSeconds) {
        return new QuorumDiskConfig.Heuristic(program, 1, Duration.ofSeconds(1), 1, Duration.ofSeconds(limitSeconds));
    }
}
