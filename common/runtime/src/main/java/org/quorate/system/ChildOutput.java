package org.quorate.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * An output pipe of a child, and where its bytes go. Only bytes that are there already are read: a blocking read would
 * wait for every process that holds the pipe, and closing the pipe would wait for that read.
 */
final class ChildOutput {
    private final InputStream pipe;
    private final OutputStream sink;
    private boolean closed;

    ChildOutput(InputStream pipe, OutputStream sink) {
        this.pipe = pipe;
        this.sink = sink;
    }

    /** Copies what the pipe holds now, and returns whether that was anything. A sink that throws closes the pipe. */
    boolean copyAvailable() {
        try {
            byte[] bytes = closed ? new byte[0] : pipe.readNBytes(pipe.available());
            if (bytes.length > 0) {
                sink.write(bytes);
            }
            return bytes.length > 0;
        } catch (IOException refused) {
            close();
            return false;
        }
    }

    void close() {
        if (closed) {
            return;
        }
        try (pipe; sink) {
            closed = true;
        } catch (IOException failed) {
            // The child's exit status counts, whatever becomes of its output.
            closed = true;
        }
    }
}
