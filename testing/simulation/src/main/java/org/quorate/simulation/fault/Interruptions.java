package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.simulation.daemon.SimulatedNode;

/** Faults that come while something is being done to a service: what chance alone seldom hits. */
final class Interruptions {
    private static final Duration LOOK = Duration.ofMillis(40);
    private static final int LOOKS = 200;

    private Interruptions() {}

    /** Agents hang: those with a time limit until they are killed. */
    static Fault hangingAgents() {
        return new Fault("hanging agents", Duration.ofSeconds(70), scene -> {
            int permille = scene.chance().between(50, 400);
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(10));
            scene.say(permille + " of 1000 service agents hang for " + lasting.toMillis() + " ms");
            scene.site().agents().hanging(permille);
            scene.undoAfter(lasting, () -> scene.site().agents().hanging(0));
        });
    }

    /** rgmanager is killed while an agent of it starts, stops, checks or migrates something; its node lives. */
    static Fault managerCrashes() {
        return new Fault("manager crash", Duration.ofSeconds(30), scene -> await(scene, LOOKS));
    }

    /**
     * While a node is being cut off, or just after it, the network falls apart in another way, and who cuts it off may
     * lose its cmand: what was decided on one side is told to the other later.
     */
    static Fault ofFencing() {
        return new Fault("interrupted fencing", Duration.ofSeconds(60), scene -> {
            boolean[] over = new boolean[1];
            scene.site().world().whenFencing((by, victim) -> {
                if (!over[0] && scene.now().isBefore(scene.end())) {
                    over[0] = true;
                    scene.undoAfter(scene.chance().between(Duration.ZERO, Duration.ofSeconds(6)), () -> {
                        scene.say("something happens while node " + by + " cuts off node " + victim);
                        Faults.partitions(scene.chance().oneOf(List.of(Faults.Partition.values()))).action()
                                .accept(scene);
                        if (scene.chance().permille(300)) {
                            scene.site().node(by).machine().process("cmand").ifPresent(process -> process.end());
                        }
                    });
                }
            });
        });
    }

    private static void await(FaultContext scene, int looks) {
        var busy = operating(scene);
        if (busy.isPresent()) {
            busy.get().machine().process("rgmanager").ifPresent(process -> {
                scene.say("rgmanager of " + busy.get().machine() + " is killed while an agent runs");
                process.end();
            });
        } else if (looks > 0 && scene.now().isBefore(scene.end())) {
            scene.site().world().time().after(LOOK, () -> await(scene, looks - 1));
        }
    }

    private static Optional<SimulatedNode> operating(FaultContext scene) {
        var busy = scene.site().nodes().stream().filter(node -> node.machine().process("rgmanager").isPresent()
                && scene.site().agents().isChanging(node.machine())).toList();
        return busy.isEmpty() ? Optional.empty() : Optional.of(scene.chance().oneOf(busy));
    }
}
