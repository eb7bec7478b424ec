package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The frame around a daemon, as a process of its own: what its launcher, init script and administrator see. */
class DaemonTest {
    @TempDir
    Path root;

    /** The least daemon there is. */
    static final class Idled {
        private Idled() {}

        public static void main(String[] args) {
            Daemon.main("idled", args, " [-x]", context -> {
                if (context.arguments().contains("-x")) {
                    throw new StartFailure(ExitStatus.BAD_CONFIGURATION, "cluster.conf:1: nothing there; write it");
                }
                if (context.arguments().contains("-b")) {
                    throw new IllegalStateException("a fault of our own");
                }
                if (context.arguments().contains("-l")) {
                    throw new LinkageError("half an installation");
                }
                if (context.arguments().contains("-w")) {
                    awaitEndOfInput();
                }
                return () -> Files.writeString(context.paths().at("closed"), "in order");
            });
        }

        private static void awaitEndOfInput() throws StartFailure {
            try {
                System.out.println("waiting");
                System.in.readAllBytes();
            } catch (IOException gone) {
                throw new StartFailure(ExitStatus.FAILED, gone.getMessage());
            }
        }
    }

    @Test
    void startsOnceAndShutsDownOnSigterm() throws Exception {
        var ready = Files.createFile(root.resolve("ready"));
        var daemon = launch(ready, "-f");
        try {
            awaitLine(ready, daemon);
            assertThat(ready).hasContent("ready\n");
            assertThat(root.resolve("run/cluster/idled.pid")).hasContent(daemon.pid() + "\n");

            var second = launch(Files.createFile(root.resolve("second")), "-f");
            assertThat(second.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(second.exitValue()).isEqualTo(ExitStatus.ALREADY_RUNNING.number());
            assertThat(Files.readString(root.resolve("second")))
                    .startsWith("error 3 idled is already running as process " + daemon.pid());

            assertThat(new ProcessBuilder("sh", "-c", "kill -HUP " + daemon.pid()).start().waitFor()).isZero();
            await().atMost(60, TimeUnit.SECONDS).until(() -> !daemon.isAlive()
                    || Files.readString(root.resolve("output")).contains("SIGHUP ignored"));
            assertThat(daemon.isAlive()).isTrue();

            daemon.destroy();
            assertEndsInOrder(daemon);
        } finally {
            daemon.destroyForcibly();
        }
    }

    private void assertEndsInOrder(Process daemon) throws InterruptedException {
        assertThat(daemon.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(daemon.exitValue()).isZero();
        assertThat(root.resolve("closed")).hasContent("in order");
        assertThat(root.resolve("run/cluster/idled.pid")).doesNotExist();
    }

    @Test
    void defersAnEarlyShutdownUntilReady() throws Exception {
        var daemon = launch(Files.createFile(root.resolve("ready")), "-w");
        try {
            awaitLine(root.resolve("output"), daemon);
            daemon.toHandle().destroy();
            daemon.getOutputStream().close();
            assertEndsInOrder(daemon);
        } finally {
            daemon.destroyForcibly();
        }
    }

    @Test
    void aKilledDaemonsPidFileStopsNobody() throws Exception {
        var ready = Files.createFile(root.resolve("ready"));
        var first = launch(ready, "-f");
        awaitLine(ready, first);
        first.destroyForcibly().waitFor();
        assertThat(root.resolve("run/cluster/idled.pid")).exists();
        var again = Files.createFile(root.resolve("again"));
        var second = launch(again, "-f");
        try {
            awaitLine(again, second);
            assertThat(again).hasContent("ready\n");
        } finally {
            second.destroyForcibly();
        }
    }

    /** Any user can take a read lock. */
    @Test
    void aLockOnThePidFileStopsNobody() throws Exception {
        var file = Files.writeString(Files.createDirectories(root.resolve("run/cluster")).resolve("idled.pid"), "4711");
        var ready = Files.createFile(root.resolve("ready"));
        try (var other = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                var _ = other.lock(0, Long.MAX_VALUE, true)) {
            var daemon = launch(ready, "-f");
            try {
                awaitLine(ready, daemon);
                assertThat(ready).content().startsWith("ready");
                assertThat(file).content().isEqualTo(daemon.pid() + "\n");
            } finally {
                daemon.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void keepsASecondDaemonOutEvenWithoutItsPidFile() throws Exception {
        var ready = Files.createFile(root.resolve("ready"));
        var daemon = launch(ready, "-f");
        try {
            awaitLine(ready, daemon);
            var file = root.resolve("run/cluster/idled.pid");
            assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OTHERS_READ);
            assertThat(Files.getPosixFilePermissions(root.resolve("run/quorate-locks")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));

            Files.delete(file);
            assertThat(launch(Files.createFile(root.resolve("second")), "-f").waitFor())
                    .isEqualTo(ExitStatus.ALREADY_RUNNING.number());
        } finally {
            daemon.destroyForcibly();
        }
    }

    @Test
    void whyItCannotStartIsOneLineAndAnExitStatus() throws Exception {
        var daemon = new ProcessBuilder(command(List.of(), "-x")).redirectErrorStream(true).start();
        assertThat(new String(daemon.getInputStream().readAllBytes()))
                .isEqualTo("idled: cluster.conf:1: nothing there; write it\n");
        assertThat(daemon.waitFor()).isEqualTo(ExitStatus.BAD_CONFIGURATION.number());
        assertThat(root.resolve("run/cluster/idled.pid")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"-b, java.lang.IllegalStateException: a fault of our own",
        "-l, java.lang.LinkageError: half an installation"})
    void aFaultOfItsOwnEndsItsStartAtOnce(String option, String fault) throws Exception {
        var daemon = launch(Files.createFile(root.resolve("ready")), option);
        assertThat(daemon.waitFor()).isEqualTo(ExitStatus.FAILED.number());
        assertThat(root.resolve("ready")).hasContent("error 1 cannot start (see the log for details): " + fault);
        assertThat(root.resolve("run/cluster/idled.pid")).doesNotExist();
    }

    private Process launch(Path ready, String... args) throws IOException {
        return new ProcessBuilder(command(List.of("-Dquorate.ready=" + ready), args))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .start();
    }

    private List<String> command(List<String> options, String... args) {
        var command = new ArrayList<>(List.of(
                // Under nohup the child would inherit an ignored SIGHUP, for which a JVM installs no handler.
                "env", "--default-signal=HUP",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx32m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), "-Dquorate.root=" + root));
        command.addAll(options);
        command.add(Idled.class.getName());
        command.addAll(List.of(args));
        return command;
    }

    private static void awaitLine(Path file, Process daemon) throws Exception {
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> Files.size(file) > 0 || !daemon.isAlive());
    }
}
