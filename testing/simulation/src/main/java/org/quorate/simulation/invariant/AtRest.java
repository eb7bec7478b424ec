package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.daemon.Site;

/** For every service, the answer of every manager is to stay, or to wait for a reason that lasts. */
public final class AtRest implements Eventually {
    @Override
    public Optional<String> missing(Site site) {
        return site.nodes().stream().flatMap(node -> node.rgmanager().filter(manager -> manager.records().isPresent())
                .stream().flatMap(manager -> manager.unsettled().stream())
                .map(line -> node.machine() + " does not come to rest with " + line)).findFirst();
    }
}
