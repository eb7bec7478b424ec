package org.quorate.conga.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.zip.Deflater;

/** A server-sent event, encoded and compressed once for all its readers. */
public final class ServerEvent {
    final byte[] plain;
    /** Deflate blocks that refer to no earlier data and end at a byte, so that they fit anywhere in a stream. */
    final byte[] deflated;

    public ServerEvent(String name, Object data) {
        plain = ("event: " + name + "\ndata: " + new String(Json.bytes(data), UTF_8) + "\n\n").getBytes(UTF_8);
        var blocks = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
            deflater.setInput(plain);
            var buffer = new byte[4096];
            int count;
            do {
                count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                blocks.write(buffer, 0, count);
            } while (count == buffer.length);
        }
        deflated = blocks.toByteArray();
    }

    @Override
    public String toString() {
        return new String(plain, UTF_8);
    }
}
