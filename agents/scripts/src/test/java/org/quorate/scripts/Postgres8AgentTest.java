package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent {@code postgres-8} with the server that Debian packages. */
@Tag("nightly")
@Tag("part-agents")
class Postgres8AgentTest extends ServerAgentFixture {
    /** Makes an empty database of PostgreSQL; the test is skipped where there is none. */
    private void initialize(String data) {
        var programs = Path.of("/usr/lib/postgresql");
        assumeTrue(Files.isDirectory(programs), "needs postgresql");
        node.sh("initdb=$(ls " + programs + "/*/bin/initdb | tail -n 1); mkdir -m 700 '" + data
                + "'; chown postgres '" + data + "'; setpriv --reuid postgres --regid "
                + "postgres --clear-groups $initdb -D '" + data + "' -A trust > /dev/null; "
                // A socket has a lock of its own, which a zombie of a killed server holds where nobody buries it.
                + "echo \"unix_socket_directories = ''\" >> '" + data + "/postgresql.conf'");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # postmaster_options         | in the configuration
          -D 'DATA' -c 'port=5433'   |
          -p 5433                    | data_directory = 'DATA'
          -D /etc -c "port=5433"     | data_directory = 'DATA'
        """)
    void postgresFindsItsDataByOptionsInQuotesAndByItsConfiguration(String options, String line) throws IOException {
        var data = folder + "/my data";
        initialize(data);
        var config = folder.resolve("postgresql.conf");
        Files.writeString(config, """
                unix_socket_directories = ''
                hba_file = 'DATA/pg_hba.conf'
                ident_file = 'DATA/pg_ident.conf'
                %s
                """.formatted(line == null ? "" : line).replace("DATA", data));
        var attributes = Map.of("config_file", config.toString(), "postmaster_options", options.replace("DATA", data));
        try {
            var started = node.agent("postgres-8", "start", attributes);
            assertThat(started.status()).as(started.output()).isZero();
            assertThat(node.sh("ss -Htln")).contains("10.9.9.1:5433");
        } finally {
            assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        }
    }

    @Test
    void postgresStartsAlsoOnDataThatADeadNodeLeft() throws IOException {
        var data = folder + "/data";
        initialize(data);
        var attributes = Map.of("config_file", data + "/postgresql.conf", "postmaster_options",
                "-D " + data);
        node.lives("postgres-8", attributes, "5432");
        // On another node the number may be that of any process of that user.
        node.sh("setpriv --reuid postgres --regid postgres --clear-groups sleep 20 < /dev/null > /dev/null 2>&1 & "
                + "printf '%s\\n' $! " + data + " 0 5432 > " + data + "/postmaster.pid; echo $! > " + folder
                + "/other");
        assertThat(node.agent("postgres-8", "start", attributes).status()).isZero();
        assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        node.sh("kill $(cat " + folder + "/other)");
    }

    @Test
    void readyWantsTheVersionOfTheDataUnlessAServiceMountsThat() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/usr/lib/postgresql")), "needs postgresql");
        Files.writeString(folder.resolve("PG_VERSION"), "99\n");
        var attributes = Map.of("config_file", folder + "/absent.conf", "postmaster_options", "-D " + folder,
                "postmaster_user", "absent");

        assertThat(node.agent("postgres-8", "ready", attributes).output().lines()).containsExactly("lacks user absent",
                "lacks " + folder + "/absent.conf", "lacks program /usr/lib/postgresql/99/bin/postgres");
        assertThat(node.agent("postgres-8", "ready", attributes, "QUORATE_MOUNTS", folder.toString()).output().lines())
                .containsExactly("lacks user absent");
    }

    /** Its restore command holds up the recovery until the agent has run out of time once. */
    @Test
    void postgresMayRecoverForLongerThanItMayTakeToStart() throws IOException {
        var data = folder + "/data";
        initialize(data);
        var said = Path.of(data, "agent-output");
        node.sh("cd " + data + "; touch recovery.signal agent-output; chown postgres recovery.signal agent-output; "
                + "echo \"restore_command = 'until grep -q recovering agent-output; do sleep 0.05; done; false'\""
                + " >> postgresql.conf");
        var attributes = Map.of("config_file", data + "/postgresql.conf", "postmaster_options", "-D " + data,
                "startup_wait", "1");
        try {
            var started = node.agentWritingTo(said, "postgres-8", "start", attributes);
            assertThat(node.sh("cat " + said)).contains("is not ready after 1 s", "is still recovering");
            assertThat(started.status()).isZero();
            assertThat(node.agent("postgres-8", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
        } finally {
            assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        }
    }
}
