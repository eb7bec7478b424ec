package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the agents of all servers share: finding the addresses of a service, and starting and ending processes. */
class ServerAgentsTest extends ServerAgentFixture {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        web   | 10.9.9.1 fd09::1
        other | 10.9.9.2
        last  | 10.9.9.3
        empty | ''
        none  | ''
        """)
    void theAddressesAreThoseOfTheServiceAlone(String service, String addresses) {
        assertThat(shell("service_addresses", service).split("\\s+")).containsExactly(addresses.split(" "));
    }

    @Test
    void aServerThatDoesNotListenToRequestsIsKilledWithAllItsProcesses() throws IOException {
        var deaf = folder.resolve("ignores-term");
        node.program("deaf", "trap '' TERM\nsleep 60 &\n: > " + deaf + "\nwhile :; do sleep 1; done\n");
        shell("make_folder && launch '' deaf", "web");
        var pid = node.processOf("stand-in");
        await().until(() -> Files.exists(deaf));
        var outcome = shell("end_process 1 TERM && echo ended", "web");
        assertThat(outcome).contains("is still running 1 s after SIGTERM", "ended");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + pid + " && $2 !~ /^Z/'")).isEmpty();
    }

    /** Its first thread has ended, so it looks like a zombie; another one may write to a disk still. */
    @Test
    void aServerLivesUntilItsLastThreadEnds() throws IOException {
        node.needs("/usr/bin/python3");
        node.program("threads", """
                exec /usr/bin/python3 -c '
                import ctypes, threading, time
                threading.Thread(target=time.sleep, args=(60,)).start()
                ctypes.CDLL(None).pthread_exit(None)'
                """);
        shell("make_folder && launch '' threads", "web");
        var pid = node.processOf("stand-in");
        node.sh("until grep -q 'State:.Z' /proc/" + pid + "/status; do sleep 0.01; done");
        assertThat(shell("find_process && group_lives && echo lives; end_process 1 TERM && echo ended", "web"))
                .contains("lives", "ended");
        assertThat(node.sh("grep -s Threads /proc/" + pid + "/status || :")).doesNotContain("2");
    }

    @Test
    void aServerWhosePidFileCannotBeWrittenIsNotStartedAtAll() throws IOException {
        node.program("eager", "echo started > " + folder + "/started\n");
        Files.createDirectories(folder.resolve("run/cluster/agents/stand-in:test/pid"));
        assertThat(shell("make_folder; launch '' eager || echo refused", "web")).contains("cannot write", "refused");
        assertThat(folder.resolve("started")).doesNotExist();
    }

    @Test
    void killsLeftoverProcessesBeforeAStart() throws IOException {
        var forked = folder.resolve("forked");
        node.program("parent", "sleep 60 &\n: > " + forked + "\nexec sleep 61\n");
        shell("make_folder && launch '' parent", "web");
        var first = node.processOf("stand-in");
        await().until(() -> Files.exists(forked));
        node.sh("kill -KILL " + first);
        shell("launch '' parent", "web");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + first + " && $2 !~ /^Z/'")).isEmpty();
        assertThat(node.processOf("stand-in")).isNotEqualTo(first);
        assertThat(shell("find_process && echo runs; end_process 2 TERM && echo ended", "web"))
                .contains("runs", "ended");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # what happens                              | the server
          rm $pid_file                              | runs
          : > $pid_file                             | runs
          echo 1 1 > $pid_file                      | runs
          mv $folder $folder.old                    | runs
          rm $pid_file; kill -KILL $pid             | died
          rm $pid_file; kill -s KILL -- -$pid       | died
        """)
    void endsAServerAndItsChildrenWithoutItsPidFile(String damage, String server) throws IOException {
        var forked = folder.resolve("forked");
        node.program("parent", "sleep 60 &\n: > " + forked + "\nexec sleep 61\n");
        shell("make_folder && launch '' parent", "web");
        var pid = node.processOf("stand-in");
        await().until(() -> Files.exists(forked));
        shell("read_pid; " + damage, "web");
        await().untilAsserted(() -> assertThat(shell("find_process && echo runs || echo died", "web"))
                .isEqualTo(server + "\n"));
        assertThat(shell("end_process 1 TERM; echo status $?", "web")).endsWith("status 0\n");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + pid + " && $2 !~ /^Z/'")).isEmpty();
    }

    @Test
    void aProcessThatGotTheNumberLaterIsNotTakenForTheServer() throws IOException {
        shell("make_folder", "web");
        var other = new ProcessBuilder("sleep", "20").start();
        try {
            Files.writeString(folder.resolve("run/cluster/agents/stand-in:test/pid"), other.pid() + " 1\n");
            assertThat(shell("find_process || echo gone; end_process 1 TERM && echo ended", "web"))
                    .isEqualTo("gone\nended\n");
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apache", "mysql", "named", "openldap", "samba", "postgres-8", "tomcat-6"})
    void withoutAConfigurationNothingStartsButEverythingIsStopped(String type) {
        var attributes = Map.of("config_file", folder + "/none", "server_root", "/usr", "httpd", "/bin/true");
        assertThat(node.agent(type, "start", attributes).status()).isIn(5, 6);
        assertThat(node.agent(type, "stop", attributes).status()).isZero();
        assertThat(node.agent(type, "status", attributes).status()).isEqualTo(7);
        assertThat(node.agent(type, "start", Map.of("name", "../x")).status()).isEqualTo(2);
    }

    /** The stand-in needs three times the agent's limits for its start and for its stop. */
    @ParameterizedTest
    @CsvSource({"head -c 100000 /dev/zero > $0.data, true", "echo waiting, false"})
    void mysqlIsAwaitedWhileItMakesProgress(String work, boolean awaited) throws IOException {
        var bin = standInsWithTheAgentsClock();
        Files.writeString(bin.resolve("mysqld"), """
                #!/bin/bash
                work() {
                    : > ${0%%/*}/sleep.ticks
                    while mapfile t < ${0%%/*}/sleep.ticks; ((${#t[@]} < 60)); do %s; read -t 0.2 <> $0.fifo; done
                }
                mkfifo $0.fifo
                trap 'work; : > $0.clean; exit' TERM
                work
                echo $$ > "${2#*=}"
                while :; do read -t 0.2 <> $0.fifo; done
                """.formatted(work));
        Files.writeString(bin.resolve("mysqladmin"), "#!/bin/sh\n");
        node.sh("chmod +x " + bin + "/*");
        var attributes = Map.of("config_file", "/dev/null", "startup_wait", "1", "shutdown_wait", "1",
                "listen_address", "10.9.9.1");
        String root = folder + "/stand-in";

        int started = node.agent("mysql", "start", attributes, "QUORATE_ROOT", root).status();
        int stopped = node.agent("mysql", "stop", attributes, "QUORATE_ROOT", root).status();

        assertThat(List.of(started, stopped)).containsExactly(awaited ? 0 : 1, 0);
        assertThat(Files.exists(bin.resolve("mysqld.clean"))).isEqualTo(awaited);
    }

    /** As in PostgreSQL, a child in a session of its own writes the checkpoint. It needs three times the limit. */
    @ParameterizedTest
    @CsvSource({"printf %100000s > $0.data, true", "echo waiting, false"})
    void postgres8IsAwaitedWhileItsShutdownMakesProgress(String work, boolean awaited) throws IOException {
        var bin = standInsWithTheAgentsClock();
        var data = Files.createDirectories(folder.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "99\n");
        Files.writeString(bin.resolve("postgres"), """
                #!/usr/bin/env -S --default-signal=INT,QUIT bash
                if [ "$1" = checkpoint ]; then
                    : > ${0%%/*}/sleep.ticks
                    while mapfile t < ${0%%/*}/sleep.ticks; ((${#t[@]} < 60)); do %s; read -t 0.2 <> $0.fifo; done
                    exit
                fi
                mkfifo $0.fifo
                trap 'setsid $0 checkpoint & wait; : > $0.clean; exit' INT
                trap 'kill $!; exit' QUIT
                printf '%%s\\n' $$ 2 3 4 5 6 7 ready > "${@: -1}/postmaster.pid"
                while :; do read -t 0.2 <> $0.fifo; done
                """.formatted(work));
        node.sh("chmod +x " + bin + "/*");
        var attributes = Map.of("config_file", "/dev/null", "postmaster_user", "root", "shutdown_wait", "1",
                "postmaster_options", "-D " + data);
        String root = folder + "/stand-in";

        assertThat(node.agent("postgres-8", "start", attributes, "QUORATE_ROOT", root).status()).isZero();
        assertThat(node.agent("postgres-8", "stop", attributes, "QUORATE_ROOT", root).status()).isZero();

        assertThat(Files.exists(bin.resolve("postgres.clean"))).isEqualTo(awaited);
    }

    /** The agents count a second as 20 sleeps, however slow the machine is. Each adds a line to sleep.ticks. */
    private Path standInsWithTheAgentsClock() throws IOException {
        var bin = Files.createDirectories(folder.resolve("stand-in/usr/sbin"));
        Files.writeString(bin.resolve("sleep"), "#!/bin/sh\necho >> $0.ticks\nexec /bin/sleep $1\n");
        return bin;
    }

    /** Runs functions that the agents share. */
    private String shell(String line, String service) {
        return Program.run(List.of("sh", "-c", ". " + Program.AGENTS + "/ocf-shellfuncs; . " + Program.AGENTS
                + "/server-shellfuncs; kind=stand-in; instance_folder; " + line),
                Map.of("QUORATE_ROOT", folder.toString(), "OCF_RESKEY_service_name", service,
                        "OCF_RESKEY_name", "test")).output();
    }
}
