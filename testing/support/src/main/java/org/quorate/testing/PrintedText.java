package org.quorate.testing;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A command's captured output. */
public final class PrintedText extends PrintStream {
    private final ByteArrayOutputStream bytes;

    /** Empty at first. */
    public PrintedText() {
        this(new ByteArrayOutputStream());
    }

    private PrintedText(ByteArrayOutputStream bytes) {
        super(bytes, true, StandardCharsets.UTF_8);
        this.bytes = bytes;
    }

    /** All that was printed. */
    public String text() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Forgets what was printed. */
    public void clear() {
        bytes.reset();
    }
}
