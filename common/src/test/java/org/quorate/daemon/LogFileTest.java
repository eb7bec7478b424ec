package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.LogLimit;

class LogFileTest {
    @Test
    void cutsALogThatGrowsBeyondItsLimit(@TempDir Path folder) throws IOException {
        var file = folder.resolve("fenced.log");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(LogLimit.LOG_BYTES);
        }
        var log = new LogFile(file, new LogFormat("fenced"));
        for (String line : List.of("x".repeat(1 << 20), "after the cut")) {
            log.write(new LoggingEvent("", new LoggerContext().getLogger("a"), Level.INFO, line, null, null));
        }
        log.close();
        assertThat(Files.size(file)).isLessThan(2 * LogLimit.HEAD_BYTES);
        assertThat(file).content().endsWith("after the cut\n");
    }
}
