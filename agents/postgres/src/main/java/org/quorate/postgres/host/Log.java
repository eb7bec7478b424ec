package org.quorate.postgres.host;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The supervisor's lines in the server's log, which is its standard error. */
public final class Log {
    private Log() {}

    /** Writes one line. */
    public static void write(String text) {
        System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " supervisor: " + text);
    }
}
