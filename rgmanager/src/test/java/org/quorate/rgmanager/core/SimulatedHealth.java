package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.quorate.rgmanager.core.state.HealthTally;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;

/** The health checks of a world. A check whose target has the port 1 is mistyped, and never passes. */
final class SimulatedHealth {
    static final String ANSWER = "HTTP 503";

    /** The nodes on which all checks fail. */
    IntPredicate failsOn = _ -> false;
    boolean busy;
    /** Whether the programs of all checks are missing. */
    boolean unusable;
    private final World world;
    private final SortedMap<String, ServicesEffect.WatchHealth> watches = new TreeMap<>();

    SimulatedHealth(World world) {
        this.world = world;
    }

    /** The repeated checks, such as {@code 1 service:web/script:app}. */
    List<String> watched() {
        return List.copyOf(watches.keySet());
    }

    void call(Node node, ServicesEffect.RunTheAgent run) {
        node.at(Duration.ofMillis(passes(node, run.agent()) ? 5 : 1000), () -> node.tell(new ServicesEvent.AgentEnded(
                run.service(), run.agent().node(), passes(node, run.agent()) ? 0
                        : unusable ? HealthCheck.UNUSABLE : busy ? HealthCheck.BUSY : 1, ANSWER,
                ServicesEvent.AgentEnded.Cause.EXITED)));
    }

    void watch(Node node, ServicesEffect.WatchHealth order) {
        watches.put(node.id + " " + order.call().node(), order);
        var tally = new HealthTally(order.check());
        node.at(Duration.ofMillis(5), () -> repeat(node, order, tally));
    }

    void unwatch(Node node, String path) {
        watches.remove(node.id + " " + path);
    }

    private void repeat(Node node, ServicesEffect.WatchHealth order, HealthTally tally) {
        if (order.equals(watches.get(node.id + " " + order.call().node()))) {
            boolean passes = passes(node, order.call());
            node.tell(new ServicesEvent.HealthAnswered(order.service(), order.call().node(), order.number(),
                    passes ? tally.passed() : unusable ? tally.unusable()
                            : tally.failed(world.now(), world.now(), busy),
                    passes ? "HTTP 200" : ANSWER, tally.failingFor(world.now())));
            node.at(order.check().interval(), () -> repeat(node, order, tally));
        }
    }

    private boolean passes(Node node, RunAgent call) {
        return !unusable && !failsOn.test(node.id) && !call.agent().endsWith(":1");
    }
}
