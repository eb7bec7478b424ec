package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** No service has resources that run on two machines at once. */
public final class NoTwoOwners implements Invariant {
    private final SortedMap<String, SortedMap<NodeId, TreeSet<String>>> running = new TreeMap<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        switch (happening) {
            case WorldEvent.ResourceStarted(var node, var service, var resource) -> {
                return started(node, service, resource);
            }
            case WorldEvent.ResourceStopped(var node, var service, var resource) -> stopped(node, service, resource);
            case WorldEvent.ServiceMoved(var from, var to, var service, var resource) -> {
                stopped(from, service, resource);
                return started(to, service, resource);
            }
            case WorldEvent.PoweredOff(var node) -> running.values().forEach(nodes -> nodes.remove(node));
            case WorldEvent.PoweredOn _, WorldEvent.EpochInstalled _, WorldEvent.CmandEnded _, WorldEvent.LockHeld _,
                    WorldEvent.LockReleased _, WorldEvent.ProcessEnded _, WorldEvent.ReportedFenced _,
                    WorldEvent.Explaining _ -> { }
        }
        return Optional.empty();
    }

    private Optional<String> started(NodeId node, String service, String resource) {
        var nodes = running.computeIfAbsent(service, _ -> new TreeMap<>());
        nodes.computeIfAbsent(node, _ -> new TreeSet<>()).add(resource);
        return nodes.size() > 1 ? Optional.of("two owners: " + service + " runs on nodes " + nodes) : Optional.empty();
    }

    private void stopped(NodeId node, String service, String resource) {
        var nodes = running.get(service);
        nodes.get(node).remove(resource);
        if (nodes.get(node).isEmpty()) {
            nodes.remove(node);
        }
    }
}
