package org.quorate.wire.server;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.quorate.system.Paths;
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
 * The socket on which a daemon answers status queries of any local user. It shares no queue and no limit with root's
 * socket, and bounds all that a client can cause: connections, memory, work for the daemon, and log lines.
 *
 * @param <Q> requests
 * @param <R> replies
 * @param <E> events, which it never sends
 */
public final class ReadOnlyServer<Q, R, E> implements Closeable {
    static final int CONNECTIONS = 32;
    static final int REQUEST_BYTES = 1024;
    /** Requests that the daemon works on at a time. */
    static final int IN_PROGRESS = 4;
    /** Replies above {@link #LARGE_BYTES} that may wait for their readers. */
    static final int LARGE_REPLIES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ReadOnlyServer.class);
    /** Less than this fits into a socket's buffer. */
    private static final int LARGE_BYTES = 128 * 1024;
    /** The cost of a connection, of a request, and of each {@link #UNIT_BYTES} of a reply. */
    private static final Duration UNIT = Duration.ofMillis(5);
    private static final int UNIT_BYTES = 8 * 1024;
    private static final Duration BURST = Duration.ofSeconds(2);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);
    private static final Refused DENIED = new Refused("EACCES", "Permission denied", "run the command as root");

    private final Acceptor acceptor;
    private final Protocol<Q, R, E> protocol;
    private final Hello self;
    private final FrameServer.Handler<Q, R, E> handler;
    private final Access<Q, R> access;
    private final ClientSlots connections = new ClientSlots(CONNECTIONS);
    private final ClientSlots largeReplies = new ClientSlots(LARGE_REPLIES);
    private final Semaphore inProgress = new Semaphore(IN_PROGRESS, true);
    private final Pace arrivals = new Pace(BURST);
    private final Pace requests = new Pace(BURST);

    /**
     * The part of a protocol that is open to all users.
     *
     * @param <Q> requests
     * @param <R> replies
     */
    public interface Access<Q, R> {
        /** Whether anybody may ask this. It must change nothing, and be answered exactly once. */
        boolean allows(Q request);

        /** The reply without anything that may hold a secret. */
        R redact(R reply);
    }

    private ReadOnlyServer(Acceptor acceptor, Protocol<Q, R, E> protocol, Hello self,
            FrameServer.Handler<Q, R, E> handler, Access<Q, R> access) {
        this.acceptor = acceptor;
        this.protocol = protocol;
        this.self = self;
        this.handler = handler;
        this.access = access;
    }

    /** Opens both sockets of the daemon that {@code self} names: root's, and this one. */
    public static <Q, R, E> Closeable openBoth(Paths paths, Protocol<Q, R, E> protocol, Hello self,
            FrameServer.Handler<Q, R, E> handler, Access<Q, R> access) throws IOException {
        var own = FrameServer.open(LocalAcceptor.at(paths.socket(self.program())), protocol, self, handler);
        var path = paths.readOnlySocket(self.program());
        try {
            var server = new ReadOnlyServer<>(LocalAcceptor.at(path, "rw-rw-rw-"), protocol, self, handler, access);
            // Not virtual: looking up a user's name may hang, and would hold a carrier thread that the daemon needs.
            Thread.ofPlatform().daemon().name("accept-" + path.getFileName()).start(server::accept);
            return () -> {
                try (own) {
                    server.close();
                }
            };
        } catch (IOException failed) {
            LOG.warn("only root can see the status: cannot open {}: {}", path, failed.getMessage());
            return own;
        }
    }

    private void accept() {
        try {
            while (acceptor.isOpen()) {
                arrivals.pay(UNIT);
                acceptOne();
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            connections.interruptAll();
        }
    }

    private void acceptOne() throws InterruptedException {
        try {
            var arrival = acceptor.next();
            var caller = new Session.Caller(arrival.caller().user(), false);
            var thread = Thread.ofVirtual().name("read-" + acceptor.name()).unstarted(() -> serve(arrival, caller));
            connections.take(thread, caller.user());
            thread.start();
        } catch (IOException closedOrOutOfDescriptors) {
            Thread.sleep(FrameServer.PAUSE);
        }
    }

    /** Reads the next request only when the last reply is written, so nothing queues up. */
    private void serve(Acceptor.Arrival arrival, Session.Caller caller) {
        try (var connection = arrival.handshake()) {
            connection.send(Greeting.of(self));
            Greeting.check(receive(connection), self);
            while (acceptor.isOpen()) {
                var request = receive(connection);
                // The name that a client gives itself could end up in the log.
                var session = new Session<>(connection, protocol.replies(), protocol.events(), Hello.of("a user"),
                        caller);
                send(connection, answerInTurn(session, request), caller);
            }
        } catch (IOException | ExecutionException | InterruptedException ended) {
            // Not even as a debug line: a user could fill the disk with them.
            return;
        } finally {
            connections.release(Thread.currentThread());
        }
    }

    private static Frame receive(Connection connection) throws IOException {
        return connection.receive(REQUEST_BYTES).orElseThrow(EOFException::new);
    }

    private void send(Connection connection, Frame reply, Session.Caller caller) throws IOException {
        try {
            if (reply.payload().length > LARGE_BYTES) {
                largeReplies.take(Thread.currentThread(), caller.user());
            }
            connection.send(reply);
        } finally {
            largeReplies.release(Thread.currentThread());
        }
    }

    /** In a thread of its own, so that a request counts until it is answered and paid for, even if its client goes. */
    private Frame answerInTurn(Session<R, E> session, Frame request) throws InterruptedException, ExecutionException {
        inProgress.acquire();
        var task = new FutureTask<>(() -> {
            try {
                requests.pay(UNIT);
                var reply = answer(session, request);
                requests.pay(UNIT.multipliedBy(reply.payload().length / UNIT_BYTES));
                return reply;
            } finally {
                inProgress.release();
            }
        });
        Thread.ofVirtual().name("answer-" + acceptor.name()).start(task);
        return task.get();
    }

    private Frame answer(Session<R, E> session, Frame frame) throws IOException, InterruptedException {
        if (frame.kind() != Frame.Kind.REQUEST || frame.id() == 0) {
            throw new MalformedFrameException("not a request");
        }
        if (!protocol.requests().has(frame)) {
            return refusal(session, frame, Refused.UNKNOWN);
        }
        var request = protocol.requests().message(frame);
        if (!access.allows(request)) {
            return refusal(session, frame, DENIED);
        }
        var reply = replyTo(session, frame.id(), request);
        return protocol.replies().frame(Frame.Kind.REPLY, frame.id(), access.redact(protocol.replies().message(reply)));
    }

    private Frame refusal(Session<R, E> session, Frame request, Refused why) throws InterruptedException {
        session.refuse(request.id(), why);
        return session.next(Duration.ZERO).orElseThrow();
    }

    private Frame replyTo(Session<R, E> session, long id, Q request) throws IOException, InterruptedException {
        handler.opened(session);
        try {
            handler.received(session, id, request);
            return session.next(ANSWER_LIMIT).filter(one -> one.kind() == Frame.Kind.REPLY)
                    .orElseThrow(() -> new IOException("no reply"));
        } finally {
            handler.closed(session);
        }
    }

    @Override
    public void close() throws IOException {
        acceptor.close();
        connections.interruptAll();
    }
}
