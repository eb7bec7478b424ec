package org.quorate.cman.link;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.quorate.config.host.LinkAddresses;
import org.quorate.wire.server.LinkListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The second link of this node. It does nothing while cluster.conf has none. Thread-safe. */
public final class SecondLink implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SecondLink.class);

    private final String self;
    private final int port;
    private final int ringPort;
    private final LinkListener datagrams = new LinkListener(this::openSocket);
    private final LinkStatus status;
    private final SecondRing ring = new SecondRing();
    private final LinkListener ringListener;
    private volatile LinkAddresses addresses = LinkAddresses.NONE;
    private volatile Optional<SecondSocket> socket = Optional.empty();
    /** Absent until {@link #start}; no socket is open before. */
    private volatile Optional<Receiver> receiver = Optional.empty();
    private Optional<Neighbour> neighbour = Optional.empty();

    /** Takes the datagrams that arrive. */
    public interface Receiver {
        /** The first {@code length} bytes are valid until this returns. */
        void receive(InetSocketAddress from, byte[] data, int length);
    }

    private record Neighbour(String node, Runnable closed) {}

    /**
     * A link that is not configured yet.
     *
     * @param self     this node's name
     * @param port     the UDP port of all nodes, on both links
     * @param ringPort likewise for TCP
     */
    public SecondLink(String self, int port, int ringPort) {
        this.self = self;
        this.port = port;
        this.ringPort = ringPort;
        status = new LinkStatus(self, () -> addresses, () -> receiver.isEmpty() || socket.isPresent());
        ringListener = new LinkListener(own -> SecondRing.listen(new InetSocketAddress(own, ringPort)));
    }

    /** Adds, changes or removes the link. */
    public synchronized void use(LinkAddresses next) {
        var before = addresses;
        addresses = next;
        if (before.isEmpty() != next.isEmpty()) {
            LOG.info(next.isEmpty() ? "the second link is removed" : "using a second link, as all nodes have altnames");
            status.reset();
        }
        next.nodes().forEach((name, node) -> {
            if (!node.problem().isEmpty() && before.node(name).filter(node::equals).isEmpty()) {
                LOG.warn("{}", node.problem());
            }
        });
        if (!next.second(self).equals(before.second(self))) {
            next.node(self).ifPresent(SecondLink::checkInterface);
        }
        listen();
        watchNeighbour();
    }

    private static void checkInterface(LinkAddresses.Node own) {
        own.second().flatMap(second -> Interfaces.obstacle(second)
                        .or(() -> own.first().flatMap(first -> Interfaces.shared(first, second))))
                .ifPresent(fault -> LOG.warn("altname {}: {}", own.altName(), fault));
    }

    /** Opens the sockets, now and whenever the link is added. */
    public synchronized void start(Receiver then) {
        receiver = Optional.of(then);
        listen();
    }

    private void listen() {
        var own = receiver.flatMap(_ -> ownAddress());
        datagrams.listenOn(own);
        ringListener.listenOn(own);
    }

    private Closeable openSocket(InetAddress own) throws IOException {
        var opened = SecondSocket.open(new InetSocketAddress(own, port), receiver.orElseThrow());
        socket = Optional.of(opened);
        return () -> {
            socket = Optional.empty();
            opened.close();
        };
    }

    /** The addresses in use; empty without a second link. */
    public LinkAddresses addresses() {
        return addresses;
    }

    /** This node's address on the second link. */
    public Optional<InetAddress> ownAddress() {
        return addresses.second(self);
    }

    /** Whether this node could join by the second link alone. */
    public boolean isUsable() {
        return ownAddress().filter(own -> Interfaces.obstacle(own).isEmpty()).isPresent();
    }

    /** The state of both links. */
    public LinkStatus status() {
        return status;
    }

    /** Sends a datagram to one node; to all if none is named, or the name is not known. Never blocks. */
    public void send(Optional<String> to, byte[] data, int offset, int length) {
        var known = addresses;
        var only = to.filter(known.nodes()::containsKey);
        socket.ifPresent(open -> known.nodes().forEach((name, node) -> {
            if (!name.equals(self) && only.map(name::equals).orElse(true)) {
                node.second().ifPresent(at -> open.send(new InetSocketAddress(at, port), data, offset, length));
            }
        }));
    }

    /** Keeps a connection to the next member, and runs {@code closed} on a thread that may wait whenever it ends. */
    public synchronized void watch(Optional<String> next, Runnable closed) {
        neighbour = next.map(node -> new Neighbour(node, closed));
        watchNeighbour();
    }

    private void watchNeighbour() {
        ring.watch(neighbour.flatMap(next -> addresses.second(next.node()))
                .map(at -> new InetSocketAddress(at, ringPort)),
                neighbour.map(Neighbour::closed).orElse(() -> { }));
    }

    @Override
    public synchronized void close() {
        watch(Optional.empty(), () -> { });
        datagrams.close();
        ringListener.close();
    }
}
