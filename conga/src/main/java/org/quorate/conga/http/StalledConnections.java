package org.quorate.conga.http;

import java.io.Closeable;
import java.net.SocketAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.EndPoint;

/** Closes connections that send no complete request between two sweeps. An idle timeout misses those that trickle. */
final class StalledConnections {
    private final Map<SocketAddress, Integer> running = new ConcurrentHashMap<>();
    private final Set<SocketAddress> suspects = ConcurrentHashMap.newKeySet();

    /** Protects a connection until the result is closed. */
    Closeable serving(SocketAddress peer) {
        running.merge(peer, 1, Integer::sum);
        return () -> {
            suspects.remove(peer);
            running.compute(peer, (_, count) -> count == 1 ? null : count - 1);
        };
    }

    boolean isServing(SocketAddress peer) {
        return running.containsKey(peer);
    }

    void close(Collection<EndPoint> connections) {
        var idle = new HashSet<SocketAddress>();
        for (var connection : connections) {
            var peer = connection.getRemoteSocketAddress();
            if (peer != null && !isServing(peer)) {
                idle.add(peer);
                if (!suspects.add(peer)) {
                    connection.close();
                }
            }
        }
        suspects.retainAll(idle);
    }
}
