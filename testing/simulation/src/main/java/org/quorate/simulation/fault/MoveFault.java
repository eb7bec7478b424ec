package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.world.SimulatedProcess;

/** The faults that hit one node at a chosen step of a planned move. All of them pass by themselves. */
public enum MoveFault {
    POWER_CUT, MANAGER_KILLED, MANAGER_ENDS, LOCK_DAEMON_KILLED, DAEMON_PAUSED, CUT_OFF;

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(8);

    /** Injects the fault now. */
    public void hit(FaultContext scene, SimulatedNode node) {
        var machine = node.machine();
        var lasting = scene.chance().between(SHORTEST, LONGEST);
        scene.say(this + " on " + machine + " in a move");
        scene.disturbsAll(scene.now());
        switch (this) {
            case POWER_CUT -> node.reboot();
            case MANAGER_KILLED -> machine.process("rgmanager").ifPresent(SimulatedProcess::end);
            case MANAGER_ENDS -> {
                node.stopManager(true);
                scene.site().world().time().after(LONGEST, node::startManager);
            }
            case LOCK_DAEMON_KILLED -> machine.process("dlmd").ifPresent(SimulatedProcess::end);
            case DAEMON_PAUSED -> machine.process(scene.chance().oneOf(List.of("rgmanager", "dlmd", "cmand")))
                    .ifPresent(process -> {
                        process.pause();
                        scene.undoAfter(lasting, process::resume);
                    });
            case CUT_OFF -> scene.site().nodes().stream().filter(other -> !other.equals(node)).forEach(other -> {
                Faults.cut(scene, lasting, machine.id(), other.machine().id());
                Faults.cut(scene, lasting, other.machine().id(), machine.id());
            });
        }
    }
}
