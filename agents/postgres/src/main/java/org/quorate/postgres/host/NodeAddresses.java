package org.quorate.postgres.host;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** The addresses from which the nodes may connect. Names are resolved in the background, since that can hang. */
public final class NodeAddresses {
    private static final Duration LOOKUPS = Duration.ofMinutes(1);
    /** Any port will do to ask the kernel for a route. */
    private static final int SOME_PORT = 5432;

    /** The last answer for each node's name. */
    private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();
    private Optional<Thread> lookup = Optional.empty();
    private Moment nextLookup = Clock.MONOTONIC.now();

    /** The addresses of these names, as far as they are known yet. */
    public List<String> named(List<String> nodes) {
        resolved.keySet().retainAll(nodes);
        if (!Clock.MONOTONIC.now().isBefore(nextLookup) && lookup.filter(Thread::isAlive).isEmpty()) {
            nextLookup = Clock.MONOTONIC.now().plus(LOOKUPS);
            lookup = Optional.of(Thread.ofPlatform().daemon().name("names").start(() -> nodes.forEach(node ->
                    resolve(node).ifPresent(addresses -> resolved.put(node, addresses)))));
        }
        return texts(resolved.values().stream().flatMap(List::stream)).toList();
    }

    private static Optional<List<InetAddress>> resolve(String node) {
        try {
            return Optional.of(List.of(InetAddress.getAllByName(node)));
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    /** This node's addresses. Those that it now uses towards the nodes come first, but a route may change. */
    public List<String> own() throws IOException {
        var sources = resolved.values().stream().flatMap(List::stream).flatMap(NodeAddresses::sourceTowards);
        var all = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLinkLocalAddress());
        return Stream.concat(texts(sources), texts(all)).distinct().toList();
    }

    /** Connecting a datagram socket sends nothing. */
    private static Stream<InetAddress> sourceTowards(InetAddress node) {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(node, SOME_PORT));
            return Stream.of(socket.getLocalAddress());
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    /** The network of just this address, as {@code pg_hba.conf} has it; empty if the text is no address. */
    public static Optional<String> network(String address) {
        try {
            var parsed = InetAddress.ofLiteral(address);
            return Optional.of(text(parsed) + "/" + parsed.getAddress().length * Byte.SIZE);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Stream<String> texts(Stream<InetAddress> addresses) {
        return addresses.map(NodeAddresses::text).sorted();
    }

    private static String text(InetAddress address) {
        return address.getHostAddress().split("%", 2)[0];
    }
}
