package org.quorate.system;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;

/** The beginning of a child's output. A child that writes more gets a broken pipe. */
public final class CapturedOutput extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int mostBytes;

    /** Keeps up to so many bytes. */
    public CapturedOutput(int mostBytes) {
        this.mostBytes = mostBytes;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int room = mostBytes - kept.size();
        kept.write(bytes, offset, Math.min(length, room));
        if (length > room) {
            throw new IOException("more than " + mostBytes + " bytes of output");
        }
    }

    /** What was kept. */
    public String text(Charset charset) {
        return kept.toString(charset);
    }
}
