package org.quorate.simulation.world;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * The resources that really run on each node: resources begin to run when their agent begins to start them, and end
 * when it has stopped them, when they die, or with their machine. */
public final class RunningResources {
    /** Stands for the service of a resource that is in use in a way that no agent would stop. */
    public static final String OUTSIDE = "by-hand:outside";

    private final World world;
    private final SortedMap<NodeId, SortedMap<String, SortedSet<String>>> running = new TreeMap<>();
    /** The resources on each node whose last start was made by hand, each with the moment of that start. */
    private final SortedMap<String, Moment> byHand = new TreeMap<>();

    /** Nothing runs. */
    public RunningResources(World world) {
        this.world = world;
        world.watch(happening -> {
            if (happening instanceof WorldEvent.PoweredOff(var node)) {
                running.remove(node);
            }
        });
    }

    /** It may run from now on. */
    public void started(NodeId node, String service, String resource) {
        byHand.remove(node + " " + resource);
        running.computeIfAbsent(node, _ -> new TreeMap<>()).computeIfAbsent(service, _ -> new TreeSet<>())
                .add(resource);
        world.happened(new WorldEvent.ResourceStarted(node, service, resource));
    }

    /** The same without the cluster. */
    public void startedByHand(NodeId node, String service, String resource) {
        started(node, service, resource);
        byHand.put(node + " " + resource, world.time().now());
    }

    public boolean wasStartedByHand(NodeId node, String resource) {
        return startByHand(node, resource).isPresent();
    }

    /** When the resource was last started on that node, if that was by hand. */
    public Optional<Moment> startByHand(NodeId node, String resource) {
        return Optional.ofNullable(byHand.get(node + " " + resource));
    }

    /** It runs no more. */
    public void stopped(NodeId node, String service, String resource) {
        var services = running.getOrDefault(node, new TreeMap<>());
        if (services.getOrDefault(service, new TreeSet<>()).remove(resource)) {
            services.values().removeIf(SortedSet::isEmpty);
            world.happened(new WorldEvent.ResourceStopped(node, service, resource));
        }
    }

    /** It runs on another node without having stopped. */
    public void moved(NodeId from, NodeId to, String service, String resource) {
        var services = running.getOrDefault(from, new TreeMap<>());
        services.getOrDefault(service, new TreeSet<>()).remove(resource);
        services.values().removeIf(SortedSet::isEmpty);
        running.computeIfAbsent(to, _ -> new TreeMap<>()).computeIfAbsent(service, _ -> new TreeSet<>())
                .add(resource);
        world.happened(new WorldEvent.ServiceMoved(from, to, service, resource));
    }

    /** Whether it runs there. */
    public boolean isRunning(NodeId node, String service, String resource) {
        return running.getOrDefault(node, new TreeMap<>()).getOrDefault(service, new TreeSet<>()).contains(resource);
    }

    /** The nodes on which a resource runs, for whatever service. */
    public List<NodeId> nodesWith(String resource) {
        return running.keySet().stream()
                .filter(node -> running.get(node).values().stream().anyMatch(all -> all.contains(resource))).toList();
    }

    /** All resources that run anywhere, by name. */
    public List<String> all() {
        var all = new TreeSet<String>();
        running.values().forEach(services -> services.values().forEach(all::addAll));
        return List.copyOf(all);
    }

    /** The services of which anything runs on a node. */
    public List<String> services(NodeId node) {
        return List.copyOf(running.getOrDefault(node, new TreeMap<>()).keySet());
    }

    /** The resources of a service that run on a node. */
    public List<String> resources(NodeId node, String service) {
        return List.copyOf(running.getOrDefault(node, new TreeMap<>()).getOrDefault(service, new TreeSet<>()));
    }
}
