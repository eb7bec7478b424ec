package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.world.WorldEvent;

/** From {@link #begin} on, no node goes down and no resource stops. */
public final class Undisturbed implements Invariant {
    private boolean begun;

    /** Marks the moment at which the cluster has settled. */
    public void begin() {
        begun = true;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        boolean disturbs = happening instanceof WorldEvent.PoweredOff || happening instanceof WorldEvent.CmandEnded
                || happening instanceof WorldEvent.ResourceStopped;
        return begun && disturbs ? Optional.of("a fault that should interrupt nothing led to " + happening)
                : Optional.empty();
    }
}
