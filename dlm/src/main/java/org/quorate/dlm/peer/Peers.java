package org.quorate.dlm.peer;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.config.host.LinkAddresses;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.net.FrameChannel;
import org.quorate.dlm.net.Reactor;
import org.quorate.dlm.peer.SequencedMessage.Received;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Frame;
import org.quorate.wire.Hello;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.server.LinkListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links to and from the other dlmds. {@link #enter} and {@link #send} belong to the reactor's thread. */
public final class Peers implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

    /** Messages are confirmed in batches of this size. */
    private static final int CONFIRMED = 256;
    private static final Received NOTHING = new Received(0, 0);

    private static final Duration SHORTEST_TICK = Duration.ofMillis(10);

    private final Reactor reactor;
    private final PeerSockets sockets;
    private final InetSocketAddress local;
    private final Hello self;
    private final Consumer<LockEvent.Heard> receiver;
    private final Consumer<LockEvent.LinkChanged> linkStates;
    private final Closeable listener;
    private final LinkListener secondListener;
    private final Map<NodeId, PeerLink> links = new HashMap<>();

    /** The last message delivered from each node, over whichever connection. */
    private final Map<NodeId, Received> delivered = new HashMap<>();
    private final Map<String, Member> members = new HashMap<>();
    private Epoch epoch = Epoch.NONE;
    private LinkAddresses addresses = LinkAddresses.NONE;
    private boolean ticking;
    private volatile Duration tickInterval = SHORTEST_TICK;

    /**
     * Starts listening.
     *
     * @param local      this node's cluster address, and the port that all dlmds use
     * @param receiver   gets each message once and in order, on the reactor's thread
     * @param linkStates told, on the same thread, how far each attempt to connect comes
     * @throws IOException if the port is in use
     */
    public Peers(Reactor reactor, PeerSockets sockets, InetSocketAddress local, Hello self,
            Consumer<LockEvent.Heard> receiver, Consumer<LockEvent.LinkChanged> linkStates) throws IOException {
        this.reactor = reactor;
        this.sockets = sockets;
        this.local = local;
        this.self = self;
        this.receiver = receiver;
        this.linkStates = linkStates;
        LinkListener.Opener opener =
                own -> reactor.listen(new InetSocketAddress(own, local.getPort()), sockets, Incoming::new);
        listener = LinkListener.required(local.getAddress(), opener);
        secondListener = new LinkListener(opener);
    }

    /** Sets the token timeout, a part of which a connection may be silent before the other link is taken. */
    public void useToken(Duration token) {
        tickInterval = Collections.max(List.of(token.dividedBy(RouteProbe.TICKS), SHORTEST_TICK));
    }

    /** Adds, changes or removes the second link. Not for the reactor's thread. */
    public void use(LinkAddresses next) {
        // Before listening, so that the first connection finds its address known.
        reactor.execute(() -> {
            var before = addresses;
            addresses = next;
            links.values().stream().filter(link -> !ends(before, link.node()).equals(ends(next, link.node())))
                    .forEach(link -> link.useSecond(!ends(next, link.node()).isEmpty()));
            if (!ticking) {
                tick();
            }
        });
        secondListener.listenOn(next.second(self.node()));
    }

    /** This node's and a peer's address on the second link; empty unless both have one. */
    private List<InetAddress> ends(LinkAddresses known, String peer) {
        return known.second(self.node()).flatMap(own -> known.second(peer).map(other -> List.of(own, other)))
                .orElse(List.of());
    }

    private void tick() {
        ticking = !addresses.isEmpty();
        if (ticking) {
            List.copyOf(links.values()).forEach(PeerLink::tick);
            reactor.schedule(tickInterval, this::tick);
        }
    }

    /** Enters an epoch, and closes the links to dlmds that are not in it. */
    public void enter(Epoch installed) {
        epoch = installed;
        members.clear();
        installed.members().forEach(member -> members.put(member.name().name(), member));
        for (var node : List.copyOf(links.keySet())) {
            if (installed.member(node).filter(member -> member.isIn(EpochMembers.GROUP)).isEmpty()) {
                links.remove(node).close();
            }
        }
    }

    /** Sends to a member of the current epoch. */
    public void send(NodeId to, long number, PeerMessage message) {
        if (links.containsKey(to) || epoch.has(to)) {
            links.computeIfAbsent(to, this::link).send(number, message);
        }
    }

    private PeerLink link(NodeId to) {
        var link = new PeerLink(reactor, self, () -> nameOf(to), (number, connection) -> dial(to, number, connection),
                state -> linkStates.accept(new LockEvent.LinkChanged(to, state)));
        link.useSecond(!ends(addresses, nameOf(to)).isEmpty());
        return link;
    }

    private String nameOf(NodeId node) {
        return epoch.member(node).map(member -> member.name().name()).orElse("");
    }

    private void dial(NodeId to, int link, FrameChannel connection) {
        List<InetAddress> ends = link == 2 ? ends(addresses, nameOf(to))
                : epoch.member(to).flatMap(member -> member.addresses().stream().findFirst())
                        .map(first -> List.of(local.getAddress(), InetAddress.ofLiteral(first))).orElse(List.of());
        if (ends.isEmpty()) {
            connection.close();
        } else {
            reactor.connect(ends.getFirst(), new InetSocketAddress(ends.getLast(), local.getPort()), sockets,
                    connection);
        }
    }

    /** Stops listening. Connections end with the reactor. */
    @Override
    public void close() throws IOException {
        secondListener.close();
        listener.close();
    }

    private final class Incoming extends FrameChannel {
        private String name;
        private String address;
        private InetAddress remote;

        Incoming() {
            super(reactor, self);
        }

        @Override
        protected Duration greetingLimit() {
            return Route.FIRST_OPENING_LIMIT;
        }

        @Override
        protected void opened(Hello other) {
            name = other.node();
            address = remoteAddress();
            remote = InetAddress.ofLiteral(address);
            pinged();
        }

        @Override
        protected void pinged() {
            var member = members.get(name);
            confirm(member == null ? NOTHING : delivered.getOrDefault(member.id(), NOTHING));
        }

        @Override
        protected void received(Frame frame) throws IOException {
            var next = PeerLayout.PROTOCOL.requests().message(frame);
            var from = members.get(name);
            if (from == null || !comesFrom(from)) {
                // It may be in an epoch that we have not heard of yet; it will reconnect.
                throw new IOException(name + " at " + address + " is not a member");
            }
            var last = delivered.getOrDefault(from.id(), NOTHING);
            long expected = next.epoch() == last.epoch() ? last.sequence() + 1 : 1;
            if (next.epoch() < last.epoch() || next.sequence() < expected) {
                return;
            }
            if (next.sequence() > expected) {
                LOG.info("message {} of epoch {} from {} is out of order: reconnecting", next.sequence(),
                        next.epoch(), name);
                close();
                return;
            }
            var received = new Received(next.epoch(), next.sequence());
            delivered.put(from.id(), received);
            // Reports are large, so the sender should not keep them until the batch is full.
            if (next.sequence() % CONFIRMED == 0 || next.message() instanceof PeerMessage.Ready) {
                confirm(received);
            }
            receiver.accept(new LockEvent.Heard(from.id(), next.epoch(), next.message()));
        }

        private boolean comesFrom(Member member) {
            return member.addresses().isEmpty() || member.addresses().contains(address)
                    || addresses.second(name).filter(second -> second.equals(remote)).isPresent();
        }

        private void confirm(Received received) {
            send(PeerLayout.PROTOCOL.events().frame(Frame.Kind.EVENT, 0, received));
        }

        @Override
        protected void ended() {
            LOG.debug("connection from {} ended", name);
        }
    }
}
