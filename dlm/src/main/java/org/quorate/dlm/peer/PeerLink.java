package org.quorate.dlm.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.wire.Frame;
import org.quorate.wire.Hello;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing messages to one node. Those of the current epoch are kept until the node confirms them, and are sent
 * again after a reconnect; the receiver drops duplicates by their sequence numbers.
 */
final class PeerLink {
    /** Replaces {@code OPENING_LIMIT} until one connection has worked: on a loaded node the first handshake is slow. */
    static final Duration FIRST_OPENING_LIMIT = Duration.ofSeconds(45);

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final long FIRST_PAUSE_MILLIS = 5;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** For connecting, the handshake and the first confirmation together. */
    private static final Duration OPENING_LIMIT = Duration.ofSeconds(12);
    /** A handshake that takes longer is logged. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    private final Reactor reactor;
    private final Hello self;
    private final Supplier<String> name;
    private final Consumer<FrameChannel> dialer;
    private final Consumer<LinkState> states;
    private final ArrayDeque<SequencedMessage> unsent = new ArrayDeque<>();
    private final ArrayDeque<SequencedMessage> unconfirmed = new ArrayDeque<>();

    /** The connection that is open, being opened or about to be; null if there is none. */
    private Outgoing connection;
    private long pauseMillis;
    private long epoch;
    private long lastSequence;
    private boolean hasWorked;
    /** The faults logged since the link last worked; each is logged once. */
    private final Set<LinkState> logged = EnumSet.noneOf(LinkState.class);

    /**
     * Creates a link that connects when it has something to send.
     *
     * @param name   the node's current name
     * @param dialer connects a channel to the node, or closes it
     * @param states told how far each attempt comes
     */
    PeerLink(Reactor reactor, Hello self, Supplier<String> name, Consumer<FrameChannel> dialer,
            Consumer<LinkState> states) {
        this.states = states;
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
        reactor.schedule(pause.plus(openingLimit()), () -> {
            if (!attempt.ready) {
                attempt.close();
            }
        });
    }

    private Duration openingLimit() {
        return hasWorked ? OPENING_LIMIT : FIRST_OPENING_LIMIT;
    }

    private void logOnce(LinkState fault) {
        if (logged.add(fault)) {
            LOG.warn("cannot reach dlmd of {}: {}", name.get(), fault.text());
        }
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
        /** How far this attempt has come; null before its connect has ended. */
        private LinkState state;
        private boolean slow;

        Outgoing() {
            super(reactor, self);
        }

        @Override
        protected int admit() throws IOException {
            enter(LinkState.HANDSHAKING);
            reactor.schedule(SLOW, () -> {
                if (connection == this && !ready) {
                    slow = true;
                    logOnce(LinkState.HANDSHAKING);
                }
            });
            return super.admit();
        }

        @Override
        protected Duration greetingLimit() {
            return openingLimit();
        }

        @Override
        protected void unreachable(boolean timedOut) {
            enter(timedOut ? LinkState.NO_ANSWER : LinkState.REFUSED);
        }

        private void enter(LinkState next) {
            state = next;
            states.accept(next);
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
                hasWorked = true;
                if (!logged.isEmpty()) {
                    LOG.info("connected to dlmd of {}", name.get());
                    logged.clear();
                }
                while (!unconfirmed.isEmpty()) {
                    unsent.addFirst(unconfirmed.removeLast());
                }
                drained();
                enter(LinkState.CONNECTED);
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
                if (state == LinkState.HANDSHAKING && !slow) {
                    enter(LinkState.CLOSED);
                }
                // A few quick failures are normal when a dlmd exits: the epoch without it is on its way.
                if (state == LinkState.NO_ANSWER || state != null && pauseMillis == LONGEST_PAUSE_MILLIS) {
                    logOnce(state);
                }
                pauseMillis = Math.clamp(2 * pauseMillis, FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
                connect(Duration.ofMillis(pauseMillis));
            }
        }
    }
}
