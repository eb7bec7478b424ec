package org.quorate.simulation.fault;

import java.time.Duration;
import org.quorate.simulation.kernel.Kernels;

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
}
