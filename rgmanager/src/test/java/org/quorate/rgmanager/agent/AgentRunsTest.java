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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

class AgentRunsTest {
    @TempDir
    private Path folder;
    private AgentRuns runs;

    private void agent(String text) throws IOException {
        var file = folder.resolve("test.sh");
        Files.writeString(file, "#!/bin/sh\nPATH=/bin:/usr/bin\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @BeforeEach
    void open() {
        runs = new AgentRuns(folder, folder.resolve("log"));
    }

    @AfterEach
    void close() {
        runs.close();
    }

    private int run(String operation, Duration timeout, String... arguments) throws Exception {
        return run("a", operation, timeout, arguments);
    }

    private int run(String name, String operation, Duration timeout, String... arguments) throws Exception {
        var ended = new CompletableFuture<Integer>();
        var run = new RunAgent("service:web/test:" + name, "test.sh", "test", name, operation, List.of(arguments), 0,
                Map.of("OCF_RESKEY_name", "a b"), timeout);
        runs.start(ServiceName.parse("service:web"), run, end -> ended.complete(end.exitCode()));
        return ended.get(20, TimeUnit.SECONDS);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        start  | seq -f '<info> step %g' 5000; echo no licence                | no licence
        status | seq -f '<info> step %g' 5000; echo no licence                | no licence
        start  | printf '\\033[31mno licence\\033[0m'                          | no licence
        stop   | echo ocf-exit-reason:it is busy; seq 5                       | it is busy
        start  | date '+%b %d %T ERROR: no nic'; echo 'Usage: test.sh start'  | no nic
        status | echo cannot log in with $OCF_RESKEY_password                 | cannot log in with (hidden)
        """)
    void reportsTheCauseOfAFailure(String operation, String script, String cause) throws Exception {
        agent(script + "; exit 1");
        var ended = new CompletableFuture<String>();
        runs.start(ServiceName.parse("service:web"), new RunAgent("service:web/test:a", "test.sh", "test", "a",
                operation, List.of(), 0, Map.of("OCF_RESKEY_password", "hunter2"), Duration.ZERO),
                end -> ended.complete(end.output()));
        assertThat(ended.get(20, TimeUnit.SECONDS)).isEqualTo(cause);
    }

    @Test
    void eachNameHasItsOwnOutputFile() throws Exception {
        agent("echo started");
        var names = List.of("数据库", "网站群", "a b", "a:b", "a_b", "库".repeat(200) + 1, "库".repeat(200) + 2);
        for (String name : names) {
            run(name, "start", Duration.ZERO);
        }
        assertThat(folder.resolve("log").toFile().list()).hasSameSizeAs(names);
    }

    @Test
    void limitsTheOutputOfADaemonThatOutlivesTheManager() throws Exception {
        agent("""
                cd %s; echo started; set -e
                after() { timeout 30 sh -c "until [ -e $1 ]; do sleep 0.02; done"; }
                (after flood; head -c %d /dev/zero; touch flooded; after end; echo alive) &
                """.formatted(folder, OutputFiles.MOST_BYTES));
        var log = folder.resolve("log/agent-test-a.log");
        assertThat(run("start", Duration.ZERO)).isZero();
        runs.close();
        Files.createFile(folder.resolve("flood"));
        await().until(() -> Files.exists(folder.resolve("flooded")));

        open();
        await().until(() -> Files.size(log) == OutputExcerpt.MOST);
        Files.createFile(folder.resolve("end"));
        await().untilAsserted(() -> assertThat(log).content().startsWith("started\n").endsWith("alive\n"));
    }

    @Test
    void limitsTheOutputOfAStartWhileItRuns() throws Exception {
        agent("head -c %d /dev/zero; until [ $(stat -c %%s %s/log/*.log) = %d ]; do sleep 0.02; done"
                .formatted(OutputFiles.MOST_BYTES + 1, folder, OutputExcerpt.MOST));
        assertThat(run("start", Duration.ofSeconds(8))).isZero();
    }

    @Test
    void theExitCodeIsTheAgents() throws Exception {
        agent("[ \"$1\" = status ] && exit 7; exit 0");
        assertThat(run("status", Duration.ZERO)).isEqualTo(7);
        assertThat(run("start", Duration.ZERO)).isZero();
    }

    @Test
    void passesOnlyTheGivenEnvironment() throws Exception {
        agent("env > " + folder + "/env; echo \"$@\" > " + folder + "/arguments");
        assertThat(run("migrate", Duration.ZERO, "node2")).isZero();
        assertThat(Files.readAllLines(folder.resolve("env"))).filteredOn(l -> !l.startsWith("PWD="))
                .filteredOn(l -> !l.startsWith("_=") && !l.startsWith("SHLVL="))
                .containsExactlyInAnyOrder("OCF_RESKEY_name=a b", "QUORATE_AGENT_CALL=migrate test:a");
        assertThat(Files.readString(folder.resolve("arguments"))).isEqualTo("migrate node2\n");
    }

    @Test
    void runsInItsOwnProcessGroup() throws Exception {
        agent("cut -d' ' -f1,5 /proc/$$/stat > " + folder + "/group");
        run("status", Duration.ZERO);
        String[] pidAndGroup = Files.readString(folder.resolve("group")).strip().split(" ");
        assertThat(pidAndGroup[0]).isEqualTo(pidAndGroup[1]);
    }

    @Test
    void killsAgentAndChildrenOnTimeout() throws Exception {
        agent("sleep 60 & echo $! > " + folder + "/child; wait");
        assertThat(run("stop", Duration.ofMillis(500))).isEqualTo(ResourceAgentProcess.FAILED);
        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        ProcessHandle.of(child).ifPresent(p -> p.onExit().orTimeout(10, TimeUnit.SECONDS).join());
    }

    @Test
    void startedProcessesOutliveTheAgentAndKeepItsOutput() throws Exception {
        agent("echo started; (sleep 1; echo later) & exit 0");
        assertThat(run("start", Duration.ZERO)).isZero();
        assertThat(Files.readString(folder.resolve("log/agent-test-a.log"))).isEqualTo("started\n");
    }

    @Test
    void resultDoesNotDependOnTheOutputFile() throws Exception {
        agent("mv " + folder + "/log/agent-test-a.log " + folder + "/rotated; exit 0");
        assertThat(run("start", Duration.ZERO)).as("its log is rotated while it runs").isZero();
        agent("exit 0");
        Files.delete(folder.resolve("log"));
        Files.createFile(folder.resolve("log"));
        assertThat(run("start", Duration.ZERO)).as("there can be no log").isZero();
    }

    @Test
    void reportsAMissingAgentAsNotInstalled() throws Exception {
        assertThat(run("start", Duration.ZERO)).isEqualTo(ResourceAgentProcess.NOT_INSTALLED);
        assertThat(run("status", Duration.ZERO)).isEqualTo(ResourceAgentProcess.NOT_INSTALLED);
    }
}
