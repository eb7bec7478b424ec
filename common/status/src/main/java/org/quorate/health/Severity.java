package org.quorate.health;

import java.util.Locale;
import java.util.stream.Stream;

/** How bad a problem is, worst first. */
public enum Severity {
    /** A service is down or in danger. */
    CRITICAL,
    /** The nodes that may run the services cannot be asked, or cannot tell whether they could. */
    UNKNOWN,
    /** Services run, but something is broken or the next failure would not be survived. */
    WARNING,
    /** Something is under way and should end by itself. */
    BUSY,
    /** A limit of the design. It leaves the verdict alone. */
    NOTICE;

    /** As in the API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The verdict on a cluster whose worst problem is of this severity. */
    public String verdict() {
        return this == NOTICE ? "well" : text();
    }

    /** The inverse of {@link #text}. What a newer release may add counts as a warning. */
    static Severity of(String text) {
        return Stream.of(values()).filter(one -> one.text().equals(text)).findFirst().orElse(WARNING);
    }
}
