package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.dlm.LockMode;

/** dlmds and C clients as processes that are paused and killed. What the clients saw must fit {@link LockModel}. */
@Timeout(180)
class HistoryTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;
    private final FakeCluster cluster = new FakeCluster();
    private final List<Process> daemons = new ArrayList<>();
    /** Client i is on node i % 3 + 1. */
    private final List<Process> clients = new ArrayList<>();

    @BeforeAll
    static void compile() throws Exception {
        CPrograms.build();
    }

    @AfterEach
    void stop() throws Exception {
        for (var process : Stream.concat(clients.stream(), daemons.stream()).toList()) {
            process.destroyForcibly().waitFor();
        }
        cluster.close();
    }

    @Test
    void grantsAndValuesStayConsistentUnderKillsAndPauses() throws Exception {
        Files.createFile(history());
        for (int node = 1; node <= 3; node++) {
            daemons.add(startDaemon(node));
        }
        for (int i = 0; i < 6; i++) {
            clients.add(startClient(i));
        }
        for (int i = 0; i < 6; i++) {
            awaitProgress();
            pause(daemons.get(i % 3));
            pause(clients.get(5 - i));
            kill(clients.get(i));
            clients.set(i, startClient(i));
        }
        // All but one node die in turn, so some master is among them.
        for (int node = 1; node <= 2; node++) {
            awaitProgress();
            var lost = List.of(clients.get(node - 1), clients.get(node + 2));
            for (var client : lost) {
                freeze(client);
            }
            daemons.get(node - 1).destroyForcibly().waitFor();
            cluster.fail(node);
            pause(daemons.getLast());
            for (var client : lost) {
                kill(client);
            }
            cluster.fence(node);
        }
        awaitProgress();
        kill(clients.get(2));
        kill(clients.get(5));
        assertThat(check(Files.readAllLines(history()))).as("values compared").isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 has 0 3 0,2 has 0 2 0", "1 has 0 5 0,1 drops 0 5 7,2 has 0 3 6"})
    void rejectsAWrongHistory(String lines) {
        assertThatThrownBy(() -> check(List.of(lines.split(",")))).isInstanceOf(AssertionError.class);
    }

    /** Returns how many values it could compare. */
    private static int check(List<String> lines) {
        record Holding(String resource, int mode) {}
        var holders = new HashMap<String, Holding>();
        var written = new HashMap<String, Long>();
        int compared = 0;
        for (var line : lines) {
            var words = line.split(" ");
            holders.remove(words[0]);
            if (words[1].equals("dies")) {
                continue;
            }
            var lock = new Holding(words[2], Integer.parseInt(words[3]));
            long value = Long.parseLong(words[4]);
            if (words[1].equals("has")) {
                assertThat(holders.values()).as("holders when %s", line).noneMatch(other ->
                        other.resource().equals(lock.resource()) && !LockModel.compatible(other.mode(), lock.mode()));
                holders.put(words[0], lock);
                // A CR holder does not exclude writers.
                if (value > 0 && lock.mode() > LockMode.CR.number()) {
                    assertThat(value).as("value when %s", line).isEqualTo(written.get(lock.resource()));
                    compared++;
                }
            } else if (lock.mode() >= LockMode.PW.number()) {
                written.put(lock.resource(), value);
            }
        }
        return compared;
    }

    private Path history() {
        return directory.resolve("history");
    }

    private Process startDaemon(int node) throws IOException {
        cluster.boot(node, directory);
        return new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-ea", "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                ThreeDaemons.class.getName(), directory.resolve("n" + node).toString())
                .redirectErrorStream(true).redirectOutput(Path.of("target/history-" + node + ".log").toFile()).start();
    }

    private Process startClient(int number) throws Exception {
        var root = directory.resolve("n" + (number % 3 + 1));
        var probe = CPrograms.shell(root, "dlm_lock -m NL default probe true");
        await().atMost(LIMIT).until(() -> probe.start().waitFor() == 0);
        return CPrograms.shell(root, "exec history >> " + history()).start();
    }

    private void awaitProgress() throws IOException {
        long size = Files.size(history());
        await().atMost(LIMIT).until(() -> Files.size(history()) > size + 10_000);
    }

    private void pause(Process process) throws Exception {
        shell("kill -STOP $p; sleep 0.15; kill -CONT $p", process);
    }

    private void freeze(Process process) throws Exception {
        shell("kill -STOP $p; while grep -q '^State:.[RSD]' /proc/$p/status; do :; done", process);
    }

    /** The death is recorded after the client's last line, and before its locks can go to others. */
    private void kill(Process client) throws Exception {
        freeze(client);
        shell("echo $p dies >> " + history() + "; kill -KILL $p", client);
        client.waitFor();
    }

    private void shell(String script, Process subject) throws Exception {
        CPrograms.output(CPrograms.shell(directory, "p=" + subject.pid() + "; " + script), 0);
    }
}
