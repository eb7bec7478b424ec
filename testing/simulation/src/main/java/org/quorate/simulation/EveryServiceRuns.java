package org.quorate.simulation;

import java.util.Optional;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.Eventually;

/** All machines have all their daemons, and every service runs on exactly one of them. */
public final class EveryServiceRuns implements Eventually {
    /** The machines that lack a daemon, if any does. */
    static Optional<String> missingDaemons(Site site) {
        var incomplete = site.nodes().stream().filter(node -> !node.isComplete()).map(SimulatedNode::machine).toList();
        return incomplete.isEmpty() ? Optional.empty() : Optional.of("daemons are missing on " + incomplete);
    }

    @Override
    public Optional<String> missing(Site site) {
        return missingDaemons(site).or(() -> missingService(site));
    }

    private static Optional<String> missingService(Site site) {
        for (var service : site.services()) {
            long owners = site.nodes().stream()
                    .filter(node -> site.resources().services(node.machine().id()).contains(service.text())).count();
            if (owners != 1) {
                return Optional.of(service + " runs on " + owners + " nodes");
            }
        }
        return Optional.empty();
    }
}
