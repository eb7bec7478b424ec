package org.quorate.rgmanager.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.placement.CheckConfig;

/** Checks as real processes. */
class NodeChecksTest {
    private final BlockingQueue<Boolean> verdicts = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    @Test
    void passesAtOnceAndFailsAfterTkoRuns() throws Exception {
        var runs = folder.resolve("runs");
        // The first run succeeds, the next two fail, one succeeds, and all others fail.
        String program = "echo >> %s; n=$(wc -l < %s); [ $n = 1 ] || [ $n = 4 ]".formatted(runs, runs);
        try (var checks = new NodeChecks((_, passes) -> verdicts.add(passes))) {
            checks.use(List.of(new CheckConfig("gateway", program, Duration.ofMillis(400), 3)));

            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isTrue();
            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isFalse();
            assertThat(Files.readAllLines(runs)).hasSizeGreaterThanOrEqualTo(7);
        }
    }

    @Test
    void programThatHangsFailsAndIsKilled() throws Exception {
        var pids = folder.resolve("pids");
        try (var checks = new NodeChecks((_, passes) -> verdicts.add(passes))) {
            checks.use(List.of(new CheckConfig("slow", "echo $$ >> " + pids + "; exec sleep 600",
                    Duration.ofSeconds(1), 1)));

            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isFalse();
        }
        await().untilAsserted(() -> assertThat(Files.readAllLines(pids)).isNotEmpty()
                .noneMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent()));
    }
}
