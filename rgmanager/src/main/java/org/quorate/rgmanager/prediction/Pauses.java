package org.quorate.rgmanager.prediction;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.prediction.Supervision;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/** The frozen services and instances, and the unmanaged resources, at one moment of a prediction. */
record Pauses(List<Supervision> all) {
    static Pauses in(PredictionRun cluster) {
        var state = cluster.snapshot();
        var configuration = cluster.configuration();
        var frozen = state.records().stream().map(VersionedRecord::record).filter(ServiceRecord::frozen)
                .map(ServiceRecord::name).filter(configuration::has).map(unit -> ofUnit(unit, configuration));
        var unmanaged = state.attributes().stream().flatMap(one -> OrderNames.resourceOf(one.name()).stream())
                .flatMap(path -> configuration.declared().stream().filter(service -> path.startsWith(service + "/"))
                        .map(service -> new Supervision(service, Supervision.Part.RESOURCE,
                                path.substring(service.text().length() + 1), true)));
        return new Pauses(Stream.concat(frozen, unmanaged).distinct().toList());
    }

    private static Supervision ofUnit(ServiceName name, ServiceConfiguration configuration) {
        return configuration.replicated().unit(name).filter(ReplicatedServices.Unit::isInstance)
                .map(unit -> new Supervision(unit.service(), Supervision.Part.INSTANCE,
                        configuration.nameOf(unit.node()), true))
                .orElseGet(() -> new Supervision(name, Supervision.Part.SERVICE, "", true));
    }

    /** The pauses that have begun since an earlier moment, and then those that have ended. */
    List<Supervision> since(Pauses earlier) {
        return Stream.concat(all.stream().filter(one -> !earlier.all.contains(one)),
                earlier.all.stream().filter(one -> !all.contains(one))
                        .map(one -> new Supervision(one.service(), one.part(), one.name(), false))).toList();
    }
}
