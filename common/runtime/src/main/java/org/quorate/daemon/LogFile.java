package org.quorate.daemon;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.quorate.system.LogAccess;
import org.quorate.system.LogLimit;

/** A file that lines are appended to; opened with the first of them, and again after a failure. */
final class LogFile implements LogSink {
    private static final int CHECK_EVERY_BYTES = 1 << 20;

    private final Path file;
    private final LogFormat format;
    /** Null until it is open, and after a failure. */
    private OutputStream out;
    /** Bytes to write until the file's size is checked again. */
    private long untilCheck;

    LogFile(Path file, LogFormat format) {
        this.file = file;
        this.format = format;
    }

    @Override
    public void write(ILoggingEvent event) throws IOException {
        if (out == null) {
            LogAccess.prepare(file);
            out = Files.newOutputStream(file, StandardOpenOption.APPEND);
        }
        try {
            if (untilCheck <= 0) {
                untilCheck = CHECK_EVERY_BYTES;
                new LogLimit(file, LogLimit.LOG_BYTES).enforce();
            }
            byte[] line = format.encode(event);
            untilCheck -= line.length;
            out.write(line);
        } catch (IOException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public void close() throws IOException {
        var open = out;
        out = null;
        if (open != null) {
            open.close();
        }
    }
}
