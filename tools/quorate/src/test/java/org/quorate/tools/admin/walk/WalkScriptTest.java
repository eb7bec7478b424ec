package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Boot;
import org.quorate.testing.SourceTree;
import org.quorate.walk.WalkProcesses;

/** A node's part of the steps, in a real shell and under a root of its own. */
@Timeout(60)
class WalkScriptTest {
    private static final Path SCRIPT = SourceTree.at("dist/src/main/tree" + WalkProcesses.SCRIPT);

    @TempDir
    Path root;

    @BeforeEach
    void makeFolders() throws IOException {
        for (String folder : List.of("run/cluster", "var/log/cluster", "var/lib/cluster/patch-7")) {
            Files.createDirectories(root.resolve(folder));
        }
    }

    private Process work(String... turn) throws IOException {
        return script(Stream.concat(Stream.of("work", "7", "1"), Stream.of(turn)).toArray(String[]::new));
    }

    private Process script(String... words) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of("sh", SCRIPT.toString()), Stream.of(words)).toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("QUORATE_ROOT", root.toString());
        return builder.start();
    }

    /** The machine that runs the test may have a shutdown of its own ahead. */
    private static String statusOf(Process work) throws IOException {
        try (var out = work.inputReader(US_ASCII)) {
            return out.readLine().replace(" reboots", "");
        }
    }

    private void leave(String name, String line) throws IOException {
        Files.writeString(root.resolve("var/lib/cluster/patch-7").resolve(name), "cd " + root + "; " + line);
    }

    /** Starts a command that does not end, and returns when it runs. */
    private Process hang(String before) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("mkfifo", root.resolve("began").toString()).start().waitFor()).isZero();
        leave("command", before + "echo ran >> runs; echo > began; sleep 600");
        var run = work("run");
        Files.readString(root.resolve("began"));
        return run;
    }

    @Test
    void aCommandRunsOnceAndKeepsItsResult() throws Exception {
        leave("command", "echo $QUORATE_WALK >> runs; echo said; exit 3");

        assertThat(List.of(work("run"), work("run"))).map(WalkScriptTest::statusOf).containsExactly("3", "3");

        assertThat(root.resolve("runs")).hasContent("7");
        assertThat(root.resolve("var/log/cluster/patch.log")).content().endsWith("\nsaid\n");
    }

    @Test
    void aTurnBeginsOnceHoweverOftenItIsTaken() throws Exception {
        leave("only-if", "echo asked >> runs; exit 1");

        var takers = List.of(script("take", "30", "7", "1", "only-if"), script("take", "30", "7", "1", "only-if"));

        assertThat(takers).map(WalkScriptTest::statusOf).map(String::strip).containsOnly("7 1 only-if 1");
        assertThat(statusOf(script("answer", "7", "1", "only-if")).strip()).isEqualTo("7 1 only-if 1");
        assertThat(root.resolve("runs")).hasContent("asked");
    }

    @Test
    void aCommandThatLostItsPowerIsNotRunAgain() throws Exception {
        var run = hang("");
        var all = Stream.concat(Stream.of(run.toHandle()), run.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);

        assertThat(statusOf(work("run"))).isEqualTo("lost");
        assertThat(root.resolve("runs")).hasContent("ran");
    }

    @Test
    void anAbortEndsTheCommandWithItsChildren() throws Exception {
        var run = hang("setsid sleep 600 & ");
        var family = run.descendants().toList();

        assertThat(statusOf(work("end"))).isEqualTo("143");

        assertThat(statusOf(run)).isEqualTo("143");
        for (var process : family) {
            // A container's first process may leave a zombie, which has no command.
            while (process.info().command().isPresent()) {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void noLineBeginsAfterAnAbortHasOvertakenIt() throws Exception {
        leave("command", "echo ran >> runs");
        leave("only-if", "echo ran >> runs");

        assertThat(statusOf(work("end"))).isEqualTo("unbegun");

        assertThat(List.of(work("run"), work("only-if"))).map(WalkScriptTest::statusOf).containsOnly("143");
        assertThat(root.resolve("runs")).doesNotExist();
    }

    @Test
    void nothingRunsThatRootHasNotLeftOnTheNode() throws Exception {
        assertThat(List.of(work("run"), work("only-if"))).map(WalkScriptTest::statusOf).containsOnly("missing");
    }

    /** The test writes the deadline as cmand does. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # configured | set by cmand | limit
          4          | 4            | 8
          4          | 10           | 20
          4          | 60           | 120
          30         | 29           | 60
        """)
    void aDrillAllowsTwiceTheTimeoutThatCmandHasSet(String configured, int set, String limit) throws Exception {
        try (var deadline = new RandomAccessFile(root.resolve("run/cluster/cmand.deadline").toFile(), "rw")) {
            feed(deadline, set);
            var shell = work("reset-limit", configured);
            try {
                while (!shell.waitFor(100, TimeUnit.MILLISECONDS)) {
                    feed(deadline, set);
                }
                assertThat(statusOf(shell)).isEqualTo("0 " + limit);
            } finally {
                shell.destroyForcibly();
            }
        }
    }

    private static void feed(RandomAccessFile deadline, int seconds) throws IOException {
        deadline.seek(0);
        deadline.write("%15d\n".formatted(Boot.uptime().plusSeconds(seconds).toMillis() / 10).getBytes(US_ASCII));
    }
}
