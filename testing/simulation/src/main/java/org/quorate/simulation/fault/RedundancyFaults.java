package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.disk.SimulatedDisk.Defect;

/** The loss of one of two links, and of the way to an arbiter, as the cores experience them. */
public final class RedundancyFaults {
    /** dlmd's shell changes links after at most this part of the token timeout. */
    private static final int CHANGES_IN_TOKEN = 5;

    private RedundancyFaults() {}

    /** One link of a node is cut. Datagrams take both links, so only dlmd's connections pause; messages come twice. */
    public static Fault linkCut() {
        return new Fault("link cut", Duration.ofSeconds(20), scene -> {
            var node = scene.node();
            var pause = node.config().totem().token().dividedBy(CHANGES_IN_TOKEN);
            scene.say("one link of " + node.machine() + " is cut");
            scene.site().links().repeat(scene.chance().between(0, 1000));
            scene.undoAfter(pause, () -> scene.site().links().repeat(0));
            scene.site().nodes().stream().filter(other -> other != node).forEach(other -> {
                Degradations.hold(scene, "dlmd", node, other, pause);
                Degradations.hold(scene, "dlmd", other, node, pause);
            });
        });
    }

    /** The arbiter is down, or one node cannot reach it. */
    public static Fault arbiterOutage() {
        return new Fault("arbiter outage", Duration.ofSeconds(40), scene -> {
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(40));
            for (var node : scene.chance().permille(500) ? scene.site().nodes() : List.of(scene.node())) {
                scene.say(node.machine() + " cannot reach the arbiter for " + lasting.toMillis() + " ms");
                scene.undoAfter(lasting,
                        scene.site().disk().orElseThrow().breakPath(node.machine().id(), Defect.HANGING_WRITES));
            }
        });
    }
}
