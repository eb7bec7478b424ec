package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The line of the server's log that the agent postgres quotes when the server has exited. */
class PostgresLogTest {
    private static final Map<String, String> LINES = Map.of(
            "start", "LOG:  starting PostgreSQL 15.18 on x86_64-pc-linux-gnu",
            "ready", "LOG:  database system is ready to accept read-only connections",
            "client", "FATAL:  the database system is in recovery mode",
            "killed", "LOG:  server process (PID 4711) was terminated by signal 9: Killed",
            "full", "PANIC:  could not write to file \"pg_wal/xlogtemp.4711\": No space left on device",
            "stop", "LOG:  received fast shutdown request",
            "down", "LOG:  database system is shut down",
            "library", "FATAL:  could not access file \"pg_cron\": No such file or directory",
            "archiver", "LOG:  archive command was terminated by signal 15: Terminated",
            "none", "");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # the log                                       | the cause
          start ready killed client down                | killed
          start ready full killed client down           | full
          start ready client archiver stop client down  | stop
          start ready stop down library down            | library
          start ready killed down start ready stop down | stop
          library down start client ready               | none
          start ready killed down start                 | none
        """)
    void quotesWhatEndedTheLastServer(String events, String cause) throws IOException {
        var log = Files.write(folder.resolve("log"), Stream.of(events.split(" ")).map(LINES::get).toList());

        var quoted = Program.run(List.of("/bin/sh", "-c", ". \"$0\" && cause_of_exit",
                Program.AGENTS.resolve("postgres-shellfuncs").toString()),
                Map.of("log", log.toString(), "PATH", "/usr/bin:/bin"));

        assertThat(quoted.output()).isEqualTo(LINES.get(cause) + "\n");
    }
}
