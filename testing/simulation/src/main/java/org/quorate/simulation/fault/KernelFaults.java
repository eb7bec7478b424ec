package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.kernel.Kernels;
import org.quorate.simulation.kernel.SimulatedKernel;

/** Faults that concern only the kernels' lock managers. */
public final class KernelFaults {
    private KernelFaults() {}

    /** A firewall blocks the kernel's port of one node for a while, and lets everything else pass. */
    public static Fault blockedPorts() {
        return new Fault("blocked kernel port", Duration.ofSeconds(60), scene -> {
            var blocked = scene.node().machine();
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(90));
            var firewall = scene.site().world().firewall();
            scene.say("the kernel's port of " + blocked + " is blocked for " + lasting.toMillis() + " ms");
            for (var other : scene.site().world().machines()) {
                firewall.close(Kernels.PROGRAM, other.id(), blocked.id());
                scene.undoAfter(lasting, () -> firewall.open(Kernels.PROGRAM, other.id(), blocked.id()));
            }
        });
    }

    /** The shared disk hangs for a while on one node, or on all. Each gets it back at another moment. */
    public static Fault hangingDisks() {
        return new Fault("hanging shared disk", Duration.ofSeconds(120), scene -> {
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(100));
            var nodes = scene.chance().permille(300) ? scene.site().nodes() : List.of(scene.node());
            scene.say("the shared disk hangs on " + nodes.size() + " nodes for " + lasting.toMillis() + " ms");
            var disks = nodes.stream().flatMap(node -> node.kernel().stream()).map(SimulatedKernel::disk).toList();
            for (var disk : disks) {
                disk.cut();
                scene.undoAfter(lasting.plus(scene.chance().between(Duration.ZERO, Duration.ofSeconds(20))),
                        disk::mend);
            }
        });
    }
}
