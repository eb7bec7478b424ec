package org.quorate.conga.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/** A response of server-sent events. It uses gzip if it may: encryption is most of the cost of many streams. */
public final class EventStream {
    /** RFC 1952: deflate, without name or time. */
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 3};
    private static final byte[] EMPTY_LAST_BLOCK = {3, 0};

    private final Exchange call;
    private final boolean gzip;
    private final CRC32 checksum = new CRC32();
    private int sizeBytes;

    public EventStream(Exchange call) throws IOException {
        this.call = call;
        gzip = call.header("Accept-Encoding").contains("gzip");
        call.respondWith("Content-Type", "text/event-stream");
        call.respondWith("X-Accel-Buffering", "no");
        if (gzip) {
            call.respondWith("Content-Encoding", "gzip");
            call.stream(GZIP_HEADER);
        }
    }

    /** Sends an event at once. */
    public void send(ServerEvent event) throws IOException {
        checksum.update(event.plain);
        sizeBytes += event.plain.length;
        call.stream(gzip ? event.deflated : event.plain);
    }

    /** Ends a stream that has not failed. */
    public void finish() throws IOException {
        if (gzip) {
            call.stream(ByteBuffer.allocate(10).order(ByteOrder.LITTLE_ENDIAN).put(EMPTY_LAST_BLOCK)
                    .putInt((int) checksum.getValue()).putInt(sizeBytes).array());
        }
    }
}
