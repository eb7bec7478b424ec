package org.quorate.wire;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The asking side of a connection. Any thread may ask; events come on the one thread that reads.
 *
 * @param <Q> requests
 * @param <R> replies
 * @param <E> events
 */
public final class FrameClient<Q, R, E> implements Closeable {
    /** The system connects to a daemon that is stopped, too; one that runs says who it is at once. */
    private static final Duration GREETING_LIMIT = Duration.ofSeconds(10);

    private final Connection connection;
    private final Protocol<Q, R, E> protocol;
    private final Hello server;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, CompletableFuture<Frame>> awaited = new ConcurrentHashMap<>();
    private volatile boolean ended;

    private FrameClient(Connection connection, Protocol<Q, R, E> protocol, Hello server) {
        this.connection = connection;
        this.protocol = protocol;
        this.server = server;
    }

    /**
     * What is done about what the server says unasked. Called by the one thread that reads.
     *
     * @param <E> events
     */
    public interface Listener<E> {
        /** The server tells something. */
        void told(E event);

        /** The connection is over; nothing more comes. Called once, also after {@link FrameClient#close}. */
        default void ended(String why) {}

        /** For clients that only ask. */
        static <E> Listener<E> none() {
            return event -> { };
        }
    }

    /**
     * Speaks to a daemon of this node.
     *
     * @throws SocketTimeoutException when one is there that hangs, or is stopped
     * @throws IOException            when no daemon listens there
     */
    public static <Q, R, E> FrameClient<Q, R, E> local(
            Path socket, Protocol<Q, R, E> protocol, Hello self, Listener<E> listener) throws IOException {
        return local(socket, protocol, self, listener, GREETING_LIMIT);
    }

    /** The same, with a limit for the greeting. */
    public static <Q, R, E> FrameClient<Q, R, E> local(Path socket, Protocol<Q, R, E> protocol, Hello self,
            Listener<E> listener, Duration limit) throws IOException {
        var channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        var connection = Connection.over(channel);
        // A thread of the system's: it needs no other to tell it that something has come, and it ends with the
        // connection. The threads that virtual ones rely on never do, and a JVM in which one waits in the kernel takes
        // 300 ms to end, which is more than all else that a command does.
        return greet(connection, protocol, () -> {
            // Waits, too: the system connects no more than some fifty to a daemon that is stopped.
            channel.connect(UnixDomainSocketAddress.of(socket));
            return Greeting.exchange(connection, self);
        }, listener, Thread.ofPlatform().daemon(), limit);
    }

    /**
     * Speaks over a connection that is made already.
     *
     * @throws IOException when the other side is of another cluster or gone
     */
    public static <Q, R, E> FrameClient<Q, R, E> over(
            Connection connection, Protocol<Q, R, E> protocol, Hello self, Listener<E> listener) throws IOException {
        return greet(connection, protocol, () -> Greeting.exchange(connection, self), listener, Thread.ofVirtual(),
                GREETING_LIMIT);
    }

    /** Reaches the server and learns who it is. */
    private interface Opening {
        Hello greet() throws IOException;
    }

    private static <Q, R, E> FrameClient<Q, R, E> greet(Connection connection, Protocol<Q, R, E> protocol,
            Opening opening, Listener<E> listener, Thread.Builder reader, Duration limit) throws IOException {
        var greeted = new CompletableFuture<FrameClient<Q, R, E>>();
        reader.start(() -> {
            try {
                var client = new FrameClient<>(connection, protocol, opening.greet());
                Thread.currentThread().setName("client-" + client.server.program());
                greeted.complete(client);
                client.read(listener);
            } catch (IOException failed) {
                greeted.completeExceptionally(failed);
            }
        });
        try {
            return greeted.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            connection.close();
            throw new SocketTimeoutException("connected, but no answer");
        } catch (ExecutionException failed) {
            connection.close();
            throw (IOException) failed.getCause();
        } catch (InterruptedException interrupted) {
            connection.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the greeting", interrupted);
        }
    }

    /** What the server said of itself. */
    public Hello server() {
        return server;
    }

    /** Whether the connection still stands, as far as is known. */
    public boolean isOpen() {
        return !ended;
    }

