package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A child that is spawned behaves like one that the JDK has started. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SpawnedProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {
        "exit 0", "exit 7", "exit 255", "kill -KILL $$", "kill -TERM $$",
        "echo out; echo error >&2; cat",
        "echo \"$0 $1|$VALUE|$HOME\"; pwd",
        "ls /proc/self/fd",
        "grep SigBlk /proc/self/status",
        "yes | head -c 300000 | tr -d '\\n'",
        "read -r pid _ _ _ group session _ < /proc/$$/stat; echo $((pid - group)) $((pid - session))"})
    void givesTheSameStatusAndOutput(String script) throws Exception {
        var spawned = ChildProcess.spawn(shell(script));

        assertThat(spawned.process()).isInstanceOf(SpawnedProcess.class);
        assertThat(result(spawned)).isEqualTo(result(ChildProcess.start(shell(script))));
    }

    @Test
    void appendsToAFile() throws Exception {
        var file = Files.writeString(folder.resolve("log"), "before\n");
        var child = ChildProcess.spawn(shell("echo out; echo error >&2")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile())));

        assertThat(child.process()).isInstanceOf(SpawnedProcess.class);
        assertThat(child.await(LIMIT)).hasValue(0);
        assertThat(file).hasContent("before\nout\nerror\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo no interpreter line", "#!/no/such/interpreter"})
    void leavesToTheJdkWhatTheKernelCannotExecute(String text) throws Exception {
        var script = Files.writeString(folder.resolve("script"), text + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        var builder = shell("").command(script.toString());

        assertThat(result(ChildProcess.spawn(builder))).isEqualTo(result(ChildProcess.start(builder)));
    }

    @Test
    void isKilledWithItsOrphansAtTheLimit() throws Exception {
        var file = folder.resolve("pid");
        var child = ChildProcess.spawn(shell("echo $(sleep 60 >/dev/null & echo $!) > " + file + "; sleep 60"));
        child.copyOutputTo(new ByteArrayOutputStream());
        await().until(() -> Files.exists(file) && Files.readString(file).endsWith("\n"));
        long orphan = Long.parseLong(Files.readString(file).strip());

        assertThat(child.await(Duration.ofMillis(10))).isEmpty();
        await().until(() -> !ProcessSession.lives(orphan) && !child.process().toHandle().isAlive());
    }

    @Test
    void leavesNoPipeOpen() throws Exception {
        var child = ChildProcess.spawn(shell("readlink /proc/self/fd/1"));
        String pipe = result(child).substring("0 ".length()).strip();

        assertThat(pipe).startsWith("pipe:");
        assertThat(new File("/proc/self/fd").listFiles()).noneMatch(descriptor -> pipe.equals(target(descriptor)));
    }

    @Test
    void learnsTheStatusThoughItsCallerIgnoredSigchld() throws Exception {
        var java = ChildProcess.start(new ProcessBuilder("env", "--ignore-signal=CHLD",
                ProcessHandle.current().info().command().orElseThrow(), "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), Spawner.class.getName()).redirectErrorStream(true));

        assertThat(result(java)).isEqualTo("0 7 ");
    }

    /** Prints the result of the first child of its JVM. */
    static final class Spawner {
        private Spawner() {}

        static void main() throws Exception {
            System.out.print(result(ChildProcess.spawn(shell("exit 7"))));
        }
    }

    private static String target(File descriptor) {
        try {
            return Files.readSymbolicLink(descriptor.toPath()).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    private static ProcessBuilder shell(String script) {
        var builder = new ProcessBuilder("/bin/sh", "-c", script, "two words", "");
        builder.environment().clear();
        builder.environment().put("VALUE", "a=b 'c'");
        return builder.redirectInput(new File("/dev/null")).redirectErrorStream(true);
    }

    private static String result(ChildProcess child) throws InterruptedException {
        var output = new ByteArrayOutputStream();
        child.copyOutputTo(output);
        return child.await(LIMIT).orElseThrow() + " " + output.toString(StandardCharsets.UTF_8);
    }
}
