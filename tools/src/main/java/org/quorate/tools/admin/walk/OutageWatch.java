package org.quorate.tools.admin.walk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.tools.admin.change.Names;

/** Times the services during one step, by the events of this node's rgmanager. Any thread may call it. */
final class OutageWatch {
    /** The node of each service that runs. */
    private final Map<String, String> owners = new HashMap<>();
    /** Since when each of the others has been down, if it has run during this step. */
    private final Map<String, Long> downSince = new HashMap<>();
    /** Where each has come back first. */
    private final Map<String, String> arrivals = new HashMap<>();
    private final List<Journal.Event> events = new ArrayList<>();
    private long longestMs;

    /** {@code running} has the node of each service that has an owner. */
    OutageWatch(Map<String, String> running) {
        owners.putAll(running);
    }

    /** A service runs on this node now, or on none. */
    synchronized void changed(String service, String node, long nowMs) {
        if (node.isEmpty() && owners.containsKey(service)) {
            downSince.put(service, nowMs);
            note(Names.shortName(service) + " stops on " + owners.remove(service), nowMs);
        } else if (!node.isEmpty() && (downSince.containsKey(service) || owners.containsKey(service))
                && !node.equals(owners.put(service, node))) {
            longestMs = Math.max(longestMs, nowMs - Objects.requireNonNullElse(downSince.remove(service), nowMs));
            arrivals.putIfAbsent(service, node);
            note(Names.shortName(service) + " runs on " + node, nowMs);
        }
    }

    /** The cluster will notice only later that a node is gone. */
    synchronized void lost(String node, long nowMs) {
        Map.copyOf(owners).forEach((service, owner) -> changed(service, owner.equals(node) ? "" : owner, nowMs));
    }

    synchronized void note(String text, long nowMs) {
        events.add(new Journal.Event(nowMs, text));
    }

    synchronized Optional<String> arrival(String service) {
        return Optional.ofNullable(arrivals.get(service));
    }

    synchronized long longestMs(long nowMs) {
        return downSince.values().stream().mapToLong(since -> nowMs - since).reduce(longestMs, Math::max);
    }

    synchronized List<Journal.Event> events() {
        return List.copyOf(events);
    }
}
