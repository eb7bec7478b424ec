package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Boot;

/** The scripts of a walk in a real shell. The test writes the deadline as cmand does. */
class NodeScriptsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @Timeout(60)
    @CsvSource(delimiter = '|', textBlock = """
        # configured | set by cmand | limit
          4          | 4            | 8
          4          | 10           | 20
          4          | 60           | 120
          30         | 29           | 60
        """)
    void aDrillAllowsTwiceTheTimeoutThatCmandHasSet(int configured, int set, String limit) throws Exception {
        Path file = folder.resolve("cmand.deadline");
        try (var deadline = new RandomAccessFile(file.toFile(), "rw")) {
            feed(deadline, set);
            var shell = new ProcessBuilder("sh", "-c", NodeScripts.resetLimit(file.toString(),
                    Duration.ofSeconds(configured)) + "sh -c 'echo $limit'").redirectErrorStream(true).start();
            try {
                while (!shell.waitFor(100, TimeUnit.MILLISECONDS)) {
                    feed(deadline, set);
                }
                assertThat(shell.inputReader(US_ASCII).lines()).containsExactly(limit);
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
