package org.quorate.simulation.lasting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.LockProbe;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.Eventually;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * The nodes that nothing ails make progress together: they are quorate, every service can be used, each of them gets
 * the locks that it asks for, and orders for services are answered.
 */
public final class TheOthersGoOn implements Eventually {
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Minority minority;
    private final SortedMap<NodeId, Epoch> epochs = new TreeMap<>();
    private final List<LockProbe> probes = new ArrayList<>();
    /** Orders that have not been answered yet, by their text, with the moment in which they were given. */
    private final SortedMap<String, Moment> unanswered = new TreeMap<>();
    private int orders;

    /** Those that are not in the minority. */
    public TheOthersGoOn(Minority minority) {
        this.minority = minority;
    }

    /** Notes in which epoch each node is. */
    public void watch(Site site) {
        site.world().watch(happening -> {
            if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
                epochs.put(node, epoch);
            }
        });
    }

    /** From now on their locks and orders are looked after. */
    public void begin(Site site) {
        minority.others(site).forEach(node -> probes.add(LockProbe.begin(node)));
        giveOrders(site);
    }

    private void giveOrders(Site site) {
        site.world().time().after(EVERY, () -> {
            var others = minority.others(site);
            var services = site.services();
            var by = others.get(orders % others.size());
            order(site, by, services.get(orders % services.size()));
            orders++;
            giveOrders(site);
        });
    }

    private void order(Site site, SimulatedNode by, ServiceName service) {
        by.rgmanager().ifPresent(manager -> {
            var order = "order " + orders + " to restart " + service + ", given on " + by.machine();
            site.world().trace().say("simulation", order);
            unanswered.put(order, site.world().time().now());
            manager.ask(new RgRequest.Act(ServiceRequest.RESTART, service, 0, false), _ -> unanswered.remove(order));
        });
    }

    @Override
    public Optional<String> missing(Site site) {
        return notTogether(site).or(() -> serviceDown(site)).or(() -> withoutLocks(site)).or(() -> unanswered(site))
                .map(what -> what + ", while only " + minority);
    }

    private Optional<String> notTogether(Site site) {
        var others = minority.others(site);
        for (var node : others) {
            if (!node.isComplete()) {
                return Optional.of("daemons are missing on " + node.machine());
            }
            var epoch = epochs.getOrDefault(node.machine().id(), Epoch.NONE);
            if (!epoch.quorate() || !others.stream().allMatch(other -> epoch.has(other.machine().id()))) {
                return Optional.of(node.machine() + " is not in a quorate epoch with all that nothing ails");
            }
        }
        return Optional.empty();
    }

    private Optional<String> serviceDown(Site site) {
        var serving = minority.serving(site);
        return site.services().stream().filter(service -> serving.stream().noneMatch(node ->
                        site.resources().services(node.machine().id()).contains(service.text())))
                .findFirst().map(service -> service + " cannot be used");
    }

    private Optional<String> withoutLocks(Site site) {
        return probes.stream().flatMap(probe -> probe.waitsSince().stream()
                        .filter(since -> since.plus(PATIENCE).isBefore(site.world().time().now()))
                        .map(since -> probe + " waits for a lock since " + since)).findFirst();
    }

    private Optional<String> unanswered(Site site) {
        return unanswered.entrySet().stream()
                .filter(order -> order.getValue().plus(PATIENCE).isBefore(site.world().time().now()))
                .map(order -> order.getKey() + ": not answered").findFirst();
    }
}
