package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.logging.LogPriority;
import org.quorate.config.logging.LogSettings;
import org.slf4j.LoggerFactory;

/** Under systemd, both standard error and syslog lead to the journal. */
class JournalTest {
    @TempDir
    Path root;

    /** Logs one line below syslog's priority and one above. */
    static final class Talker {
        private Talker() {}

        public static void main(String[] args) {
            Daemon.main("talker", args, "", _ -> {
                Logs.use(new LogSettings(true, false, "daemon", LogPriority.ERROR, LogPriority.INFO, "", false));
                LoggerFactory.getLogger(Talker.class).info("not for syslog");
                throw new StartFailure(ExitStatus.FAILED, "for syslog");
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"stderr, 1", "., 2"})
    void standardErrorOmitsSyslogsLinesIfItIsTheJournal(String journal, int lines) throws Exception {
        Path stderr = Files.createFile(root.resolve("stderr"));
        var stream = Files.readAttributes(root.resolve(journal), "unix:dev,ino");
        var builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx32m",
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                "-Dquorate.root=" + root, Talker.class.getName(), "-f").redirectError(stderr.toFile());
        builder.environment().put("JOURNAL_STREAM", stream.get("dev") + ":" + stream.get("ino"));

        assertThat(builder.start().waitFor()).isEqualTo(1);

        assertThat(Files.readAllLines(stderr)).filteredOn(line -> line.endsWith("for syslog")).hasSize(lines)
                .first().asString().endsWith("not for syslog");
    }
}
