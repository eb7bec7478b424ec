package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * The cluster never starts or promotes a resource beside a copy on another node, whoever has made that copy, and stops
 * nothing of a paused service. It holds where all work by hand is done on members, and no failover follows before a
 * probe: the cluster then has the duty to see all of it.
 *
 * <p>A script's success does not identify a copy, and so must not keep a service down. A second copy of a script is
 * therefore allowed where the first one looks like a lie, or is on a node that cannot take the service.
 */
public final class NoAddedOwner implements Invariant {
    /** A script that succeeds so soon after the cluster has stopped it seems to succeed always. */
    private static final Duration AFTER_STOP = Duration.ofSeconds(2);

    private final Duration unseen;
    /** When the cluster last began to stop each resource on each node. */
    private final SortedMap<String, Moment> stops = new TreeMap<>();
    private Predicate<String> paused = _ -> false;
    private BiPredicate<NodeId, String> mayRun = (_, _) -> true;
    private Optional<String> broken = Optional.empty();
    private Site site;

    /** Takes the time from a node's probe to the start that rests on it. No cluster can see a younger copy. */
    public NoAddedOwner(Duration unseen) {
        this.unseen = unseen;
    }

    /** From now on, the services and instances that meet this condition are paused. */
    public void paused(Predicate<String> services) {
        paused = services;
    }

    /** Takes the test of whether domains, drains and bans allow a service on a node. */
    public void permitted(BiPredicate<NodeId, String> test) {
        mayRun = test;
    }

    /** Watches the agents' calls. */
    public void watch(Site watched) {
        site = watched;
        site.agents().watch((node, service, resource, operation) -> {
            boolean ofRole = operation.equals("promote") || operation.equals("demote");
            String thing = ofRole ? resource.replace("db:", "role:") : resource;
            var nodes = site.resources().nodesWith(thing);
            boolean starts = operation.equals("promote") || operation.equals("start") && !resource.startsWith("db:");
            if (starts && !nodes.contains(node) && mustBeHeeded(nodes, node, service, thing)) {
                broken = Optional.of("an owner is added: " + thing + " starts on " + node + ", and runs on " + nodes);
            }
            if (List.of("stop", "demote").contains(operation)) {
                stops.put(node + " " + thing, now());
                if (nodes.contains(node) && paused.test(service)) {
                    broken = Optional.of("a pause is broken: " + thing + " is stopped on " + node);
                }
            }
        });
    }

    private boolean mustBeHeeded(List<NodeId> copies, NodeId starter, String service, String resource) {
        var visible = copies.stream().filter(node -> site.resources().startByHand(node, resource)
                .filter(made -> now().isBefore(made.plus(unseen))).isEmpty()).toList();
        if (!resource.startsWith("script:") || copies.stream().anyMatch(node -> !isByHand(node, resource))) {
            return !visible.isEmpty();
        }
        return !isOnAllStandbys(copies) && !hasIdentifiedCopy(starter, service)
                && visible.stream().anyMatch(node -> mayRun.test(node, service) && !followsStop(node, resource));
    }

    private boolean isByHand(NodeId node, String resource) {
        return site.resources().wasStartedByHand(node, resource);
    }

    /** A status that asks over the network looks the same. */
    private boolean isOnAllStandbys(List<NodeId> copies) {
        return copies.size() >= 2 && copies.size() == site.nodes().size() - 1;
    }

    /** A disk or an address that was brought up by hand leaves the service no other node. */
    private boolean hasIdentifiedCopy(NodeId node, String service) {
        return site.resources().resources(node, service).stream()
                .anyMatch(resource -> !resource.startsWith("script:") && isByHand(node, resource));
    }

    private boolean followsStop(NodeId node, String resource) {
        var made = site.resources().startByHand(node, resource).orElseThrow();
        return Optional.ofNullable(stops.get(node + " " + resource))
                .filter(stop -> made.isBefore(stop.plus(AFTER_STOP))).isPresent();
    }

    private Moment now() {
        return site.world().time().now();
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        return broken;
    }
}
