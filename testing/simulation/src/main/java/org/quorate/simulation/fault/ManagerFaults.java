package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.SimulatedNode;

/** The faults that test what the resource managers share: their records and their stored values. */
public final class ManagerFaults {
    private ManagerFaults() {}

    /** A service's record gets any state and any owner, as a fault in a core could write it. */
    public static Fault wrongRecords() {
        return new Fault("wrong record", Duration.ofSeconds(8), scene -> scene.nodeThatIsOn()
                .flatMap(SimulatedNode::rgmanager).filter(_ -> !scene.site().services().isEmpty())
                .ifPresent(manager -> {
                    var service = scene.chance().oneOf(scene.site().services());
                    var state = scene.chance().oneOf(List.of(ServiceState.values()));
                    int owner = scene.chance().permille(500) ? 0 : scene.node().machine().id().number();
                    scene.say("a wrong record says that " + service + " is " + state.text() + " on node " + owner);
                    manager.writeWrongly(service, old -> old.released().ownedBy(owner).in(state, old.transition()));
                }));
    }

    /** rgmanager stays away for some time, while its node goes on voting. */
    public static Fault stoppedManagers() {
        return new Fault("stopped manager", Duration.ofSeconds(20), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            boolean inOrder = scene.chance().permille(700);
            scene.say("rgmanager of " + node.machine() + (inOrder ? " is stopped" : " is killed, and stays away"));
            node.stopManager(inOrder);
            scene.undoAfter(scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(50)), node::startManager);
        }));
    }

    /** All nodes lose power within a short time, and some of them return long after the others. */
    public static Fault blackouts() {
        return new Fault("blackout", Duration.ofSeconds(45), scene -> {
            scene.say("all nodes lose power");
            var spread = scene.chance().oneOf(List.of(Duration.ofMillis(50), Duration.ofSeconds(8)));
            for (var node : scene.site().nodes()) {
                scene.undoAfter(scene.chance().between(Duration.ZERO, spread), node.machine()::powerOff);
                var off = Duration.ofSeconds(scene.chance().permille(650) ? 1 : 40);
                scene.undoAfter(spread.plus(off), node.machine()::powerOn);
            }
        });
    }

    /** A node's disk needs long for the stored attributes. */
    public static Fault slowAttributeDisks() {
        return new Fault("slow attributes", Duration.ofSeconds(40), scene -> {
            var node = scene.node();
            var each = scene.chance().between(Duration.ofMillis(200), Duration.ofSeconds(3));
            scene.say(node.machine() + " needs " + each.toMillis() + " ms to store its attributes");
            node.storesAttributesIn(each);
            scene.undoAfter(Duration.ofSeconds(20), () -> node.storesAttributesIn(SimulatedNode.USUAL_WRITE));
        });
    }
}
