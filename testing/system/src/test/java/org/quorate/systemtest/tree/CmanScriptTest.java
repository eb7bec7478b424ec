package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The init script cman, with programs that only write down that they were called. */
@Tag("installed")
class CmanScriptTest {
    private static final Path SCRIPTS = Build.HOME.resolve("etc/init.d");
    private static final String UNFENCE = "<cluster><unfence><device name='san'/></unfence></cluster>";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "fence_node ends with {0}")
    @CsvSource(delimiter = '|', textBlock = """
        0 | 0 | cman_tool join,fence_node -U,dlmd
        2 | 0 | cman_tool join,fence_node -U,dlmd
        1 | 1 | cman_tool join,fence_node -U,cman_tool leave
        """)
    void aNodeThatHasJoinedIsLetAtItsStorageAgain(int unfenced, int status, String called) throws Exception {
        assertThat(start(UNFENCE, unfenced)).isEqualTo(status);
        assertThat(calls()).containsExactly(called.split(","));
    }

    @ParameterizedTest(name = "PREVLEVEL={0}, systemd is {1}")
    @CsvSource({"N, offline, 60, 1", "2, offline, 1, 1", "'', starting, 70, 0", "'', initializing, 70, 0",
        "'', running, 1, 1"})
    void retriesUnfencingOnlyDuringABoot(String level, String systemd, int tries, int status) throws Exception {
        install(UNFENCE);
        program("fence_node", "[ $(grep -c fence_node " + folder.resolve("calls") + ") = 70 ]");
        program("systemctl", "echo " + systemd);
        program("sleep", "");

        assertThat(run(level)).isEqualTo(status);
        assertThat(calls()).filteredOn("fence_node -U"::equals).hasSize(tries);
    }

    @Test
    void skipsUnfencingIfNotConfigured() throws Exception {
        assertThat(start("<cluster/>", 1)).isZero();
        assertThat(calls()).containsExactly("cman_tool join", "dlmd");
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # failures and delay | ends in | same boot | waits | because
          3 60               | 50      | false     | true  | it keeps failing
          2 30               | 25      | false     | false | two failures may be chance
          3 60               | -5      | false     | false | the boot took that long
          3 60               | 50      | true      | false | a person starts it
          3 60               | 5000    | false     | false | the clock was set back
          x 60               | 50      | false     | false | the file is damaged
        """)
    void aBootWaitsOutTheDelayOfARepeatedFailure(String failures, int left, boolean sameBoot, boolean waits,
            String because) throws Exception {
        install("<cluster/>");
        program("sleep", "");
        var line = failures + " " + (System.currentTimeMillis() / 1000 + left) + "\n";
        Files.writeString(Files.createDirectories(folder.resolve("var/lib/cluster")).resolve("cman.failure"), line);
        var run = Files.createDirectories(folder.resolve("run"));
        if (sameBoot) {
            Files.writeString(run.resolve("cman.failure"), line);
        }

        assertThat(run("")).isZero();

        assertThat(calls()).endsWith("cman_tool join", "dlmd");
        assertThat(calls()).filteredOn("sleep 1"::equals).as(because).hasSizeBetween(waits ? 30 : 0, waits ? left : 0);
    }

    private int start(String configuration, int unfenced) throws IOException, InterruptedException {
        install(configuration);
        program("fence_node", "exit " + unfenced);
        return run("");
    }

    private void install(String configuration) throws IOException {
        Needs.root();
        Files.writeString(Files.createDirectories(folder.resolve("etc/cluster")).resolve("cluster.conf"),
                configuration);
        Files.copy(SCRIPTS.resolve("quorate-functions"),
                Files.createDirectories(folder.resolve("etc/init.d")).resolve("quorate-functions"));
        Files.copy(Build.HOME.resolve("dist/src/main/tree/usr/lib/quorate/quorate-functions"),
                Files.createDirectories(folder.resolve("usr/lib/quorate")).resolve("quorate-functions"));
        for (String name : List.of("cman_tool", "cmand", "dlmd")) {
            program(name, "");
        }
    }

    private void program(String name, String body) throws IOException {
        Path program = Files.createDirectories(folder.resolve("usr/sbin")).resolve(name);
        Files.writeString(program, "#!/bin/sh\necho ${0##*/} $1 >> " + folder.resolve("calls") + "\n" + body + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    private int run(String previousLevel) throws IOException, InterruptedException {
        var script = new ProcessBuilder("/bin/sh", SCRIPTS.resolve("cman").toString(), "start")
                .redirectErrorStream(true).redirectOutput(folder.resolve("said").toFile());
        script.environment().put("QUORATE_ROOT", folder.toString());
        script.environment().put("PREVLEVEL", previousLevel);
        return script.start().waitFor();
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }
}
