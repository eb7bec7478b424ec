package org.quorate.simulation.invariant;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** Two services never have resources on one machine at once. */
public final class KeptApart implements Invariant {
    private final List<String> services;
    /** By node, the running resources of the two, each with its service. */
    private final SortedMap<NodeId, SortedMap<String, String>> running = new TreeMap<>();

    public KeptApart(String one, String other) {
        services = List.of(one, other);
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.ResourceStarted(var node, var service, var resource)
                && services.contains(service)) {
            on(node).put(resource, service);
            return Optional.of(services + " are to be apart, and both run on node " + node)
                    .filter(_ -> on(node).values().containsAll(services));
        }
        if (happening instanceof WorldEvent.ResourceStopped(var node, var service, var resource)) {
            on(node).remove(resource, service);
        } else if (happening instanceof WorldEvent.PoweredOff(var node)) {
            running.remove(node);
        }
        return Optional.empty();
    }

    private SortedMap<String, String> on(NodeId node) {
        return running.computeIfAbsent(node, _ -> new TreeMap<>());
    }
}
