package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.daemon.SimulatedNode;

/** Ordinary events, which must harm no node and stop no service elsewhere. */
public final class OrderlyFaults {
    private static final Duration LONGEST_STALL = Duration.ofSeconds(50);
    private static final Duration LONGEST_STOP = Duration.ofSeconds(50);

    private OrderlyFaults() {}

    /** The system disk of a node takes no voting record for a while. */
    public static Fault stalledDisks() {
        return Fault.local("stalled disk", Duration.ofSeconds(60), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            var until = scene.endAfter(scene.chance().between(Duration.ofSeconds(1), LONGEST_STALL));
            node.cmand().filter(cmand -> !cmand.isWriteStalled()).ifPresent(cmand -> {
                scene.say("the disk of " + node.machine() + " stalls for " + scene.now().until(until).toMillis()
                        + " ms");
                cmand.stallWrites(scene.now().until(until));
            });
        }));
    }

    /** One node, some or all are shut down, at once or one after the other. Their services may stop slowly. */
    public static Fault shutdowns() {
        return Fault.local("orderly shutdown", Duration.ofSeconds(35), scene -> {
            var chance = scene.chance();
            var first = scene.node();
            int share = chance.oneOf(List.of(0, 500, 1000));
            var spread = chance.oneOf(List.of(Duration.ZERO, Duration.ofSeconds(3), Duration.ofSeconds(30)));
            scene.site().nodes().stream().filter(node -> node == first || chance.permille(share)).forEach(node ->
                    scene.site().world().time().at(scene.endAfter(chance.between(Duration.ZERO, spread)),
                            () -> shutDown(scene, node)));
        });
    }

    private static void shutDown(FaultContext scene, SimulatedNode node) {
        if (node.isComplete() && !node.isStopping()) {
            var chance = scene.chance();
            var stop = chance.permille(500) ? Duration.ZERO : chance.between(Duration.ZERO, LONGEST_STOP);
            scene.say(node.machine() + " is shut down in order, and needs " + stop.toMillis() + " ms for its services");
            node.rebootInOrder(stop, chance.between(Duration.ofSeconds(1), Duration.ofSeconds(40)));
        }
    }

    /** One node is cut off from all others for a while, which excuses its own reset. */
    public static Fault lostNodes() {
        return Fault.local("lost node", Duration.ofSeconds(70), scene -> {
            var node = scene.node();
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(40));
            scene.say(node.machine() + " is cut off for " + lasting.toMillis() + " ms");
            scene.disturbs(node, lasting);
            var links = scene.site().links();
            var id = node.machine().id();
            for (var other : scene.site().nodes().stream().filter(one -> one != node).toList()) {
                links.cut(id, other.machine().id());
                links.cut(other.machine().id(), id);
                scene.site().world().time().at(scene.endAfter(lasting), () -> {
                    links.mend(id, other.machine().id());
                    links.mend(other.machine().id(), id);
                });
            }
        });
    }
}
