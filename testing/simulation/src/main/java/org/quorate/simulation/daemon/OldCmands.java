package org.quorate.simulation.daemon;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.simulation.world.SimulatedProcess;

/** One fenced's connections to the cmand processes that its victims had when they failed. */
final class OldCmands {
    private final SimulatedNode node;
    /** The one attempt to connect for each victim's present failure. */
    private final SortedMap<NodeName, Watch> watches = new TreeMap<>();

    private record Watch(Victim victim, Optional<SimulatedProcess> cmand) {}

    OldCmands(SimulatedNode node) {
        this.node = node;
    }

    void follow(Epoch epoch) {
        watches.values().removeIf(watch -> !epoch.victims().contains(watch.victim()));
        epoch.victims().forEach(victim -> watches.computeIfAbsent(victim.name(), name -> new Watch(victim,
                node.site().world().machines().stream().filter(machine -> machine.name().equals(name)).findFirst()
                        .flatMap(machine -> machine.process("cmand")).filter(this::answers))));
    }

    boolean answers(NodeName victim) {
        return Optional.ofNullable(watches.get(victim)).flatMap(Watch::cmand).filter(this::answers).isPresent();
    }

    /** The kernel answers for a process that hangs, but not while the whole machine stands still. */
    private boolean answers(SimulatedProcess cmand) {
        return cmand.isAlive() && !cmand.machine().isPaused()
                && node.site().links().meet(node.machine().id(), cmand.machine().id());
    }
}
