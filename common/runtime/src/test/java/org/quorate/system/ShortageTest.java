package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShortageTest {
    private final AtomicInteger attempts = new AtomicInteger();

    /** Uses up its descriptors, and frees them only when a launch has failed. */
    static final class Starved {
        private Starved() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            var builder = new ProcessBuilder("/bin/true").redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true);
            Shortage.Attempt<ChildProcess> launch = () -> ChildProcess.spawn(builder);
            // Classes in folders cannot be loaded without a descriptor.
            launch.run().await(Duration.ofMinutes(1));
            ChildProcess.start(builder).await(Duration.ofMinutes(1));
            var held = new ArrayDeque<InputStream>();
            try {
                while (true) {
                    held.add(new FileInputStream("/dev/null"));
                }
            } catch (IOException exhausted) {
                var child = Shortage.outlast("true", Duration.ofMinutes(1), () -> {
                    try {
                        return launch.run();
                    } catch (IOException failed) {
                        System.out.println("failed once");
                        while (!held.isEmpty()) {
                            held.remove().close();
                        }
                        throw failed;
                    }
                });
                System.out.println("exit status " + child.await(Duration.ofMinutes(1)).orElseThrow());
            }
        }
    }

    @Test
    void outlastsARealLackOfDescriptors() throws IOException {
        var process = new ProcessBuilder("sh", "-c", "ulimit -n 200 && exec \"$@\"", "sh",
                System.getProperty("java.home") + "/bin/java", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Starved.class.getName()).redirectErrorStream(true).start();

        assertThat(process.inputReader().lines()).containsSubsequence("failed once", "exit status 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fork failed, error: 11 (Resource temporarily unavailable)",
        "fork failed, error: 12 (Cannot allocate memory)", "/dev/null (Too many open files in system)",
        "/run/resource-agents: No space left on device"})
    void triesAgainAfter(String error) throws Exception {
        assertThat(Shortage.outlast("call", Duration.ZERO, () -> failOnce(error))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"Permission denied, PT1M", "No such file or directory, PT1M", "Too many open files, PT0.000000001S"})
    void givesUpAfterAnotherErrorOrAtTheLimit(String error, Duration limit) {
        assertThatThrownBy(() -> Shortage.outlast("call", limit, () -> failOnce(error))).hasMessage(error);
    }

    private int failOnce(String error) throws IOException {
        if (attempts.incrementAndGet() == 1) {
            throw new IOException(error);
        }
        return attempts.get();
    }
}
