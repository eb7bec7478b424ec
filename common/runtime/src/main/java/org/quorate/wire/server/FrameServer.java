package org.quorate.wire.server;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.quorate.wire.Connection;
import org.quorate.wire.Frame;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes connections at one acceptor and hands what they ask to one {@link Handler}. Two virtual threads a connection,
 * one that reads and one that writes; all of them end with {@link #close}, which lets them write what was said before.
 *
 * @param <Q> requests
 * @param <R> replies
 * @param <E> events
 */
public final class FrameServer<Q, R, E> implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FrameServer.class);

    /** What a daemon that ends waits for clients to take its last words: who reads has them at once. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    /** Between two attempts to take a connection while that fails. */
    public static final Duration PAUSE = Duration.ofMillis(100);

    private final Acceptor acceptor;
    private final Protocol<Q, R, E> protocol;
    private final Hello self;
    private final Handler<Q, R, E> handler;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final Map<Session<R, E>, Thread> writers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * What is done about connections and requests. Called by the connections' own threads: whoever has a core puts an
     * event into its event queue here.
     *
     * @param <Q> requests
     * @param <R> replies
     * @param <E> events
     */
    public interface Handler<Q, R, E> {
        /** A client is there and has said who it is. */
        default void opened(Session<R, E> session) {}

        /**
         * A client asks. It is answered with {@code session.reply(id, ...)} or {@code session.refuse(id, ...)}, now or
         * later, by any thread; id 0 is a message that awaits no answer.
         */
        void received(Session<R, E> session, long id, Q request);

        /** A client is gone; called once for each that was opened. */
        default void closed(Session<R, E> session) {}
    }

    private FrameServer(Acceptor acceptor, Protocol<Q, R, E> protocol, Hello self, Handler<Q, R, E> handler) {
        this.acceptor = acceptor;
        this.protocol = protocol;
        this.self = self;
        this.handler = handler;
    }

    /** Opens for business: from now on {@code handler} is called. */
    public static <Q, R, E> FrameServer<Q, R, E> open(
            Acceptor acceptor, Protocol<Q, R, E> protocol, Hello self, Handler<Q, R, E> handler) {
        var server = new FrameServer<>(acceptor, protocol, self, handler);
        Thread.ofVirtual().name("accept-" + acceptor.name()).start(server::accept);
        return server;
    }

    private void accept() {
        boolean failing = false;
        while (!closed) {
            try {
                var arrival = acceptor.next();
                Thread.ofVirtual().name("read-" + acceptor.name()).start(() -> serve(arrival));
                failing = false;
            } catch (IOException failed) {
                if (closed || !acceptor.isOpen()) {
                    return;
                }
                if (!failing) {
                    LOG.warn("{}: cannot accept a connection: {}; retrying", acceptor.name(),
                            failed.getMessage());
                }
                failing = true;
                // Who waits at the acceptor keeps waiting: without file descriptors left each attempt fails at once.
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void serve(Acceptor.Arrival arrival) {
        try (var connection = arrival.handshake()) {
            open.add(connection);
            try {
                if (!closed) {
                    var client = Greeting.exchange(connection, self);
                    converse(connection, new Session<>(connection, protocol.replies(), protocol.events(), client,
                            arrival.caller()));
                }
            } finally {
                open.remove(connection);
            }
        } catch (MalformedFrameException malformed) {
            LOG.warn("{}: connection closed: {}", acceptor.name(), malformed.getMessage());
        } catch (IOException gone) {
            LOG.debug("{}: connection ended: {}", acceptor.name(), gone.getMessage());
        }
    }

    private void converse(Connection connection, Session<R, E> session) throws IOException {
        var writer = Thread.ofVirtual().name("write-" + acceptor.name()).start(session::write);
        writers.put(session, writer);
        handler.opened(session);
        try {
            for (var next = connection.receive(); next.isPresent(); next = connection.receive()) {
                var frame = next.get();
                switch (frame.kind()) {
                    case REQUEST -> deliver(session, frame.id(), frame);
                    case EVENT -> deliver(session, 0, frame);
                    case PING -> { /* it kept the connection alive, that is all */ }
                    case REPLY, ERROR -> throw new MalformedFrameException("protocol error: the client sent a reply");
                }
            }
        } finally {
            writer.interrupt();
            writers.remove(session);
            handler.closed(session);
        }
    }

    private void deliver(Session<R, E> session, long id, Frame frame) throws MalformedFrameException {
        if (protocol.requests().has(frame)) {
            handler.received(session, id, protocol.requests().message(frame));
        } else {
            session.refuse(id, Refused.UNKNOWN);
        }
    }

    @Override
    public void close() throws IOException {
        // In this order: who is turned away finds no acceptor any more, and takes the daemon for gone.
        acceptor.close();
        closed = true;
        finishWriting();
        for (var connection : open) {
            connection.close();
        }
    }

    private void finishWriting() {
        long deadline = System.nanoTime() + LAST_WORDS.toNanos();
        writers.keySet().forEach(Session::last);
        try {
            for (var writer : writers.values()) {
                writer.join(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