    /**
     * Asks, and waits for the reply of the request's own type.
     *
     * @throws RefusedException when it is refused or declined
     * @throws IOException      when the server is gone, or does not answer in time
     */
    @SuppressWarnings("unchecked")
    public <A extends R> A ask(Asks<A> request, Duration limit) throws IOException, RefusedException {
        R reply = call((Q) request, limit);
        var type = request.replyType();
        if (type.isInstance(reply)) {
            return type.cast(reply);
        } else if (reply instanceof Declining declining) {
            throw new RefusedException(declining.refusal());
        }
        throw new IOException("unexpected reply from " + server.program());
    }

    /**
     * Asks and waits for the answer.
     *
     * @throws RefusedException when it is refused
     * @throws IOException      when the server is gone, or does not answer in time
     */
    public R call(Q request, Duration limit) throws IOException, RefusedException {
        var answer = new CompletableFuture<Frame>();
        send(request, answer);
        try {
            var frame = answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (frame.kind() == Frame.Kind.ERROR) {
                throw new RefusedException(Cbor.read(frame.payload(), Refused.class));
            }
            return protocol.replies().message(frame);
        } catch (TimeoutException silent) {
            throw new IOException(server.program() + " did not answer within " + limit.toSeconds() + " s", silent);
        } catch (ExecutionException gone) {
            throw new IOException(gone.getCause().getMessage(), gone);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + server.program(), interrupted);
        }
    }

    /**
     * Asks; {@code then} is called with the answer by the thread that reads, or with the exception that
     * {@link #call} would have thrown. For shells, whose event queue takes the answer as an event.
     */
    public void call(Q request, Consumer<R> then, Consumer<Exception> otherwise) {
        // Attached before sending: else a quick answer would be handled on this thread, after later events.
        var answer = new CompletableFuture<Frame>();
        answer.whenComplete((frame, failure) -> {
            if (failure != null) {
                otherwise.accept(new IOException(failure.getMessage(), failure));
                return;
            }
            try {
                if (frame.kind() == Frame.Kind.ERROR) {
                    otherwise.accept(new RefusedException(Cbor.read(frame.payload(), Refused.class)));
                } else {
                    then.accept(protocol.replies().message(frame));
                }
            } catch (MalformedFrameException malformed) {
                otherwise.accept(malformed);
            }
        });
        try {
            send(request, answer);
        } catch (IOException gone) {
            answer.completeExceptionally(gone);
        }
    }

    /**
     * Tells the server something that awaits no answer.
     *
     * @throws IOException when the server is gone
     */
    public void tell(Q message) throws IOException {
        connection.send(protocol.requests().frame(Frame.Kind.EVENT, 0, message));
    }

    private void send(Q request, CompletableFuture<Frame> answer) throws IOException {
        long id = lastId.incrementAndGet();
        awaited.put(id, answer);
        // Looked at after the put: either the reader finds this question, or we find that it has ended.
        if (ended) {
            awaited.remove(id);
            throw new EOFException(server.program() + " closed the connection");
        }
        try {
            connection.send(protocol.requests().frame(Frame.Kind.REQUEST, id, request));
        } catch (IOException gone) {
            awaited.remove(id);
            throw gone;
        }
    }

    private void read(Listener<E> listener) {
        String why = server.program() + " closed the connection";
        // Ended here: whoever is told that it is over need not do so, and a daemon that goes on keeps no socket of it.
        try (connection) {
            for (var next = connection.receive(); next.isPresent(); next = connection.receive()) {
                var frame = next.get();
                switch (frame.kind()) {
                    case REPLY, ERROR -> answer(frame);
                    case EVENT -> listener.told(protocol.events().message(frame));
                    case PING -> { /* it kept the connection alive, that is all */ }
                    case REQUEST -> throw new MalformedFrameException("protocol error: the server sent a request");
                }
            }
        } catch (ClosedChannelException closedHere) {
            why = "the connection to " + server.program() + " was closed here";
        } catch (IOException gone) {
            why = server.program() + ": " + gone.getMessage();
        } finally {
            end(why, listener);
        }
    }

    private void answer(Frame frame) {
        var answer = awaited.remove(frame.id());
        if (answer != null) {
            answer.complete(frame);
        }
    }

    private void end(String why, Listener<E> listener) {
        ended = true;
        for (long id : awaited.keySet()) {
            var unanswered = awaited.remove(id);
            if (unanswered != null) {
                unanswered.completeExceptionally(new EOFException(why));
            }
        }
        listener.ended(why);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
