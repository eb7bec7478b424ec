package org.quorate.conga.http;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eclipse.jetty.io.EndPoint;

/**
 * Limits the connections, in all and for each address. At a limit, a new connection replaces an idle one, so silent
 * connections keep nobody out.
 */
final class ConnectionLimits {
    private final int most;
    private final int mostPerAddress;
    private final TrustedProxies proxies;
    private final Predicate<SocketAddress> busy;
    /** Oldest first. */
    private final Map<EndPoint, InetSocketAddress> open = new LinkedHashMap<>();

    /** {@code busy} tells whether the connection of a peer has a request in progress. */
    ConnectionLimits(int most, int mostPerAddress, TrustedProxies proxies, Predicate<SocketAddress> busy) {
        this.most = most;
        this.mostPerAddress = mostPerAddress;
        this.proxies = proxies;
        this.busy = busy;
    }

    /** Counts a new connection, and returns the one that must be closed for it. That may be the new one. */
    synchronized Optional<EndPoint> opened(EndPoint connection) {
        if (!(connection.getRemoteSocketAddress() instanceof InetSocketAddress peer)) {
            return Optional.of(connection);
        }
        open.put(connection, peer);
        var counts = open.values().stream()
                .collect(Collectors.groupingBy(InetSocketAddress::getAddress, Collectors.counting()));
        boolean overOwn = counts.get(peer.getAddress()) > mostPerAddress && !proxies.contains(peer.getAddress());
        if (!overOwn && open.size() <= most) {
            return Optional.empty();
        }
        // The oldest idle connection of the address that has most.
        var surplus = open.entrySet().stream().filter(one -> !busy.test(one.getValue()))
                .filter(one -> !overOwn || one.getValue().getAddress().equals(peer.getAddress()))
                .sorted(Comparator.comparingLong(one -> -counts.get(one.getValue().getAddress())))
                .map(Map.Entry::getKey).findFirst().orElse(connection);
        open.remove(surplus);
        return Optional.of(surplus);
    }

    synchronized void closed(EndPoint connection) {
        open.remove(connection);
    }
}
