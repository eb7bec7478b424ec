package org.quorate.dlm.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.wire.Frame;
import org.quorate.wire.Hello;

/**
 * The outgoing messages to one node. Those of the current epoch are kept until the node confirms them, and are sent
 * again after a reconnect; the receiver drops duplicates by their sequence numbers.
 */
final class PeerLink {
    private static final long FIRST_PAUSE_MILLIS = 5;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** For connecting, the handshake and the first confirmation together. */
    private static final Duration OPENING_LIMIT = Duration.ofSeconds(12);

    private final Reactor reactor;
    private final Hello self;
    private final Supplier<String> name;
    private final Consumer<FrameChannel> dialer;
    private final ArrayDeque<SequencedMessage> unsent = new ArrayDeque<>();
    private final ArrayDeque<SequencedMessage> unconfirmed = new ArrayDeque<>();

    /** The connection that is open, being opened or about to be; null if there is none. */
    private Outgoing connection;
    private long pauseMillis;
    private long epoch;
    private long lastSequence;

    /**
     * Creates a link that connects when it has something to send.
     *
     * @param name   the node's current name
     * @param dialer connects a channel to the node, or closes it
     */
    PeerLink(Reactor reactor, Hello self, Supplier<String> name, Consumer<FrameChannel> dialer) {
        this.reactor = reactor;
        this.self = self;
        this.name = name;
        this.dialer = dialer;
    }

    /** Sends a message. A new epoch discards those of the previous one. */
    void send(long newEpoch, PeerMessage message) {
        if (newEpoch != epoch) {
            epoch = newEpoch;
            lastSequence = 0;
            unsent.clear();
            unconfirmed.clear();
        }
        unsent.add(new SequencedMessage(epoch, ++lastSequence, message));
        if (connection == null) {
            connect(Duration.ZERO);
        } else {
            connection.drained();
        }
    }

    private void connect(Duration pause) {
        var attempt = new Outgoing();
        connection = attempt;
        reactor.schedule(pause, () -> dialer.accept(attempt));
        reactor.schedule(pause.plus(OPENING_LIMIT), () -> {
            if (!attempt.ready) {
                attempt.close();
            }
        });
    }

    void close() {
        unsent.clear();
        unconfirmed.clear();
        if (connection != null) {
            connection.close();
        }
    }

    private final class Outgoing extends FrameChannel {
        /** Whether the receiver has said what it already has. Nothing is sent before. */
        private boolean ready;

        Outgoing() {
            super(reactor, self);
        }

        @Override
        protected void opened(Hello other) throws IOException {
            if (!other.node().equals(name.get())) {
                throw new IOException(remoteAddress() + " answers as " + other.node() + ", not as " + name.get());
            }
        }

        @Override
        protected void received(Frame frame) throws IOException {
            var received = PeerLayout.PROTOCOL.events().message(frame);
            pauseMillis = 0;
            while (received.epoch() == epoch && !unconfirmed.isEmpty()
                    && unconfirmed.peek().sequence() <= received.sequence()) {
                unconfirmed.remove();
            }
            if (!ready) {
                ready = true;
                while (!unconfirmed.isEmpty()) {
                    unsent.addFirst(unconfirmed.removeLast());
                }
                drained();
            }
        }

        @Override
        protected void drained() {
            while (ready && !unsent.isEmpty() && isWritable()) {
                var next = unsent.remove();
                unconfirmed.add(next);
                var frame = PeerLayout.PROTOCOL.requests().frame(Frame.Kind.EVENT, 0, next);
                if (next.message().isUrgent()) {
                    send(frame);
                } else {
                    sendLazily(frame);
                }
            }
        }

        @Override
        protected void ended() {
            connection = null;
            if (!unsent.isEmpty() || !unconfirmed.isEmpty()) {
                pauseMillis = Math.clamp(2 * pauseMillis, FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
                connect(Duration.ofMillis(pauseMillis));
            }
        }
    }
}
