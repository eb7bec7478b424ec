package org.quorate.rgmanager.crm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shell client against the server. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CrmServerTest {
    @TempDir
    Path run;
    @TempDir
    Path commands;

    private final Semaphore entered = new Semaphore(0);
    private final Semaphore released = new Semaphore(0);
    private final MemoryCluster cluster = new MemoryCluster() {
        @Override
        public boolean write(String node, String name, boolean forever, Optional<String> value) {
            if (name.equals("slow")) {
                entered.release();
                released.acquireUninterruptibly();
            }
            return super.write(node, name, forever, value);
        }
    };
    private CrmServer server;

    @BeforeEach
    void start() throws IOException {
        Path client = Files.copy(Path.of("src/main/crm/client"), commands.resolve("client"), COPY_ATTRIBUTES);
        for (String name : List.of("crm_attribute", "crm_master", "crm_node")) {
            Files.createSymbolicLink(commands.resolve(name), client);
        }
        server = CrmServer.start(run, cluster);
    }

    @AfterEach
    void stop() {
        released.release();
        server.close();
    }

    @Test
    void valuesStayText() throws Exception {
        String value = " a  'b' \"$(id)\" `id` \\n %s * ü\nexit 3\n\ngone ";
        Files.writeString(commands.resolve("value"), value);

        assertThat(result(agent("crm_master -v \"$(cat $HA_SBIN_DIR/value)\" && crm_master -q")))
                .isEqualTo(value + "\n=0");
        assertThat(cluster.changes).containsExactly("n1/master-pg reboot " + value);
    }

    @Test
    void passesOnErrorsAndExitCodes() throws Exception {
        assertThat(result(agent("crm_master -q"))).isEqualTo("=105");
        assertThat(result(agent("crm_master -N n9 >/dev/null"))).endsWith("has no node n9\n=105");
        assertThat(result(agent("crm_master -v $(printf '\\377')"))).endsWith("not UTF-8\n=64");
        assertThat(result(agent("crm_master -v $(printf %20000s | tr ' ' x)"))).endsWith("bytes\n=64");
    }

    @Test
    void concurrentCallersGetTheirOwnAnswersAndLeaveNothing() throws Exception {
        var slow = agent("crm_attribute -n slow -v 1");
        entered.acquire();

        assertThat(result(agent("""
                for i in $(seq 40); do
                    (crm_attribute -n a$i -v $i && [ "$(crm_attribute -n a$i -q)" = $i ] || echo wrong $i) &
                done
                wait; ls $QUORATE_CRM"""))).isEqualTo("alive\nrequests\n=0");
        released.release();
        assertThat(result(slow)).isEqualTo("=0");
    }

    @Test
    void failsWhenTheServerEndsDuringACall() throws Exception {
        var slow = agent("crm_attribute -n slow -v 1");
        entered.acquire();
        server.close();

        assertThat(result(slow)).isEqualTo("crm_attribute: rgmanager is not running\n=102");
        assertThat(run).isEmptyDirectory();
    }

    @Test
    void failsAfterACrashUntilTheNextServerStarts() throws Exception {
        server.close();
        assertThat(result(agent("mkdir $QUORATE_CRM; cd $QUORATE_CRM; mkfifo alive requests;"
                + " crm_node -n; echo $?; ls")))
                .isEqualTo("crm_node: rgmanager is not running\n102\nalive\nrequests\n=0");

        server = CrmServer.start(run, cluster);
        assertThat(result(agent("crm_node -n"))).isEqualTo("n1\n=0");
    }

    @Test
    void killedClientLeavesNoProcess() throws Exception {
        var slow = agent("exec crm_attribute -n slow -v 1 >/dev/null 2>&1");
        entered.acquire();
        var children = slow.descendants().toList();
        slow.destroyForcibly().waitFor();
        released.release();

        assertThat(children).isNotEmpty();
        await().until(() -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    }

    /** Agents call the client many times in each check, and each program that it starts adds to that time. */
    @Test
    void aCallStartsOnlyOneProgram() throws Exception {
        assertThat(result(agent("""
                cd "$HA_SBIN_DIR"
                printf '#!/bin/sh\\necho mkfifo\\nexec %s "$@"' "$(command -v mkfifo)" > mkfifo
                chmod +x mkfifo
                PATH=$PWD crm_master -v 7"""))).isEqualTo("mkfifo\n=0");
        assertThat(cluster.changes).containsExactly("n1/master-pg reboot 7");
    }

    private Process agent(String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().putAll(CrmServer.environment(run, commands, "/usr/bin:/bin"));
        builder.environment().put("OCF_RESOURCE_INSTANCE", "pg");
        return builder.start();
    }

    private static String result(Process process) throws Exception {
        return new String(process.getInputStream().readAllBytes(), UTF_8) + "=" + process.waitFor();
    }
}
