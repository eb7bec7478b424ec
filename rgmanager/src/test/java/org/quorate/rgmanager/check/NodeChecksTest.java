package org.quorate.rgmanager.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.placement.CheckConfig;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.rgmanager.agent.Freezes;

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
        try (var checks = new NodeChecks(Freezes.NONE, (_, passes) -> verdicts.add(passes))) {
            checks.use(List.of(new CheckConfig("gateway", program, Duration.ofMillis(400), 3)));

            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isTrue();
            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isFalse();
            assertThat(Files.readAllLines(runs)).hasSizeGreaterThanOrEqualTo(7);
        }
    }

    @Test
    void aFailureWhileFilesAreFrozenDoesNotCount() throws Exception {
        var thawed = folder.resolve("thawed");
        var looks = new AtomicInteger();
        var frozen = new KernelStatus("", List.of(new KernelStatus.Lockspace("files", KernelStatus.Role.MEMBER,
                List.of(), KernelStatus.Wait.FENCING, List.of(), 0)));
        var freezes = new Freezes(() -> {
            looks.incrementAndGet();
            return Optional.of(frozen).filter(_ -> !Files.exists(thawed));
        });
        try (var checks = new NodeChecks(freezes, (_, passes) -> verdicts.add(passes))) {
            checks.use(List.of(new CheckConfig("files", "[ -e " + thawed + " ]", Duration.ofSeconds(20), 1)));
            await().atMost(Duration.ofSeconds(30)).until(() -> looks.get() > 1 || !verdicts.isEmpty());
            Files.createFile(thawed);

            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void programThatHangsFailsAndIsKilled() throws Exception {
        var pids = folder.resolve("pids");
        try (var checks = new NodeChecks(Freezes.NONE, (_, passes) -> verdicts.add(passes))) {
            checks.use(List.of(new CheckConfig("slow", "echo $$ >> " + pids + "; exec sleep 600",
                    Duration.ofSeconds(1), 1)));

            assertThat(verdicts.poll(30, TimeUnit.SECONDS)).isFalse();
        }
        await().untilAsserted(() -> assertThat(Files.readAllLines(pids)).isNotEmpty()
                .noneMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent()));
    }
}
