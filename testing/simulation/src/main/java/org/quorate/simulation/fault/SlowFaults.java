package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.world.SimulatedProcess;

/** Overload of a quiet cluster. These faults disturb nobody, so they excuse no harm. */
public final class SlowFaults {
    /** The daemons that pause. */
    public static final List<String> DAEMONS = List.of("dlmd", "fenced", "rgmanager");
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);
    /** The shortest time limit of an agent is longer. */
    private static final Duration LONGEST_SHORTAGE = Duration.ofSeconds(9);
    /** Pauses that follow each other without it would be a single longer one. */
    private static final Duration RESPITE = Duration.ofSeconds(1);

    private SlowFaults() {}

    /** A daemon stands still on one node, on some or on all. */
    public static Fault pausedDaemons() {
        return Fault.local("paused daemon", Duration.ofSeconds(25), scene -> {
            var daemon = scene.chance().oneOf(DAEMONS);
            PassingFaults.someNodes(scene).forEach(node -> node.machine().process(daemon)
                    .filter(process -> !process.wasPausedWithin(RESPITE)).ifPresent(process -> pause(scene, process)));
        });
    }

    private static void pause(FaultContext scene, SimulatedProcess process) {
        var lasting = scene.chance().permille(300) ? LONGEST_PAUSE : scene.chance().between(RESPITE, LONGEST_PAUSE);
        scene.say(process + " is stopped for " + lasting.toMillis() + " ms");
        process.pause();
        scene.site().world().time().after(lasting, process::resume);
    }

    /** No agent can be launched on a node for a while. */
    public static Fault failingLaunches() {
        return Fault.local("failing launches", Duration.ofSeconds(25), scene -> {
            var machine = scene.node().machine();
            var lasting = scene.chance().between(RESPITE, LONGEST_SHORTAGE);
            scene.say(machine + " has no free process for " + lasting.toMillis() + " ms");
            scene.site().agents().postponeLaunches(machine.id(), scene.now().plus(lasting));
        });
    }
}
