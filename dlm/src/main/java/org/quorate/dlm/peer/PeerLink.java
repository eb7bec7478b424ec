package org.quorate.dlm.peer;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.wire.Hello;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing messages to one node. Those of the current epoch are kept until the node confirms them, and are sent
 * again after a reconnect; the receiver drops duplicates by their sequence numbers.
 *
 * <p>With a second link both routes stay open and are probed. Changing to the other is then a reconnect without a
 * handshake, so a needless change does no harm.
 */
final class PeerLink implements Route.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    private final Supplier<String> name;
    private final Dialer dialer;
    private final Consumer<LinkState> states;
    private final Route first;
    private final Route second;
    private final ArrayDeque<SequencedMessage> unsent = new ArrayDeque<>();
    private final ArrayDeque<SequencedMessage> unconfirmed = new ArrayDeque<>();

    /** The route that has been given all of {@link #unconfirmed}, if it is ready. */
    private Route active;
    private boolean twoLinks;
    private long epoch;
    private long lastSequence;

    /** Connects a channel to the node on link 1 or 2, or closes it. */
    interface Dialer {
        void dial(int link, FrameChannel connection);
    }

    /**
     * Creates a link that connects when it has something to send.
     *
     * @param name   the node's current name
     * @param states told how far each attempt comes
     */
    PeerLink(Reactor reactor, Hello self, Supplier<String> name, Dialer dialer, Consumer<LinkState> states) {
        this.states = states;
        this.name = name;
        this.dialer = dialer;
        first = new Route(reactor, self, 1, this);
        second = new Route(reactor, self, 2, this);
        active = first;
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
        first.open();
        drained(active);
    }

    /** Says whether there is a second link, or that its addresses have changed. */
    void useSecond(boolean available) {
        twoLinks = available;
        second.close();
        if (available) {
            first.open();
            second.open();
        }
    }

    /** Probes both routes and chooses one. To be called {@link RouteProbe#TICKS} times in a token timeout. */
    void tick() {
        if (!twoLinks) {
            return;
        }
        var standby = other(active);
        var inUse = active.tick();
        var spare = standby.tick();
        if (inUse.isEmpty() || spare.isEmpty()) {
            return;
        }
        if (inUse.get().yieldsTo(spare.get(), standby == first)) {
            activate(standby);
        } else if (spare.get().isDeadBeside(inUse.get())) {
            standby.giveUp();
        }
    }

    private Route other(Route route) {
        return route == first ? second : first;
    }

    private void activate(Route route) {
        if (route != active) {
            LOG.debug("sending to dlmd of {} on link {}", name.get(), route == first ? 1 : 2);
        }
        active = route;
        while (!unconfirmed.isEmpty()) {
            unsent.addFirst(unconfirmed.removeLast());
        }
        drained(route);
    }

    void close() {
        twoLinks = false;
        unsent.clear();
        unconfirmed.clear();
        first.close();
        second.close();
    }

    @Override
    public String node() {
        return name.get();
    }

    @Override
    public boolean hasTwoLinks() {
        return twoLinks;
    }

    @Override
    public boolean wants(Route route) {
        return twoLinks || (route == first && !(unsent.isEmpty() && unconfirmed.isEmpty()));
    }

    @Override
    public void dial(int link, FrameChannel connection) {
        dialer.dial(link, connection);
    }

    @Override
    public void confirmed(SequencedMessage.Received received) {
        while (received.epoch() == epoch && !unconfirmed.isEmpty()
                && unconfirmed.peek().sequence() <= received.sequence()) {
            unconfirmed.remove();
        }
    }

    /** The core hears of the better route. A blocked second link says nothing: the peer may not have one. */
    @Override
    public void entered(Route route, LinkState state) {
        var other = other(route);
        if (state == LinkState.CONNECTED) {
            if (route == active || !active.isReady()) {
                activate(route);
            }
            states.accept(state);
        } else if (!other.isReady() && !(state.isBlocked() && (route == second || other.isHandshaking()))) {
            states.accept(state);
        }
    }

    @Override
    public void drained(Route route) {
        while (route == active && !unsent.isEmpty() && route.isWritable()) {
            var next = unsent.remove();
            unconfirmed.add(next);
            route.send(next);
        }
    }

    @Override
    public void ended(Route route) {
        if (route == active && other(route).isReady()) {
            activate(other(route));
        }
    }
}
