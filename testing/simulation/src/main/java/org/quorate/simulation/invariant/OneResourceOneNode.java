package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** Nothing that services are made of runs on two machines at once, whatever services it belongs to. */
public final class OneResourceOneNode implements Invariant {
    /** By resource and node, the services that it runs for there. */
    private final SortedMap<String, SortedMap<NodeId, SortedSet<String>>> running = new TreeMap<>();
    private Predicate<String> shared = _ -> false;

    /** What a cluster.conf gives to several services may run for each of them where that is. */
    public OneResourceOneNode sharing(Predicate<String> resources) {
        shared = resources;
        return this;
    }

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
        var nodes = running.computeIfAbsent(resource, _ -> new TreeMap<>());
        nodes.computeIfAbsent(node, _ -> new TreeSet<>()).add(service);
        return nodes.size() < 2 || shared.test(resource) ? Optional.empty()
                : Optional.of("one resource on two nodes: " + resource + " runs on nodes " + nodes);
    }

    private void stopped(NodeId node, String service, String resource) {
        var nodes = running.getOrDefault(resource, new TreeMap<>());
        var services = nodes.getOrDefault(node, new TreeSet<>());
        services.remove(service);
        if (services.isEmpty()) {
            nodes.remove(node);
        }
    }
}
