package org.quorate.simulation.daemon;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.HealthTally;
import org.quorate.rgmanager.core.state.ServicesEffect.WatchHealth;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;

/** The answers of resources to their health checks. One answers where it runs, unless the scenario says otherwise. */
public final class Applications {
    private final World world;
    private final RunningResources resources;
    /** The repeated checks, by their nodes and the paths of their resources. */
    private final SortedMap<String, WatchHealth> watches = new TreeMap<>();
    private List<NodeId> failing = List.of();

    Applications(World world, RunningResources resources) {
        this.world = world;
        this.resources = resources;
    }

    /** From now on, all health checks fail on these nodes, and on no others. */
    public void failOn(Collection<NodeId> nodes) {
        failing = List.copyOf(nodes);
        world.trace().say("applications", "health checks fail on " + failing);
    }

    public List<NodeId> failing() {
        return failing;
    }

    boolean answer(NodeId node, ServiceName service, RunAgent call) {
        return !failing.contains(node) && resources.isRunning(node, service.text(), call.type() + ":" + call.name());
    }

    void watch(SimulatedProcess manager, WatchHealth order, Consumer<ServicesEvent> events) {
        watches.put(key(manager, order.call().node()), order);
        repeat(manager, order, new HealthTally(order.check()), Optional.empty(), events);
    }

    void unwatch(SimulatedProcess manager, String path) {
        watches.remove(key(manager, path));
    }

    private void repeat(SimulatedProcess manager, WatchHealth order, HealthTally tally,
            Optional<HealthTally.Verdict> told, Consumer<ServicesEvent> events) {
        if (!order.equals(watches.get(key(manager, order.call().node())))) {
            return;
        }
        var now = world.time().now();
        var verdict = answer(manager.machine().id(), order.service(), order.call()) ? tally.passed()
                : tally.failed(now, now, false);
        if (!told.equals(Optional.of(verdict))) {
            manager.at(now, () -> events.accept(new ServicesEvent.HealthAnswered(order.service(), order.call().node(),
                    order.number(), verdict, "simulated", tally.failingFor(now))));
        }
        manager.at(now.plus(order.check().interval()),
                () -> repeat(manager, order, tally, Optional.of(verdict), events));
    }

    private static String key(SimulatedProcess manager, String path) {
        return manager.machine().id() + " " + path;
    }
}
