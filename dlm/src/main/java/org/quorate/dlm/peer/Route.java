package org.quorate.dlm.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.wire.Frame;
import org.quorate.wire.Hello;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to one node over one of the two links. It is opened again for as long as it is wanted. */
final class Route {
    /** Replaces {@code OPENING_LIMIT} until one connection has worked: on a loaded node the first handshake is slow. */
    static final Duration FIRST_OPENING_LIMIT = Duration.ofSeconds(45);

    private static final Logger LOG = LoggerFactory.getLogger(Route.class);
    private static final long FIRST_PAUSE_MILLIS = 5;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** For connecting, the handshake and the first confirmation together. */
    private static final Duration OPENING_LIMIT = Duration.ofSeconds(12);
    /** A handshake that takes longer is logged. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    private final Reactor reactor;
    private final Hello self;
    private final int link;
    private final Owner owner;

    /** The connection that is open, being opened or about to be; null if there is none. */
    private Outgoing connection;
    private long pauseMillis;
    private boolean hasWorked;
    /** The faults logged since the route last worked; each is logged once. */
    private final Set<LinkState> logged = EnumSet.noneOf(LinkState.class);

    /** The user of a route. */
    interface Owner {
        /** The node's current name. */
        String node();

        boolean hasTwoLinks();

        /** Whether a connection that has ended is to be opened again. */
        boolean wants(Route route);

        /** Connects a channel to the node on link 1 or 2, or closes it. */
        void dial(int link, FrameChannel connection);

        void confirmed(SequencedMessage.Received received);

        /** An attempt has come this far. */
        void entered(Route route, LinkState state);

        void drained(Route route);

        void ended(Route route);
    }

    Route(Reactor reactor, Hello self, int link, Owner owner) {
        this.reactor = reactor;
        this.self = self;
        this.link = link;
        this.owner = owner;
    }

    /** Connects, unless that is done or under way. */
    void open() {
        if (connection == null) {
            connect(Duration.ZERO);
        }
    }

    private void connect(Duration pause) {
        var attempt = new Outgoing();
        connection = attempt;
        reactor.schedule(pause, () -> owner.dial(link, attempt));
        reactor.schedule(pause.plus(openingLimit()), () -> {
            if (!attempt.ready) {
                attempt.close();
            }
        });
    }

    private Duration openingLimit() {
        return hasWorked ? OPENING_LIMIT : FIRST_OPENING_LIMIT;
    }

    boolean isReady() {
        return connection != null && connection.ready;
    }

    boolean isHandshaking() {
        return connection != null && connection.state == LinkState.HANDSHAKING;
    }

    boolean isWritable() {
        return isReady() && connection.isWritable();
    }

    /** Only while it {@link #isWritable}. */
    void send(SequencedMessage next) {
        var frame = PeerLayout.PROTOCOL.requests().frame(Frame.Kind.EVENT, 0, next);
        if (next.message().isUrgent()) {
            connection.send(frame);
        } else {
            connection.sendLazily(frame);
        }
    }

    /** Counts a tick, and pings if one is due; the probe of the connection, if that is ready. */
    Optional<RouteProbe> tick() {
        if (!isReady()) {
            return Optional.empty();
        }
        if (connection.probe.tick()) {
            connection.send(new Frame(Frame.Kind.PING, 0, 0, new byte[0]));
        }
        return Optional.of(connection.probe);
    }

    /** Closes a connection that gets no answer. */
    void giveUp() {
        logOnce(LinkState.NO_ANSWER);
        close();
    }

    /** Closes the connection; another follows if it is wanted. */
    void close() {
        if (connection != null) {
            connection.close();
        }
    }

    private void logOnce(LinkState fault) {
        if (logged.add(fault)) {
            LOG.warn("cannot reach dlmd of {}: {}", target(), fault.text());
        }
    }

    private String target() {
        return owner.node() + (owner.hasTwoLinks() ? " on link " + link : "");
    }

    private final class Outgoing extends FrameChannel {
        private final RouteProbe probe = new RouteProbe();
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
            owner.entered(Route.this, next);
        }

        @Override
        protected void opened(Hello other) throws IOException {
            if (!other.node().equals(owner.node())) {
                throw new IOException(remoteAddress() + " answers as " + other.node() + ", not as " + owner.node());
            }
        }

        @Override
        protected void received(Frame frame) throws IOException {
            owner.confirmed(PeerLayout.PROTOCOL.events().message(frame));
            probe.answered();
            pauseMillis = 0;
            if (!ready) {
                ready = true;
                hasWorked = true;
                if (!logged.isEmpty()) {
                    LOG.info("connected to dlmd of {}", target());
                    logged.clear();
                }
                enter(LinkState.CONNECTED);
            }
        }

        @Override
        protected void drained() {
            owner.drained(Route.this);
        }

        @Override
        protected void ended() {
            connection = null;
            owner.ended(Route.this);
            if (owner.wants(Route.this)) {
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
