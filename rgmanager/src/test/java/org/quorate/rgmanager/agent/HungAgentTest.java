package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded.Cause;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.system.KilledProcesses;
import org.quorate.testing.HungStorage;

/** Agents whose processes sleep in the kernel and cannot be killed. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HungAgentTest {
    private static final ServiceName WEB = ServiceName.parse("service:web");
    private static final Duration SHORT = Duration.ofSeconds(1);

    private final BlockingQueue<AgentEnded> ends = new LinkedBlockingQueue<>();
    @TempDir
    private Path folder;
    private HungStorage storage;
    private AgentRuns runs;

    @BeforeEach
    void writeAgent() throws IOException {
        storage = new HungStorage(folder);
        runs = new AgentRuns(folder, folder.resolve("log"));
        var agent = Files.writeString(folder.resolve("test.sh"), """
                #!/bin/sh
                PATH=/bin:/usr/bin
                echo $1 >> %s/calls
                case $2 in hang) echo trying; %s ;; *) exit $2 ;; esac
                """.formatted(folder, storage.touch()));
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void release() throws IOException {
        if (storage != null) {
            storage.close();
        }
    }

    @Test
    void aCheckTimesOutAndDoesNotHoldUpTheStop() throws Exception {
        assertThat(run("status", "hang", SHORT)).extracting(AgentEnded::cause, AgentEnded::exitCode, AgentEnded::output)
                .containsExactly(Cause.TIMED_OUT, 1, "trying");
        assertThat(run("stop", "0", Duration.ZERO).exitCode()).isZero();
    }

    @Test
    void cancellingACallThatHasEndedDoesNothing() throws Exception {
        assertThat(run("status", "0", Duration.ZERO).cause()).isEqualTo(Cause.EXITED);
        runs.end(WEB);
        assertThat(run("status", "7", Duration.ZERO).exitCode()).isEqualTo(7);
    }

    @Test
    void aResourceIsNotStoppedWhileItsKilledStartCanStillAct() throws Exception {
        hangAndCancel("start");
        var stop = run("stop", "0", SHORT);
        assertThat(stop.cause()).isEqualTo(Cause.TIMED_OUT);
        assertThat(stop.output()).contains("hang in the kernel", "start [");
        assertThat(run("monitor", "7", Duration.ZERO).exitCode()).as("\"not running\" is no proof either").isOne();

        begin("stop", "0", Duration.ZERO);
        await().until(() -> calls().size() == 4);
        storage.release();
        assertThat(ended().exitCode()).isZero();
        assertThat(calls()).as("the stop that counts began after the start was gone")
                .containsExactly("start", "stop", "monitor", "stop", "stop");
    }

    @Test
    void stuckChecksDoNotPileUp() throws Exception {
        for (int check = 0; check < KilledProcesses.MOST_STUCK_RUNS; check++) {
            hangAndCancel("status");
        }
        assertThat(run("status", "0", SHORT).cause()).isEqualTo(Cause.TIMED_OUT);
        assertThat(calls()).hasSize(KilledProcesses.MOST_STUCK_RUNS);
        storage.release();
        assertThat(run("status", "0", Duration.ZERO).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"start, TIMED_OUT", "status, EXITED"})
    void theNextRgmanagerKnowsWhatTheLastOneCouldNotKill(String operation, Cause stop) throws Exception {
        hangAndCancel(operation);
        runs = new AgentRuns(folder, folder.resolve("log"));
        runs.endStrays(List.of(folder));
        assertThat(run("stop", "0", SHORT).cause()).isEqualTo(stop);
    }

    @Test
    void aStrayStartThatCannotBeKilledHoldsUpOnlyTheStopOfItsResource() throws Exception {
        new ProcessBuilder("sh", "-c", "QUORATE_AGENT_CALL='start test:a' setsid " + folder + "/test.sh start hang &")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
        storage.awaitRequest();
        runs.endStrays(List.of(folder));
        assertThat(run("stop", "0", SHORT).cause()).isEqualTo(Cause.TIMED_OUT);
        runs.start(WEB, new RunAgent("service:web/test:b", "test.sh", "test", "b", "stop", List.of("0"), 0, Map.of(),
                Duration.ZERO), ends::add);
        assertThat(ended().exitCode()).isZero();
    }

    private void hangAndCancel(String operation) throws Exception {
        begin(operation, "hang", Duration.ZERO);
        storage.awaitRequest();
        runs.end(WEB);
        assertThat(ended().cause()).isEqualTo(Cause.CANCELLED);
    }

    private AgentEnded run(String operation, String behaviour, Duration limit) throws InterruptedException {
        begin(operation, behaviour, limit);
        return ended();
    }

    private void begin(String operation, String behaviour, Duration limit) {
        runs.start(WEB, new RunAgent("service:web/test:a", "test.sh", "test", "a", operation, List.of(behaviour), 0,
                Map.of(), limit), ends::add);
    }

    private AgentEnded ended() throws InterruptedException {
        var end = ends.poll(15, TimeUnit.SECONDS);
        assertThat(end).as("the end of the call").isNotNull();
        return end;
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }
}
