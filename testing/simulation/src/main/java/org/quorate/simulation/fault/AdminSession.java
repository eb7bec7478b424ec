package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.RunningResources;
import org.quorate.time.Chance;

/** The commands of an administrator who works by a plan. Each goes to any member, and is lost if there is none. */
public record AdminSession(Site site, Chance chance) {
    private static final Duration LOOK = Duration.ofMillis(500);

    /** The managers that have joined. */
    public List<Rgmanager> managers() {
        return site.nodes().stream().flatMap(node -> node.rgmanager().stream())
                .filter(manager -> manager.records().isPresent()).toList();
    }

    public Optional<ServiceRecord> record(ServiceName service) {
        return managers().stream().limit(1).flatMap(manager -> manager.records().orElseThrow().stream())
                .filter(record -> record.name().equals(service)).findFirst();
    }

    /** Why it is not so that all managers are at rest, and that each service's resources run once. */
    public Optional<String> unwell(Map<String, List<String>> resources) {
        if (managers().size() < site.nodes().size() || managers().stream().anyMatch(manager ->
                !manager.unsettled().isEmpty() || manager.records().orElseThrow().stream()
                        .anyMatch(record -> record.frozen() || !record.is(ServiceState.STARTED)))) {
            return Optional.of("not all nodes and services are up");
        }
        return site.services().stream().flatMap(service -> resources.getOrDefault(service.text(), List.of()).stream())
                .filter(resource -> site.resources().nodesWith(resource).size() != 1).findFirst()
                .map(resource -> resource + " runs on " + site.resources().nodesWith(resource));
    }

    /** Stops the copies of a service's resources that the cluster has not adopted. */
    public void removeCopies(ServiceName service, List<String> names) {
        var resources = site.resources();
        record(service).ifPresent(record -> names.forEach(resource -> resources.nodesWith(resource).forEach(node -> {
            resources.stopped(node, RunningResources.OUTSIDE, resource);
            if (node.number() != record.holder()) {
                say("removes " + resource + " from " + node);
                resources.stopped(node, service.text(), resource);
            }
        })));
    }

    /** Runs {@code then} when the request is answered. */
    public void ask(ServiceRequest request, ServiceName service, int target, Runnable then) {
        anyManager(request.words() + " " + service + " to " + target).ifPresent(manager ->
                manager.ask(new RgRequest.Act(request, service, target, false), _ -> then.run()));
    }

    public void order(ServiceOrder order) {
        anyManager(order.toString()).ifPresent(manager -> manager.order(order));
    }

    public void lockStarts(boolean locked) {
        anyManager(locked ? "locks starts" : "unlocks starts")
                .ifPresent(manager -> manager.ask(new RgRequest.SetLock(locked), _ -> { }));
    }

    private Optional<Rgmanager> anyManager(String command) {
        if (managers().isEmpty()) {
            return Optional.empty();
        }
        say(command);
        return Optional.of(chance.oneOf(managers()));
    }

    public void after(Duration time, Runnable then) {
        site.world().time().after(time, then);
    }

    /** Runs {@code then} at the first look at which the condition holds. */
    public void when(BooleanSupplier condition, Runnable then) {
        after(LOOK, () -> {
            if (condition.getAsBoolean()) {
                then.run();
            } else {
                when(condition, then);
            }
        });
    }

    public void say(String line) {
        site.world().trace().say("by hand", line);
    }
}
