package org.quorate.rgmanager.core.tracking;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.quorate.protocol.rgmanager.ServiceName;

/** The number of services on each node. It is brought up to date when it is read. */
public final class NodeLoads {
    private final ToIntFunction<ServiceName> nodeOf;
    private final Watchlist stale;
    /** The node that each service is counted for; changes together with {@link #loads}. */
    private final SortedMap<ServiceName, Integer> counted = new TreeMap<>();
    /** By node id, how often it occurs in {@link #counted}. */
    private final SortedMap<Integer, Integer> loads = new TreeMap<>();

    /**
     * Counts nothing yet.
     *
     * @param nodeOf the node id that a service counts for, 0 for none
     */
    public NodeLoads(ServiceChanges changes, String name, ToIntFunction<ServiceName> nodeOf) {
        this.nodeOf = nodeOf;
        stale = changes.watch(name, service -> nodeOf.applyAsInt(service) != counted.getOrDefault(service, 0));
    }

    public int of(int node) {
        for (var service : stale.take()) {
            int now = nodeOf.applyAsInt(service);
            Optional.ofNullable(counted.put(service, now)).ifPresent(before -> loads.merge(before, -1, Integer::sum));
            loads.merge(now, 1, Integer::sum);
        }
        return node == 0 ? 0 : loads.getOrDefault(node, 0);
    }
}
