package org.quorate.daemon;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.io.Closeable;
import java.io.IOException;

/** Where log lines go. Each call may hang, and each is made by the same thread. */
interface LogSink extends Closeable {
    /** Writes one line. */
    void write(ILoggingEvent event) throws IOException;

    @Override
    default void close() throws IOException {}
}
