package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;

/** The results of the nodes' readiness tests. They need not be true: {@link ServiceAgents} decides what starts. */
public final class NodeLacks {
    private final SortedMap<NodeId, SortedMap<ServiceName, String>> found = new TreeMap<>();
    private final SortedMap<NodeId, Duration> times = new TreeMap<>();
    private boolean blind;

    /** From now on, a node's tests say that it lacks something for a service. */
    public void add(NodeId node, ServiceName service) {
        found.computeIfAbsent(node, _ -> new TreeMap<>()).put(service, "it has no program for " + service);
    }

    /** From now on, a node's tests take this long. */
    public void delay(NodeId node, Duration each) {
        times.put(node, each);
    }

    /** From now on, all tests pass at once. */
    public void clear() {
        found.clear();
        times.clear();
    }

    /** From now on, tests find nothing, whatever is added. */
    public void blind() {
        blind = true;
    }

    Map<ServiceName, String> of(NodeId node) {
        return blind ? Map.of() : new TreeMap<>(found.getOrDefault(node, new TreeMap<>()));
    }

    Duration timeOf(NodeId node) {
        return times.getOrDefault(node, Duration.ZERO);
    }
}
