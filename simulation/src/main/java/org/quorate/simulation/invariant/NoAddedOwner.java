package org.quorate.simulation.invariant;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;

/**
 * The cluster never starts or promotes a resource beside a copy on another node, whoever has made that copy, and stops
 * nothing of a paused service. It holds where all work by hand is done on members, while the service is stopped, paused
 * or not yet configured: the cluster then has the duty to see all of it.
 */
public final class NoAddedOwner implements Invariant {
    private Predicate<String> paused = _ -> false;
    private Optional<String> broken = Optional.empty();

    /** From now on, the services and instances that meet this condition are paused. */
    public void paused(Predicate<String> services) {
        paused = services;
    }

    /** Watches the agents' calls. */
    public void watch(Site site) {
        site.agents().watch((node, service, resource, operation) -> {
            boolean ofRole = operation.equals("promote") || operation.equals("demote");
            String thing = ofRole ? resource.replace("db:", "role:") : resource;
            var nodes = site.resources().nodesWith(thing);
            boolean starts = operation.equals("promote") || operation.equals("start") && !resource.startsWith("db:");
            if (starts && !nodes.isEmpty() && !nodes.contains(node)) {
                broken = Optional.of("an owner is added: " + thing + " starts on " + node + ", and runs on " + nodes);
            }
            if (List.of("stop", "demote").contains(operation) && nodes.contains(node) && paused.test(service)) {
                broken = Optional.of("a pause is broken: " + thing + " is stopped on " + node);
            }
        });
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        return broken;
    }
}
