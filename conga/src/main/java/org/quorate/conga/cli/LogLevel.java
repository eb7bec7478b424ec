package org.quorate.conga.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** Whether this daemon logs debug messages. It can change without reopening the log, which only root may do. */
public record LogLevel(boolean debug) {
    private static final String LOGGER = "org.quorate";

    public static LogLevel current() {
        return new LogLevel(LoggerFactory.getLogger(LOGGER).isDebugEnabled());
    }

    public void apply() {
        ((Logger) LoggerFactory.getLogger(LOGGER)).setLevel(debug ? Level.DEBUG : Level.INFO);
    }
}
