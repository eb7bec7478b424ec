package org.quorate.rgmanager.prediction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ServiceName;

/** Exclusive locks, granted in the order of the requests. A key is a service or a part of one. */
final class StandInLocks {
    /** The first of a queue holds the lock, unless that is in {@link #frozen}. */
    private final Map<Record, List<Request>> queues = new LinkedHashMap<>();
    private final Set<Record> frozen = new LinkedHashSet<>();
    private final BooleanSupplier freezes;

    private record Request(int node, Runnable granted) {}

    /** Locks of which {@code freezes} says, before each grant, whether that has to wait for {@link #thaw}. */
    StandInLocks(BooleanSupplier freezes) {
        this.freezes = freezes;
    }

    /** A node has held a lock from the beginning. */
    void hold(Record key, int node) {
        queue(key).add(new Request(node, () -> { }));
    }

    void take(Record key, int node, Runnable granted) {
        queue(key).add(new Request(node, granted));
        if (queue(key).size() == 1) {
            grant(key);
        }
    }

    void drop(Record key, int node) {
        boolean held = !queue(key).isEmpty() && queue(key).getFirst().node() == node;
        queue(key).removeIf(request -> request.node() == node);
        if (held) {
            grant(key);
        }
    }

    /** The services and instances whose locks a node holds. */
    List<ServiceName> servicesOf(int node) {
        return queues.keySet().stream().filter(key -> key instanceof ServiceName && !queue(key).isEmpty()
                && queue(key).getFirst().node() == node).map(ServiceName.class::cast).toList();
    }

    void dropAll(int node) {
        queues.keySet().forEach(key -> drop(key, node));
    }

    void thaw() {
        var keys = List.copyOf(frozen);
        frozen.clear();
        keys.forEach(this::grant);
    }

    private void grant(Record key) {
        if (frozen.contains(key) || freezes.getAsBoolean()) {
            frozen.add(key);
        } else if (!queue(key).isEmpty()) {
            queue(key).getFirst().granted().run();
        }
    }

    private List<Request> queue(Record key) {
        return queues.computeIfAbsent(key, _ -> new ArrayList<>());
    }
}
