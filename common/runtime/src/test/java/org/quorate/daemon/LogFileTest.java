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
import java.util.stream.Stream;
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

    @Test
    void closesAnOlderLogAndItsCopiesInAFolderOfOthers(@TempDir Path folder) throws IOException {
        var ours = List.of("ha.log", "ha.log.1", "ha.log.2.gz", "ha.log-20260101.xz", "ha.log.cut");
        for (String name : Stream.concat(ours.stream(), Stream.of("ha.log.conf", "other.log")).toList()) {
            Files.setAttribute(Files.createFile(folder.resolve(name)), "unix:mode", 0644);
        }
        Files.setAttribute(folder, "unix:mode", 0755);
        writeALine(Files.createSymbolicLink(folder.resolve("link"), Path.of("ha.log")));
        assertThat(ours).allSatisfy(name -> assertThat(modeOf(folder.resolve(name))).isEqualTo("640"));
        assertThat(List.of("ha.log.conf", "other.log"))
                .allSatisfy(name -> assertThat(modeOf(folder.resolve(name))).isEqualTo("644"));
        assertThat(modeOf(folder)).isEqualTo("755");
    }

    @Test
    void createsALogAndItsFolderForTheOwnerAndTheGroup(@TempDir Path folder) throws IOException {
        writeALine(folder.resolve("var/ha/all.log"));
        assertThat(modeOf(folder.resolve("var/ha/all.log"))).isEqualTo("640");
        assertThat(modeOf(folder.resolve("var/ha"))).isEqualTo("2750");

        writeALine(Files.createSymbolicLink(folder.resolve("dangling"), Path.of("target.log")));
        assertThat(modeOf(folder.resolve("target.log"))).isEqualTo("640");
    }

    private static void writeALine(Path file) throws IOException {
        var log = new LogFile(file, new LogFormat("fenced"));
        log.write(new LoggingEvent("", new LoggerContext().getLogger("a"), Level.INFO, "a secret", null, null));
        log.close();
        assertThat(file).content().endsWith("a secret\n");
    }

    private static String modeOf(Path file) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
    }
}
