package org.quorate.daemon;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lines for scripts that read a log file by RHCS's words and columns. They go to the file alone, each in RHCS's form,
 * beside a line of our own that says the same; the system's log has that form anyway.
 */
public final class ClassicLines {
    private static final String NAME = "org.quorate.classic";

    private ClassicLines() {}

    /** Whoever logs such lines. */
    public static Logger logger() {
        return LoggerFactory.getLogger(NAME);
    }

    static boolean isOne(ILoggingEvent event) {
        return NAME.equals(event.getLoggerName());
    }

    /** Keeps them out of where they do not belong. */
    static final class Without extends Filter<ILoggingEvent> {
        @Override
        public FilterReply decide(ILoggingEvent event) {
            return isOne(event) ? FilterReply.DENY : FilterReply.NEUTRAL;
        }
    }
}
