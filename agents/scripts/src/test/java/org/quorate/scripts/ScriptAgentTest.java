package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

@Tag("system")
class ScriptAgentTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} ending with {1} is {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        # action | script's status | agent's | because
          start  | 0               | 0       | it runs
          start  | 1               | 1       | it does not
          start  | 7               | 1       | no failure of a start is good
          start  | 5               | 5       | LSB: the program is not installed
          stop   | 5               | 5       | rgmanager knows whether it was started here
          stop   | 0               | 0       | it is stopped
          stop   | 7               | 0       | LSB's 'not running' is what was wanted
          stop   | 1               | 1       | nobody knows what still runs
          stop   | 3               | 1       | "not implemented" stopped nothing
          status | 0               | 0       | it runs
          status | 1               | 7       | LSB: dead, a pid file is left
          status | 2               | 7       | LSB: dead, a lock file is left
          status | 3               | 7       | LSB: not running
          status | 4               | 1       | LSB: unknown
          monitor | 3              | 7       | monitor is another name for status
        """)
    void theScriptsStatusIsReadAsTheStandardSays(String action, int scripts, int agents, String because)
            throws IOException {
        var file = script("echo called $1; exit " + scripts);
        var outcome = agent(action, Map.of("OCF_RESKEY_file", file.toString()));
        assertThat(outcome.status()).as(because).isEqualTo(agents);
        assertThat(outcome.output()).contains("called " + (action.equals("monitor") ? "status" : action));
    }

    /** rgmanager accepts 5 from a stop only where the resource was never started, or its start ended with 5. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # what happens to the script                   | status | the message
          rm $f                                        | 5      | does not exist
          rm $f; ln -s gone $f                         | 5      | does not exist
          rm $f; mkdir $f                              | 5      | is not a file
          chmod -x $f                                  | 4      | is not executable
          : > $f                                       | 5      | is empty
          sed -i '1s,sh,gone,' $f                      | 5      | its interpreter /bin/gone is not installed
          sed -i '1s,/bin/sh, /usr/bin/env gone,' $f   | 5      | its interpreter gone is not installed
          sed -i 's/$/\\r/' $f                         | 5      | the first line ends with a carriage return
          sed -i '1s/^/\\xef\\xbb\\xbf/; 2s/^/print(1);/' $f | 5   | begins with a byte order mark
          sed -i '1s/^/\\xff\\xfe/' $f                 | 5      | begins with a UTF-16 byte order mark
        """)
    void aScriptThatCannotRunIsNotTakenForStopped(String damage, int status, String message) throws IOException {
        var file = script("exit 0").toString();
        assertThat(Program.run(List.of("/bin/sh", "-ec", damage), Map.of("f", file)).status()).isZero();
        Map.of("start", 5, "stop", 5, "status", status, "validate-all", status).forEach((action, expected) -> {
            var outcome = agent(action, Map.of("OCF_RESKEY_file", file));
            assertThat(outcome.status()).as(action).isEqualTo(expected);
            assertThat(outcome.output()).contains(message);
        });
    }

    @Test
    void runsAShellScriptDespiteItsByteOrderMark() throws IOException {
        var file = script("echo called $1");
        Files.writeString(file, "\uFEFF" + Files.readString(file));
        var outcome = agent("start", Map.of("OCF_RESKEY_file", file.toString()));
        assertThat(outcome.status()).isZero();
        assertThat(outcome.output()).contains("begins with a byte order mark", "called start");
    }

    @Test
    void runsABinary() {
        assertThat(agent("start", Map.of("OCF_RESKEY_file", "/bin/true"))).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void aRelativePathNeverStartsAndHasNothingToStop() {
        assertThat(agent("start", Map.of("OCF_RESKEY_file", "service")).status()).isEqualTo(2);
        assertThat(agent("stop", Map.of("OCF_RESKEY_file", "service")).status()).isZero();
    }

    @Test
    void theScriptFindsThePathAndItsServiceThoughTheAgentWasGivenNoEnvironment() throws IOException {
        var file = script("read -r line; echo \"<$PATH> <$OCF_RESKEY_service_name> <$line>\"");
        var outcome = agent("start", Map.of("OCF_RESKEY_file", file.toString(), "OCF_RESKEY_service_name", "web"));
        assertThat(outcome).isEqualTo(new Outcome(0, "</usr/sbin:/usr/bin:/sbin:/bin> <web> <>\n"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        start  | '# Web;;# pidfile: /run/web.pid'                     | /run/web.pid
        status | '# pidfile: /run/web.pid'                            | /run/web.pid
        start  | '# pidfile: /run/a;echo 12 > $QUORATE_MAIN_PROCESS'  | 12
        start  | 'true;# pidfile: /run/below-the-header.pid'          | ''
        """)
    void namesTheMainProcess(String action, String lines, String named) throws IOException {
        var note = Files.createFile(folder.resolve("note"));
        var outcome = agent(action, Map.of("OCF_RESKEY_file", script(lines.replace(';', '\n')).toString(),
                "QUORATE_MAIN_PROCESS", note.toString()));
        assertThat(outcome).isEqualTo(new Outcome(0, ""));
        assertThat(Files.readString(note).strip()).isEqualTo(named);
    }

    private Path script(String body) throws IOException {
        var file = Files.writeString(folder.resolve("service"), "#!/bin/sh\n" + body + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private static Outcome agent(String action, Map<String, String> attributes) {
        return Program.run(List.of(Program.agent("script"), action), attributes);
    }
}
