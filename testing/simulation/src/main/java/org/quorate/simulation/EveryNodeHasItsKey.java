package org.quorate.simulation;

import java.util.Optional;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.Eventually;

/** No node is left without its key, so the shared disks accept the writes of each. */
final class EveryNodeHasItsKey implements Eventually {
    @Override
    public Optional<String> missing(Site site) {
        return site.nodes().stream().map(SimulatedNode::machine).filter(one -> !site.reservations().hasKey(one.id()))
                .findFirst().map(machine -> "the disks lack the key of " + machine);
    }
}
