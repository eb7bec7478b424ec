package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeStatus;

/**
 * One state of a cluster as server-sent events, encoded once for all streams.
 *
 * <p>A reader that has the previous state gets a {@code patch}: the state with only the services that changed.
 */
final class Publication {
    private final long number;
    private final ClusterState state;
    private final Optional<byte[]> patch;
    private byte[] snapshot;

    Publication(ClusterState first) {
        this(1, first, Optional.empty());
    }

    private Publication(long number, ClusterState state, Optional<byte[]> patch) {
        this.number = number;
        this.state = state;
        this.patch = patch;
    }

    Publication next(ClusterState next) {
        if (!serviceNames(next).equals(serviceNames(state))) {
            return new Publication(number + 1, next, Optional.empty());
        }
        var known = new HashSet<>(state.status().services());
        var changed = next.status().services().stream().filter(one -> !known.contains(one)).toList();
        return new Publication(number + 1, next, Optional.of(encode("patch", new ClusterState(next.name(),
                next.status().withServices(changed), next.agents(), next.tasks(), next.events()))));
    }

    long number() {
        return number;
    }

    ClusterState state() {
        return state;
    }

    /** The event for a reader whose last state had this number. */
    byte[] eventAfter(long seen) {
        return patch.filter(_ -> seen == number - 1).orElseGet(this::snapshot);
    }

    private synchronized byte[] snapshot() {
        if (snapshot == null) {
            snapshot = encode("snapshot", state);
        }
        return snapshot;
    }

    private static List<String> serviceNames(ClusterState state) {
        return state.status().services().stream().map(NodeStatus.Service::name).toList();
    }

    private static byte[] encode(String event, ClusterState state) {
        return ("event: " + event + "\ndata: " + new String(Json.bytes(state), UTF_8) + "\n\n").getBytes(UTF_8);
    }
}
