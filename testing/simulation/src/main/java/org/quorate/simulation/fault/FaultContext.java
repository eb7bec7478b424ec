package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * The cluster and the time span in which a fault is injected.
 *
 * @param site   all nodes
 * @param chance the fault's own
 * @param end    when all faults have to be over
 */
public record FaultContext(Site site, Chance chance, Moment end) {
    /** The present moment. */
    Moment now() {
        return site.world().time().now();
    }

    /** One of the nodes. */
    SimulatedNode node() {
        return chance.oneOf(site.nodes());
    }

    /** One of the nodes that are on, if any is. */
    Optional<SimulatedNode> nodeThatIsOn() {
        var on = site.nodes().stream().filter(one -> one.machine().isOn()).toList();
        return on.isEmpty() ? Optional.empty() : Optional.of(chance.oneOf(on));
    }

    /** Undoes something that disturbs the whole cluster after that time, or when faults have to be over. */
    void undoAfter(Duration time, Runnable undo) {
        disturbsAll(endAfter(time));
        site.world().time().at(endAfter(time), undo);
    }

    /** The moment after that time, or that at which faults have to be over. */
    Moment endAfter(Duration time) {
        var when = now().plus(time);
        return when.isBefore(end) ? when : end;
    }

    void disturbsAll(Moment until) {
        site.world().happened(new WorldEvent.Disturbed(List.of(), until));
    }

    /** Announces that a fault disturbs this node for that time. */
    void disturbs(SimulatedNode node, Duration time) {
        site.world().happened(new WorldEvent.Disturbed(List.of(node.machine().id()), endAfter(time)));
    }

    void say(String line) {
        site.world().trace().say("fault", line);
    }
}
