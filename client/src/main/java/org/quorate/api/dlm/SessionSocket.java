package org.quorate.api.dlm;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.quorate.wire.Frame;
import org.quorate.wire.MalformedFrameException;

/**
 * A connection to dlmd for one reader and one writer at a time. It is non-blocking underneath, because an interrupt
 * would close a blocking channel and so release the locks of all threads.
 */
final class SessionSocket implements Closeable {
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final long FULL_PAUSE_NANOS = 100_000;

    private final SocketChannel channel;
    private final Selector selector;
    private final ByteBuffer input = ByteBuffer.allocateDirect(BUFFER_BYTES);

    SessionSocket(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        try {
            selector = Selector.open();
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    void send(Frame frame) throws IOException {
        var bytes = frame.bytes();
        while (bytes.hasRemaining()) {
            if (channel.write(bytes) == 0) {
                LockSupport.parkNanos(FULL_PAUSE_NANOS);
            }
        }
    }

    /** Waits for input and returns the complete frames; possibly none, as after an interrupt. */
    List<Frame> receive() throws IOException {
        try {
            selector.select(_ -> { });
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            throw new IOException("the session is closed", closed);
        }
        if (channel.read(input) < 0) {
            throw new EOFException("dlmd closed the connection");
        }
        var frames = new ArrayList<Frame>(2);
        input.flip();
        while (input.remaining() >= Integer.BYTES) {
            int length = input.getInt(input.position());
            if (length < 0 || length > BUFFER_BYTES - Integer.BYTES) {
                throw new MalformedFrameException("invalid frame length " + length);
            }
            if (input.remaining() < Integer.BYTES + length) {
                break;
            }
            var bytes = new byte[input.getInt()];
            input.get(bytes);
            frames.add(Frame.parse(bytes));
        }
        input.compact();
        return frames;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }
}
