package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.world.WorldEvent;

/** Fencing never wakes a machine with its memory, since success gives that machine's services away. */
public final class NobodyResumed implements Invariant {
    @Override
    public Optional<String> judge(WorldEvent happening) {
        return happening instanceof WorldEvent.Resumed(var node, var by)
                ? Optional.of("node " + by + " has fenced node " + node + " and resumed it with its memory")
                : Optional.empty();
    }
}
