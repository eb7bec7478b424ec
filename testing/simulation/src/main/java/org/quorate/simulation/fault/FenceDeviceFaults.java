package org.quorate.simulation.fault;

import java.time.Duration;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.SimulatedNode;

/** Faults that put fence devices to the test: a wrong or misleading "off", and a race for them. */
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

    /** The two nodes of a pair stop hearing each other, or one the other, and both still reach the devices. */
    public static Fault splitsOfPair() {
        return new Fault("split of the pair", Duration.ofSeconds(35), scene -> {
            var links = scene.site().links();
            var one = scene.node().machine().id();
            var other = peerOf(one, scene);
            boolean both = scene.chance().permille(750);
            var lasting = scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(90));
            scene.say("node " + one + (both ? " and node " + other + " lose each other" : " is not heard") + " for "
                    + lasting.toMillis() + " ms");
            links.cut(one, other);
            if (both) {
                links.cut(other, one);
            }
            scene.undoAfter(lasting, () -> {
                links.mend(one, other);
                links.mend(other, one);
            });
        });
    }

    /**
     * A hypervisor saves one node of a quiet pair, which does not find its peer when it is resumed. Only the fencing
     * resumes it.
     */
    public static Fault suspensionsOfPair() {
        return new Fault("suspension in a pair", Duration.ofSeconds(35), scene -> {
            if (!scene.site().nodes().stream().allMatch(FenceDeviceFaults::isMemberOfPair)) {
                return;
            }
            var links = scene.site().links();
            var one = scene.node().machine().id();
            var other = peerOf(one, scene);
            scene.say("node " + one + " is saved, and loses its link");
            scene.site().fences().save(one);
            links.cut(one, other);
            links.cut(other, one);
            scene.undoAfter(Duration.ofSeconds(90), () -> {
                links.mend(one, other);
                links.mend(other, one);
                scene.site().fences().restore(one);
            });
        });
    }

    private static boolean isMemberOfPair(SimulatedNode node) {
        return node.isComplete() && !node.machine().isPaused()
                && node.cmand().filter(cmand -> cmand.memberCount() == 2).isPresent();
    }

    private static NodeId peerOf(NodeId one, FaultContext scene) {
        return scene.site().nodes().stream().map(node -> node.machine().id()).filter(id -> !id.equals(one))
                .findFirst().orElseThrow();
    }

    /**
     * A hypervisor saves a machine, and a person resumes it later. Or a machine sleeps behind a board, and a person
     * starts it afresh.
     */
    public static Fault suspensions() {
        return new Fault("suspension", Duration.ofSeconds(70), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            var id = node.machine().id();
            var lasting = scene.chance().between(Duration.ofSeconds(5), Duration.ofSeconds(30));
            if (scene.chance().permille(600)) {
                scene.say(node.machine() + " is saved for " + lasting.toMillis() + " ms");
                scene.site().fences().save(id);
                scene.undoAfter(lasting, () -> scene.site().fences().restore(id));
            } else {
                scene.say(node.machine() + " is suspended");
                scene.site().fences().suspend(id);
                scene.undoAfter(lasting, node.machine()::powerOn);
            }
        }));
    }
}
