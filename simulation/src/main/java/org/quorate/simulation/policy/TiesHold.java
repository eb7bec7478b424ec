package org.quorate.simulation.policy;

import java.util.Optional;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.Eventually;

/** Each started service is where its domain, {@code with} and {@code depend} allow it, unless it is held there. */
public final class TiesHold implements Eventually {
    @Override
    public Optional<String> missing(Site site) {
        var looked = ServiceSnapshot.of(site);
        return looked.present().isEmpty() ? Optional.of(looked.otherwise()) : looked.present()
                .filter(present -> !present.locked()).flatMap(present -> present.records().values().stream()
                        .filter(record -> record.is(ServiceState.STARTED) && !record.frozen())
                        .flatMap(record -> wrong(present, record).map(why -> record.name() + why).stream())
                        .findFirst());
    }

    private static Optional<String> wrong(ServiceSnapshot present, ServiceRecord record) {
        String service = record.name().text();
        var layout = present.layout();
        if (!layout.domain(service).allows(present.nameOf(record.owner()))) {
            return Optional.of(" runs outside its restricted domain");
        }
        if (layout.attribute(service, "depend_mode", "hard").equals("soft")) {
            return Optional.empty();
        }
        String leader = layout.attribute(service, "with", "");
        if (!leader.isEmpty() && present.record(leader).owner() != record.owner()) {
            return Optional.of(" is not with " + leader);
        }
        return layout.dependencies(service).stream().filter(other -> !present.isStarted(other)).findFirst()
                .map(other -> " runs without " + other);
    }
}
