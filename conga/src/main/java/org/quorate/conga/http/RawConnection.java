package org.quorate.conga.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TLS connection that does not speak HTTP, with blocking reads and writes. */
public final class RawConnection extends AbstractConnection {
    private static final Logger LOG = LoggerFactory.getLogger(RawConnection.class);

    private final Dialogue dialogue;
    private final StalledConnections stalled;
    private final ByteBuffer input = BufferUtil.allocate(4096);
    private volatile boolean writing;

    /** Serves a connection, which is closed afterwards. It must limit its own duration. */
    @FunctionalInterface
    public interface Dialogue {
        void serve(RawConnection connection) throws IOException, InterruptedException;
    }

    RawConnection(EndPoint end, Executor executor, Dialogue dialogue, StalledConnections stalled) {
        super(end, executor);
        this.dialogue = dialogue;
        this.stalled = stalled;
    }

    @Override
    public void onOpen() {
        super.onOpen();
        var peer = getEndPoint().getRemoteSocketAddress();
        Thread.ofVirtual().name("raw-" + peer).start(() -> {
            try (var _ = stalled.serving(peer)) {
                dialogue.serve(this);
            } catch (IOException | InterruptedException ended) {
                LOG.debug("{}: {}", peer, ended.getMessage());
            } finally {
                close();
            }
        });
    }

    @Override
    public void onFillable() {
        throw new IllegalStateException("read registers its own callback");
    }

    @Override
    public boolean onIdleExpired(TimeoutException timeout) {
        return getEndPoint().isFillInterested() || writing;
    }

    public X509Certificate certificate() {
        return getEndPoint().getSslSessionData().peerCertificates()[0];
    }

    public String address() {
        return ((InetSocketAddress) getEndPoint().getRemoteSocketAddress()).getAddress().getHostAddress();
    }

    /** The next byte; an {@code EOFException} at the end. */
    public int read() throws IOException {
        while (!input.hasRemaining()) {
            BufferUtil.clear(input);
            int count = getEndPoint().fill(input);
            if (count < 0) {
                throw new EOFException("closed by the client");
            }
            if (count == 0) {
                try (var readable = Blocker.callback()) {
                    getEndPoint().fillInterested(readable);
                    readable.block();
                }
            }
        }
        return input.get() & 0xff;
    }

    public void write(String text) throws IOException {
        writing = true;
        try (var written = Blocker.callback()) {
            getEndPoint().write(written, UTF_8.encode(text));
            written.block();
        } finally {
            writing = false;
        }
    }
}
