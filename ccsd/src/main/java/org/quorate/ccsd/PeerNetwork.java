package org.quorate.ccsd;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkAddresses;
import org.quorate.config.host.LinkResolver;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.server.LinkListener;

/** ccsd's links to the other nodes. The second one follows the active cluster.conf. */
final class PeerNetwork implements Closeable {
    private final String self;
    private final PeerClient peers;
    private final LinkResolver resolver = new LinkResolver(this::use);
    private Optional<InetAddress> ownSecond = Optional.empty();
    private Optional<Closeable> first = Optional.empty();
    private Optional<LinkListener> second = Optional.empty();

    PeerNetwork(String self, PeerClient peers) {
        this.self = self;
        this.peers = peers;
    }

    /** Lets requests to other nodes take the second link of this configuration. */
    void begin(ClusterConfig config) {
        resolver.begin(config);
    }

    /**
     * Takes the requests of other nodes on both links.
     *
     * @throws IOException if another server has the port on the first
     */
    synchronized void listen(InetAddress own, LinkListener.Opener server) throws IOException {
        first = Optional.of(listenOnFirst(own, server));
        second = Optional.of(new LinkListener(server));
        second.get().listenOn(ownSecond);
    }

    /** Linux lends ports of this range to any outgoing connection. That must not keep the node out of its cluster. */
    private static Closeable listenOnFirst(InetAddress own, LinkListener.Opener server) throws IOException {
        try {
            return LinkListener.required(own, server);
        } catch (IOException taken) {
            if (PeerSockets.hasNoServer(new InetSocketAddress(own, CcsProtocol.PORT))) {
                return LinkListener.whenPossible(own, server);
            }
            throw taken;
        }
    }

    /** Moves the second link to where this configuration has it; returns at once. */
    void follow(ClusterConfig config) {
        resolver.follow(config);
    }

    private synchronized void use(LinkAddresses addresses) {
        peers.use(addresses);
        ownSecond = addresses.second(self);
        second.ifPresent(listener -> listener.listenOn(ownSecond));
    }

    @Override
    public synchronized void close() throws IOException {
        resolver.close();
        second.ifPresent(LinkListener::close);
        try (var _ = first.orElse(null)) {
            first = Optional.empty();
        }
    }
}
