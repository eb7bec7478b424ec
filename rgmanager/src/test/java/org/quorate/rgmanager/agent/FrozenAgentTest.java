package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Role;
import org.quorate.protocol.kernel.KernelStatus.Wait;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded.Cause;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** Agents as real processes, while a lockspace of the kernel is frozen. */
class FrozenAgentTest {
    private static final ServiceName WEB = ServiceName.parse("service:web");
    private static final Duration LIMIT = Duration.ofMillis(300);
    private static final String HANG = "until [ -e thawed ]; do sleep 0.02; done";

    @TempDir
    private Path folder;
    private AgentRuns runs;
    private volatile Supplier<Optional<KernelStatus>> dlmd = Optional::empty;
    private final AtomicInteger looks = new AtomicInteger();
    private final List<Duration> margins = new CopyOnWriteArrayList<>();

    @BeforeEach
    void open() {
        runs = new AgentRuns(folder, folder.resolve("log"), Optional.empty(), new Freezes(() -> {
            looks.incrementAndGet();
            return dlmd.get();
        }), Optional.empty());
        runs.reportTimes((_, _, took) -> margins.add(took));
        report(Role.MEMBER, Wait.FENCING);
    }

    @AfterEach
    void close() {
        runs.end(WEB);
        runs.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "status", "stop"})
    void aCallOutlastsTheFreezeAndCountsForNoMargin(String operation) throws Exception {
        var ended = start(HANG, call(operation, LIMIT));
        awaitLooks(10);
        Files.createFile(folder.resolve("thawed"));

        assertThat(end(ended).exitCode()).isZero();
        assertThat(margins).isEmpty();
    }

    @Test
    void aCallThatStillHangsGetsItsWholeTimeAfterTheThaw() throws Exception {
        var ended = start(HANG, call("status", LIMIT));
        awaitLooks(2);
        long thawed = report(Role.MEMBER, Wait.NONE);

        assertThat(end(ended).cause()).isEqualTo(Cause.TIMED_OUT);
        assertThat(Duration.ofNanos(System.nanoTime() - thawed)).isGreaterThanOrEqualTo(LIMIT);
    }

    @Test
    void freezesThatEndInTimeRenewTheLimitOnlyAFewTimes() throws Exception {
        // Each thaw lies a second ahead, so that a busy machine does not use up the renewed time at once.
        dlmd = () -> status(Role.MEMBER, Wait.NONE, System.nanoTime() + TimeUnit.SECONDS.toNanos(1));

        assertThat(end(start(HANG, call("status", LIMIT))).cause()).isEqualTo(Cause.TIMED_OUT);
        assertThat(looks).as("two at each end of the time").hasValue(2 * (Freezes.MOST_EXCUSES + 1));
    }

    @Test
    void theTimeCountsAgainWhenDlmdHasEnded() throws Exception {
        var ended = start(HANG, call("stop", LIMIT));
        awaitLooks(2);
        dlmd = Optional::empty;

        assertThat(end(ended).cause()).isEqualTo(Cause.TIMED_OUT);
    }

    @ParameterizedTest
    @CsvSource({"JOINING, PORT", "MEMBER, JOURNAL"})
    void aMountThatWaitsAndAnOverdueReplayExcuseNothing(Role role, Wait wait) throws Exception {
        report(role, wait);
        assertThat(end(start(HANG, call("status", LIMIT))).cause()).isEqualTo(Cause.TIMED_OUT);
    }

    @Test
    void aProbeKeepsItsLimitAndItsResult() throws Exception {
        assertThat(end(start(HANG, call("status", LIMIT).asProbe())).cause()).isEqualTo(Cause.TIMED_OUT);
        assertThat(end(start("exit 7", call("status", Duration.ZERO).asProbe())).exitCode()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"monitor", "stop"})
    void aFailureDuringTheFreezeIsRepeatedAfterIt(String operation) throws Exception {
        var ended = start("echo >> calls; [ -e thawed ]", call(operation, Duration.ZERO));
        awaitLooks(3);
        Files.createFile(folder.resolve("thawed"));
        report(Role.MEMBER, Wait.NONE);

        assertThat(end(ended).exitCode()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2);
    }

    @Test
    void aFailedStartAndAFailureAfterTheThawCountAtOnce() throws Exception {
        assertThat(end(start("echo >> calls; exit 1", call("start", Duration.ZERO))).exitCode()).isEqualTo(1);
        report(Role.MEMBER, Wait.NONE);
        assertThat(end(start("echo >> calls; exit 1", call("status", Duration.ZERO))).exitCode()).isEqualTo(1);
        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2);
    }

    /** The stop after a loss of quorum cancels the check that is in its way. */
    @ParameterizedTest
    @ValueSource(strings = {HANG, "exit 1"})
    void aCheckThatWaitsForTheThawCanBeCancelled(String script) throws Exception {
        report(Role.MEMBER, Wait.QUORUM);
        var ended = start(script, call("status", LIMIT));
        awaitLooks(2);
        runs.end(WEB);

        assertThat(end(ended).cause()).isEqualTo(Cause.CANCELLED);
    }

    /** Returns the moment of the change. */
    private long report(Role role, Wait waits) {
        long now = System.nanoTime();
        dlmd = () -> status(role, waits, now);
        return now;
    }

    private static Optional<KernelStatus> status(Role role, Wait waits, long sinceNanos) {
        return Optional.of(new KernelStatus("",
                List.of(new KernelStatus.Lockspace("files", role, List.of(), waits, List.of(), sinceNanos))));
    }

    private void awaitLooks(int count) {
        await().atMost(Duration.ofSeconds(30)).until(() -> looks.get() >= count);
    }

    @Test
    void aLongHangOfTheDiskExcusesStopsButNoChecks() throws Exception {
        long since = System.nanoTime() - Duration.ofMinutes(4).toNanos();
        dlmd = () -> Optional.of(new KernelStatus("",
                List.of(new KernelStatus.Lockspace("files", Role.MEMBER, List.of(), Wait.DISK, List.of(), since))));

        assertThat(end(start("exit 7", call("status", Duration.ofMinutes(1)))).exitCode()).isEqualTo(7);

        var stop = start(HANG, call("stop", LIMIT));
        awaitLooks(looks.get() + 10);
        Files.createFile(folder.resolve("thawed"));
        assertThat(end(stop).exitCode()).isZero();
    }

    private static RunAgent call(String operation, Duration limit) {
        return new RunAgent("service:web/test:a", "test.sh", "test", "a", operation, List.of(), 0, Map.of(), limit);
    }

    private CompletableFuture<AgentEnded> start(String script, RunAgent call) throws IOException {
        var agent = Files.writeString(folder.resolve("test.sh"),
                "#!/bin/sh\nPATH=/bin:/usr/bin\ncd " + folder + "\n" + script + "\n");
        assertThat(agent.toFile().setExecutable(true)).isTrue();
        var ended = new CompletableFuture<AgentEnded>();
        runs.start(WEB, call, ended::complete);
        return ended;
    }

    private static AgentEnded end(CompletableFuture<AgentEnded> ended) throws Exception {
        return ended.get(30, TimeUnit.SECONDS);
    }
}
