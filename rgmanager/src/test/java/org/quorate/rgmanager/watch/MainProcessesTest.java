package org.quorate.rgmanager.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.ProcessExited;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.PidFile;

/** Real processes and pid files. What is watched is read from the kernel's list of our pidfds. */
class MainProcessesTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final ProcessExited EXIT = new ProcessExited(WEB, "service:web/app:a");

    @TempDir
    private Path folder;
    private Path pidFile;
    private Optional<String> configured;
    private MainProcesses processes;
    private final List<ProcessExited> events = new CopyOnWriteArrayList<>();
    private final List<Process> started = new ArrayList<>();

    @BeforeEach
    void open() {
        pidFile = folder.resolve("a.pid");
        configured = Optional.of(pidFile.toString());
        processes = new MainProcesses(folder.resolve("notes"), _ -> Optional.empty(), events::add);
    }

    @AfterEach
    void leavesNoDescriptor() {
        processes.close();
        try {
            awaitWatched();
        } finally {
            started.forEach(Process::destroyForcibly);
        }
    }

    private Process run(String... command) throws IOException {
        started.add(new ProcessBuilder(command).start());
        return started.getLast();
    }

    private Process daemon() throws IOException {
        var daemon = run("cat");
        Files.writeString(pidFile, daemon.pid() + "\n");
        return daemon;
    }

    private RunAgent begin(String operation) {
        return processes.before(new RunAgent(EXIT.node(), "app.sh", "app", "a", operation, List.of(), 0, Map.of(),
                Duration.ZERO, configured, new Tracking.None()));
    }

    private void succeed(String operation) {
        processes.after(WEB, begin(operation), 0);
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(20));
    }

    /** Waits for a watch that is being set up: its pidfd is open before the process is known to be alive. */
    private List<Long> watched() throws IOException {
        synchronized (processes) {
            return pidsOfPidfds();
        }
    }

    /** The pids of our pidfds; -1 for a process that is gone. */
    private static List<Long> pidsOfPidfds() throws IOException {
        var pids = new ArrayList<Long>();
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fdinfo"))) {
            for (var descriptor : descriptors) {
                try {
                    Files.readAllLines(descriptor).stream().filter(line -> line.startsWith("Pid:"))
                            .forEach(line -> pids.add(Long.parseLong(line.substring(4).strip())));
                } catch (IOException closedMeanwhile) {
                    continue;
                }
            }
        }
        return pids;
    }

    private void awaitWatched(Process... expected) {
        var pids = List.of(expected).stream().map(Process::pid).toList();
        soon().untilAsserted(() -> assertThat(watched()).isEqualTo(pids));
    }

    private void awaitEvents(int count) {
        soon().untilAsserted(() -> assertThat(events).hasSize(count).containsOnly(EXIT));
    }

    @Test
    void reportsTheExitOfAPromotedResourceToItsOwnServiceAfterANotification() throws IOException {
        var daemon = daemon();
        processes.after(WEB, begin("status"), AgentExit.PROMOTED);
        awaitWatched(daemon);
        processes.after(ServiceName.parse("web (notify)"), begin("notify"), 0);
        awaitWatched(daemon);
        daemon.destroyForcibly();
        awaitEvents(1);
    }

    @Test
    void reportsTheExitEvenIfThePidFileIsRemovedFirst() throws IOException {
        var daemon = daemon();
        succeed("start");
        awaitWatched(daemon);
        Files.delete(pidFile);
        succeed("status");
        daemon.destroyForcibly();
        awaitEvents(1);
        awaitWatched();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void watchesWhatTheAgentNamesUntilTheStop(boolean byPidFile) throws IOException {
        configured = Optional.empty();
        var daemon = daemon();
        var start = begin("start");
        var note = Path.of(start.environment().get(MainProcesses.VARIABLE));
        Files.writeString(note, (byPidFile ? pidFile : daemon.pid()) + "\n");
        processes.after(WEB, start, 0);
        awaitWatched(daemon);
        succeed("stop");
        awaitWatched();
        assertThat(note).doesNotExist();
        assertThat(events).isEmpty();
    }

    @Test
    void waitsForAStalePidFileToBeReplaced() throws Exception {
        daemon().destroyForcibly().waitFor();
        succeed("start");
        soon().during(Duration.ofMillis(150)).until(events::isEmpty);
        awaitWatched(daemon());
        assertThat(events).isEmpty();
    }

    @Test
    void followsADaemonThatReplacesItsMainProcess() throws IOException {
        var first = daemon();
        succeed("start");
        awaitWatched(first);
        var second = daemon();
        soon().untilAsserted(() -> {
            succeed("status");
            assertThat(watched()).containsExactly(second.pid());
        });
        assertThat(events).isEmpty();
    }

    @Test
    void repeatsAnExitOnceIfTheAgentKeepsFindingNothingWrong() throws IOException {
        var daemon = daemon();
        succeed("start");
        awaitWatched(daemon);
        daemon.destroyForcibly();
        awaitEvents(1);
        soon().until(() -> {
            succeed("status");
            return events.size() == 2;
        });
        soon().during(Duration.ofMillis(700)).until(() -> {
            succeed("status");
            return events.size() == 2;
        });
    }

    @Test
    void refusesAZombieAndMoreProcessesThanItsCapacity() throws IOException {
        // The child exits once its parent has become cat, which never reaps it.
        var parent = run("sh", "-c", "until grep -qx cat /proc/$$/comm; do :; done & echo $!; exec cat");
        long zombie = Long.parseLong(parent.inputReader().readLine());
        soon().until(() -> Files.readString(Path.of("/proc/" + zombie + "/stat")).contains(") Z "));
        try (var exits = ProcessExits.open(1).orElseThrow()) {
            assertThat(exits.watch(zombie, _ -> { })).isEmpty();
            assertThat(exits.watch(parent.pid(), _ -> { })).isPresent();
            assertThat(exits.watch(daemon().pid(), _ -> { })).isEmpty();
        }
    }

    @Test
    void readsNoPidFromWhatIsNoRegularFile() throws Exception {
        run("mkfifo", pidFile.toString()).waitFor();
        for (var path : List.of(pidFile, folder, folder.resolve("missing"))) {
            await().atMost(Duration.ofSeconds(4)).until(() -> PidFile.read(path.toString()).isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '123'                  | 123
            '   123 456'           | 123
            ''                     | 0
            '0'                    | 0
            '-1'                   | 0
            '12x'                  | 0
            'pid=12'               | 0
            '99999999999999999999' | 0
            """)
    void takesOnlyAPositiveFirstWordForAPid(String content, long pid) {
        assertThat(PidFile.pidIn(content).orElse(0L)).isEqualTo(pid);
    }
}
