package org.quorate.cause;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The end of a program's output, which may be endless. Thread-safe. */
public final class OutputTail extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int leastBytes;
    /** Whether the beginning of the output is gone. */
    private boolean cut;

    /** Keeps at least so many bytes, and at most twice as many. */
    public OutputTail(int leastBytes) {
        this.leastBytes = leastBytes;
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        kept.write(bytes, offset, length);
        if (kept.size() > 2 * leastBytes) {
            var all = kept.toByteArray();
            kept.reset();
            kept.write(all, all.length - leastBytes, leastBytes);
            cut = true;
        }
    }

    /** Adds a line of the caller's own. */
    public void writeLine(String line) {
        var bytes = ("\n" + line + "\n").getBytes(StandardCharsets.UTF_8);
        write(bytes, 0, bytes.length);
    }

    /** All that is kept. */
    public synchronized byte[] bytes() {
        return kept.toByteArray();
    }

    /**
     * The whole lines. A part of a line is left out, because half a password in it would not be recognized.
     *
     * @param killed whether the program may have been stopped in the middle of its last line
     */
    public synchronized String text(boolean killed) {
        String text = kept.toString(StandardCharsets.UTF_8);
        text = killed ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
        return !cut ? text : text.contains("\n") ? text.substring(text.indexOf('\n') + 1) : "";
    }
}
