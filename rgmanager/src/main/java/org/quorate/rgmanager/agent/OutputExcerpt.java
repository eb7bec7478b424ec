package org.quorate.rgmanager.agent;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.quorate.cause.FailureCause;
import org.quorate.system.LogLimit;

/**
 * The beginning of an agent's or script's output, line by line, for the log. The rest is discarded, so endless output
 * fills neither the memory nor the disk.
 */
public final class OutputExcerpt extends OutputStream {
    /** How many bytes of a run are logged. */
    static final int MOST = LogLimit.HEAD_BYTES;

    private final Consumer<String> log;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int room = MOST;

    /** Gives each line to the log as soon as it is complete. */
    public OutputExcerpt(Consumer<String> log) {
        this.log = log;
    }

    @Override
    public void write(int one) {
        if (room == 0) {
            return;
        }
        room--;
        if (one != '\n') {
            line.write(one);
        }
        if (one == '\n' || room == 0) {
            logLine();
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length && room > 0; i++) {
            write(bytes[offset + i]);
        }
    }

    @Override
    public void close() {
        if (line.size() > 0) {
            logLine();
        }
    }

    private void logLine() {
        log.accept(plain(line.toString(StandardCharsets.UTF_8)) + (room == 0 ? " ... (the rest is not logged)" : ""));
        line.reset();
    }

    /** Without what no text has: grep(1) shows nothing of a log with one such letter. */
    private static String plain(String line) {
        return FailureCause.withoutColours(line).stripTrailing().replaceAll("[\\p{Cntrl}&&[^\t]]", "?");
    }
}
