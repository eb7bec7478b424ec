package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.config.WatchdogConfig;

/** The faults that matter only to nodes which fence themselves. */
public final class WatchdogFaults {
    private WatchdogFaults() {}

    /** All kinds. */
    public static List<Fault> all() {
        return List.of(busyDevices(), longIsolation());
    }

    /** Another program holds the device for some time. */
    private static Fault busyDevices() {
        return new Fault("busy watchdog", Duration.ofSeconds(60), scene -> {
            var node = scene.node();
            var lasting = scene.chance().between(Duration.ofSeconds(1), Duration.ofSeconds(30));
            scene.say("the watchdog of " + node.machine() + " cannot be opened for " + lasting.toMillis() + " ms");
            node.watchdog().isBusy(true);
            scene.undoAfter(lasting, () -> node.watchdog().isBusy(false));
        });
    }

    /** A node is cut off for longer than the others wait, and its cmand may stall around one of its last feeds. */
    private static Fault longIsolation() {
        return new Fault("isolation", Duration.ofSeconds(50), scene -> scene.nodeThatIsOn().ifPresent(node ->
                WatchdogConfig.of(node.config()).ifPresent(watchdog -> {
            var id = node.machine().id();
            var lasting = scene.chance().between(watchdog.lease(), watchdog.lease().plusSeconds(30));
            boolean hears = scene.chance().permille(200);
            scene.say(node.machine() + (hears ? " is not heard" : " is cut off") + " for " + lasting.toMillis()
                    + " ms");
            scene.site().nodes().stream().map(other -> other.machine().id()).filter(other -> !other.equals(id))
                    .forEach(other -> {
                        Faults.cut(scene, lasting, id, other);
                        if (!hears) {
                            Faults.cut(scene, lasting, other, id);
                        }
                    });
            if (scene.chance().permille(500) && node.watchdog().isArmed()) {
                var timeout = watchdog.timeout();
                node.watchdog().stallsFrom(scene.now().plus(watchdog.lease()).plus(timeout.dividedBy(-4)),
                        scene.chance().between(timeout.dividedBy(2), timeout));
            }
        })));
    }
}
