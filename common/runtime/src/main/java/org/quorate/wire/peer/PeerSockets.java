package org.quorate.wire.peer;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.quorate.wire.Connection;
import org.quorate.wire.server.Acceptor;
import org.quorate.wire.server.Session.Caller;

/**
 * TCP between nodes: with TLS from the cluster key, or plain where the configuration says
 * {@code <totem secauth="off"/>}.
 */
public final class PeerSockets {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PROBE = Duration.ofSeconds(1);

    private final Optional<KeyedTls> tls;
    private final Duration patience;

    /**
     * With or without TLS.
     *
     * @param patience how long a stranger may be silent before it has proved the cluster key and said who it is
     */
    public PeerSockets(Optional<KeyedTls> tls, Duration patience) {
        this.tls = tls;
        this.patience = patience;
    }

    /** Links in which both sides prove the key. */
    public static PeerSockets keyed(ClusterKey key) {
        return new PeerSockets(Optional.of(KeyedTls.of(key)), PATIENCE);
    }

    /** The same, by whichever keys the keyring holds. */
    public static PeerSockets keyed(Keyring keys) {
        return new PeerSockets(Optional.of(KeyedTls.following(keys)), PATIENCE);
    }

    /** Links that anybody can make and read. */
    public static PeerSockets open() {
        return new PeerSockets(Optional.empty(), PATIENCE);
    }

    /**
     * A link to a peer.
     *
     * @throws IOException when it cannot be reached in time, or has another key
     */
    public Connection connect(InetSocketAddress peer, Optional<InetSocketAddress> from, Duration limit)
            throws IOException {
        var plain = dial(peer, from, limit);
        try {
            return connection(plain, true);
        } catch (IOException failed) {
            plain.close();
            throw failed;
        }
    }

    /**
     * A plain connection. The kernel may give it a port on which a daemon is about to listen, so it shares its port.
     *
     * @throws IOException when the peer cannot be reached in time
     */
    public static Socket dial(InetSocketAddress peer, Optional<InetSocketAddress> from, Duration limit)
            throws IOException {
        var plain = new Socket();
        try {
            plain.setReuseAddress(true);
            if (from.isPresent()) {
                plain.bind(from.get());
            }
            plain.connect(peer, Math.toIntExact(limit.toMillis()));
            return plain;
        } catch (IOException failed) {
            plain.close();
            throw failed;
        }
    }

    /** Whether it is certain that nothing listens on a port of this host. An outgoing connection may still hold it. */
    public static boolean hasNoServer(InetSocketAddress own) {
        // Without a port of its own, the probe could be given this one, and connect to itself.
        try (var _ = dial(own, Optional.of(new InetSocketAddress(own.getAddress(), 0)), PROBE)) {
            return false;
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    /**
     * A link over a socket that the caller has connected, and closes if this fails.
     *
     * @throws IOException when the peer is gone, or has another key
     */
    public Connection over(Socket connected) throws IOException {
        return connection(connected, true);
    }

    /**
     * Listens on an address and port.
     *
     * @throws IOException when the port is taken
     */
    public Acceptor listen(InetSocketAddress address) throws IOException {
        var server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(address);
        } catch (IOException taken) {
            server.close();
            throw new IOException("cannot listen on " + address + ": " + taken.getMessage(), taken);
        }
        return new TcpAcceptor(server);
    }

    /** The TLS engine for one connection of an event loop; empty if links are not encrypted. */
    public Optional<SSLEngine> engine(boolean client) {
        return tls.map(keyed -> keyed.engine(client));
    }

    /** The TLS of these links; empty if they are not encrypted. */
    public Optional<KeyedTls> tls() {
        return tls;
    }

    private Connection connection(Socket socket, boolean client) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        socket.setSoTimeout(Math.toIntExact(patience.toMillis()));
        return Connection.over(socket, tls.isPresent() ? tls.get().secure(socket, client) : socket);
    }

    private final class TcpAcceptor implements Acceptor {
        private final ServerSocket server;

        TcpAcceptor(ServerSocket server) {
            this.server = server;
        }

        @Override
        public String name() {
            return "tcp-" + server.getLocalPort();
        }

        @Override
        public boolean isOpen() {
            return !server.isClosed();
        }

        @Override
        public Arrival next() throws IOException {
            var plain = server.accept();
            return new Arrival() {
                @Override
                public Connection handshake() throws IOException {
                    try {
                        return connection(plain, false);
                    } catch (IOException failed) {
                        plain.close();
                        throw failed;
                    }
                }

                @Override
                public Caller caller() {
                    return new Caller(plain.getInetAddress().getHostAddress(), true);
                }
            };
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
