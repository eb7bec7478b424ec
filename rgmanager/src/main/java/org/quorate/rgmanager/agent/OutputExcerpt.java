package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.io.Reader;
import java.util.function.Consumer;

/**
 * An excerpt of an agent's or script's output, for the log: its beginning, which tells where to look. Who says the same
 * for ever fills neither the memory nor the disk.
 */
public final class OutputExcerpt {
    /** How many characters of a run are logged. */
    static final int MOST = 1 << 14;

    private OutputExcerpt() {}

    /**
     * Hears to the end, so that nobody waits for being heard.
     *
     * @param log takes each line as soon as it is there
     */
    public static void of(Reader output, Consumer<String> log) throws IOException {
        var line = new StringBuilder();
        int room = MOST;
        for (int c = output.read(); c >= 0; c = output.read()) {
            if (room == 0) {
                continue;
            }
            room--;
            if (c != '\n') {
                line.append((char) c);
            }
            if (c == '\n' || room == 0) {
                log.accept(plain(line.toString()) + (room == 0 ? " ... (the rest is not logged)" : ""));
                line.setLength(0);
            }
        }
        if (!line.isEmpty()) {
            log.accept(plain(line.toString()));
        }
    }

    /** Without what no text has: grep(1) shows nothing of a log with one such letter. */
    static String plain(String line) {
        return line.stripTrailing().replaceAll("[\\p{Cntrl}&&[^\t]]", "?");
    }
}
