package org.quorate.simulation.fault;

import java.time.Duration;

/** Faults in which a fence device says "off" of a machine that runs, or would run on. */
public final class FenceDeviceFaults {
    private FenceDeviceFaults() {}

    /** A first or a backup method calls a running machine off and cannot switch it, as after a live migration. */
    public static Fault wrongOff() {
        return new Fault("wrong off", Duration.ofSeconds(40), scene -> {
            var machine = scene.node().machine();
            int level = scene.chance().permille(750) ? 1 : 2;
            var lasting = scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(120));
            scene.say("fence method " + level + " says that " + machine + " is off for " + lasting.toMillis() + " ms");
            scene.undoAfter(lasting, scene.site().fences().deny(machine.id(), level));
        });
    }

    /** A machine is suspended, and later discarded and started afresh by a person. */
    public static Fault suspensions() {
        return new Fault("suspension", Duration.ofSeconds(70), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            scene.say(node.machine() + " is suspended");
            scene.site().fences().suspend(node.machine().id());
            scene.undoAfter(scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(30)),
                    node.machine()::powerOn);
        }));
    }
}
