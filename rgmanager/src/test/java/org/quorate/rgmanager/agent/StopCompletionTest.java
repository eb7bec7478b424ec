package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.state.ServicesEvent.ProcessExited;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.ResourceProcesses;
import org.quorate.rgmanager.watch.MainProcesses;
import org.quorate.system.Paths;
import org.quorate.system.PlatformFaults;
import org.quorate.system.ProcessSession;
import org.quorate.testing.SourceTree;

/** Sloppy init scripts with real processes, behind the real agent {@code script}. */
@Tag("system")
class StopCompletionTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    /** Each process adds its pid to a list, and returns from {@code run} only when it has set its traps. */
    private static final String LIBRARY = """
            run() { mkfifo up; setsid $launcher sh -c "$1; echo \\$\\$ >> pids; echo \\$\\$ > up; $2" > /dev/null 2>&1 &
                read -r pid < up; rm up; }
            slow() { run 'trap "sleep 1; echo finished > log; exit" TERM' 'while :; do sleep 0.1; done'; }
            plain() { run : 'exec sleep 600'; }
            deaf() { run 'trap "" TERM' 'exec sleep 600'; }
            leave() { for m in $(findmnt -rn -t cgroup2 -o TARGET); do echo $pid > $m/$(cat other)/cgroup.procs; done; }
            note() { echo $pid > $PWD/app.pid; }
            sloppy() { kill $(cat app.pid); rm app.pid; }
            """;

    @TempDir
    private Path folder;
    private ResourceProcesses members;
    private MainProcesses watches;
    private AgentRuns runs;
    private final List<ProcessExited> exits = new CopyOnWriteArrayList<>();

    @BeforeEach
    void open() throws IOException {
        var paths = new Paths(folder);
        members = ResourceProcesses.open(paths);
        watches = new MainProcesses(folder.resolve("notes"), members::oldest, exits::add);
        runs = new AgentRuns(SourceTree.at("agents/scripts/src/main/sh"), folder.resolve("out"), Optional.empty(),
                Freezes.NONE,
                Optional.of(members));
        assumeTrue(Files.notExists(paths.runFolder().resolve(PlatformFaults.NO_CONTROL_GROUPS)),
                "needs root, with the right to create control groups");
    }

    @AfterEach
    void close() throws IOException {
        living().forEach(ProcessHandle::destroyForcibly);
        await().until(() -> living().isEmpty());
        endManager();
    }

    private void endManager() {
        watches.close();
        runs.close();
        members.close();
    }

    private List<ProcessHandle> living() throws IOException {
        Path pids = folder.resolve("pids");
        return Files.notExists(pids) ? List.of() : Files.readAllLines(pids).stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream()).filter(ProcessSession::lives).toList();
    }

    private void script(String start, String stop, String status) throws IOException {
        Files.writeString(folder.resolve("app"), "#!/bin/sh\ncd " + folder + "\n" + LIBRARY.replace("$PWD", "" + folder)
                + "case $1 in start) " + start + " ;; stop) " + stop + " ;; status) " + status + " ;; esac\n");
        Files.setPosixFilePermissions(folder.resolve("app"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void byHand(String... words) throws Exception {
        assertThat(new ProcessBuilder(words).start().waitFor()).isZero();
    }

    private RunAgent call(String operation) {
        return new RunAgent("service:web/script:app", "script.sh", "script", "app", operation, List.of(), 0,
                Map.of("OCF_RESKEY_file", folder + "/app", "QUORATE_ROOT", folder.toString()), Duration.ofMinutes(1))
                .tracked(new Tracking.Joined(false));
    }

    private AgentEnded run(RunAgent call) throws Exception {
        var ended = new CompletableFuture<AgentEnded>();
        runs.start(WEB, watches.before(call), ended::complete);
        // Far less than the limit of a stop.
        var result = ended.get(40, TimeUnit.SECONDS);
        watches.after(WEB, call, result.exitCode());
        return result;
    }

    private void succeed(String operation) throws Exception {
        var ended = run(call(operation));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    private AgentEnded stopWithin(int seconds) throws Exception {
        return stopWithin(seconds, false);
    }

    private AgentEnded stopWithin(int seconds, boolean mayHang) throws Exception {
        return run(call("stop").tracked(new Tracking.Ending(Duration.ofSeconds(seconds), true, AgentApi.RGMANAGER,
                Optional.of(call("status").asProbe()), mayHang)));
    }

    private void stopsEverything() throws Exception {
        assertThat(living()).isNotEmpty();
        var ended = stopWithin(90);
        assertThat(living()).isEmpty();
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow; note", "plain; slow; note", "deaf; slow; note"})
    void aProgramFinishesItsShutdownAndHelpersAreEnded(String start) throws Exception {
        script(start, "sloppy", "true");
        succeed("start");

        stopsEverything();

        assertThat(folder.resolve("log")).hasContent("finished");
        assertThat(folder.resolve("run/cluster/processes")).isEmptyDirectory();
    }

    @Test
    void aWorkerThatOutlivesItsMainProcessIsEnded() throws Exception {
        script("plain; note; slow", "true", "exit 3");
        succeed("start");
        living().getFirst().destroyForcibly();
        assertThat(run(call("status")).exitCode()).isEqualTo(7);

        stopsEverything();
    }

    @Test
    void aProgramThatIgnoresItsStopIsKilledAtTheLimit() throws Exception {
        script("deaf; note", "sloppy", "exit 3");
        succeed("start");

        assertThat(stopWithin(1).exitCode()).isZero();

        assertThat(living()).isEmpty();
    }

    @Test
    void aStopThatFailsOnAHungProgramIsRepeatedAfterAKillOnlyWithAHealthCheck() throws Exception {
        String lives = "grep -qs '^State:.[RS]' /proc/$(cat app.pid)/status";
        script("deaf; note", "kill $(cat app.pid); ! " + lives, lives);
        succeed("start");
        assertThat(stopWithin(90, false).exitCode()).isNotZero();
        assertThat(living()).isNotEmpty();

        assertThat(stopWithin(90, true).exitCode()).isZero();

        assertThat(living()).isEmpty();
    }

    /**
     * As with {@code su -}: another control group, no environment, and a pid file that nobody can guess. That group
     * may also be one of an earlier manager's branch.
     */
    @Test
    void aProgramThatLeavesItsGroupIsFoundByTheNextManagerToo() throws Exception {
        String branch = "quorate." + folder.getFileName().toString().replace('-', '_');
        String other = branch + "/script:app";
        String each = "for m in $(findmnt -rn -t cgroup2 -o TARGET); do %s; done";
        Files.writeString(folder.resolve("other"), other);
        byHand("sh", "-c", each.formatted("mkdir -p $m/" + other));
        try {
            script("launcher='env -i'; slow; leave; echo $pid > hidden", "kill $(cat hidden)", "exit 3");
            succeed("start");
            assertThat(Path.of("/proc/" + living().getFirst().pid() + "/cgroup")).content().contains(other);
            endManager();
            open();

            stopsEverything();
        } finally {
            byHand("sh", "-c", each.formatted("rmdir $m/" + other + " $m/" + branch) + " || :");
        }
    }

    @Test
    void anAdoptedProgramIsFoundByThePidFileThatItsStopRemoves() throws Exception {
        script("slow; note", "sloppy", "test -e app.pid");
        byHand(folder + "/app", "start");
        succeed("status");

        stopsEverything();

        assertThat(folder.resolve("log")).hasContent("finished");
    }

    @Test
    void anAdoptedProgramsWorkerIsEndedThoughItHasItsOwnSession() throws Exception {
        script("run : 'setsid sleep 600 & echo $! >> pids; wait'; note", "sloppy", "test -e app.pid");
        byHand(folder + "/app", "start");
        await().until(() -> living().size() == 2 && living().getLast().info().command().orElse("").endsWith("sleep"));

        stopsEverything();
    }

    @Test
    void aProcessThatIsYoungerThanAStalePidFileIsLeftAlone() throws Exception {
        script("plain; note; touch -d yesterday app.pid", "rm app.pid", "exit 3");
        byHand(folder + "/app", "start");

        assertThat(stopWithin(90).exitCode()).isZero();

        assertThat(living()).hasSize(1);
    }

    @Test
    void whatTheLastReleaseHasStartedIsEnded() throws Exception {
        script("plain; slow; echo $pid > hidden", "kill $(cat hidden)", "exit 3");
        byHand("env", "QUORATE_AGENT_CALL=start script:app", folder + "/app", "start");
        String tick = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
        await().until(() -> !Files.readString(Path.of("/proc/uptime")).startsWith(tick));
        endManager();
        open();

        stopsEverything();
    }

    @Test
    void aYoungProcessThatImitatesTheLastReleaseIsLeftAlone() throws Exception {
        script("plain", "true", "exit 3");
        byHand("env", "QUORATE_AGENT_CALL=start script:app", folder + "/app", "start");

        assertThat(stopWithin(90).exitCode()).isZero();

        assertThat(living()).hasSize(1);
    }

    @Test
    void anUnseenProgramIsAwaitedByItsStatus() throws Exception {
        script("slow; echo $pid > hidden", "kill $(cat hidden)", "test ! -e log");
        byHand(folder + "/app", "start");

        assertThat(stopWithin(90).exitCode()).isZero();

        assertThat(folder.resolve("log")).hasContent("finished");
    }

    @Test
    void aStatusThatKeepsSucceedingFailsTheStop() throws Exception {
        script("true", "echo all is well", "true");
        succeed("start");

        var ended = stopWithin(1);

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).startsWith("its status still succeeds");
    }

    @Test
    void theNextManagerKnowsThatAStatusLies() throws Exception {
        script("true", "true", "true");
        run(call("start").tracked(new Tracking.Joined(true)));
        endManager();
        open();

        assertThat(stopWithin(1).exitCode()).isZero();
    }

    @Test
    void keptProcessesOutliveTheStop() throws Exception {
        script("plain", "true", "true");
        succeed("start");

        succeed("stop");

        assertThat(living()).hasSize(1);
    }

    @Test
    void theExitOfTheLastProcessIsReported() throws Exception {
        script("plain; plain", "true", "true");
        succeed("start");
        var both = living();
        await().until(() -> isWatched(both.getFirst()));

        both.getFirst().destroyForcibly();
        await().until(() -> isWatched(both.getLast()));
        assertThat(exits).isEmpty();
        both.getLast().destroyForcibly();

        await().until(() -> exits.equals(List.of(new ProcessExited(WEB, "service:web/script:app"))));
    }

    private static boolean isWatched(ProcessHandle process) throws Exception {
        return new ProcessBuilder("grep", "-rqsx", "Pid:\t" + process.pid(),
                "/proc/" + ProcessHandle.current().pid() + "/fdinfo").start().waitFor() == 0;
    }
}
