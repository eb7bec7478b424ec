package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/**
 * The stand-in for an agent that keeps {@link AttributeNames#readable}. The replicas keep their values, and the primary
 * is readable while no replica is.
 *
 * @param kept those of these attributes that are true on some node at the beginning
 */
record StandInReaders(Set<String> kept) {
    static StandInReaders of(ServiceConfiguration configuration, ManagerSnapshot state) {
        var replicated = configuration.replicated();
        return new StandInReaders(replicated.all().stream().flatMap(service -> replicated.promoted(service).stream())
                .map(AttributeNames::readable).filter(name -> !nodesWith(name, state).isEmpty())
                .collect(Collectors.toSet()));
    }

    /** The values that the agents of the primaries would write now. */
    List<NodeAttribute> due(ServiceConfiguration configuration, ManagerSnapshot state) {
        var writes = new ArrayList<NodeAttribute>();
        for (var service : configuration.replicated().all()) {
            ownerOf(service, state).ifPresent(primary -> configuration.replicated().promoted(service).stream()
                    .map(AttributeNames::readable).filter(kept::contains).forEach(name -> {
                        var readable = nodesWith(name, state);
                        boolean alone = readable.stream().filter(node -> !node.equals(primary)).allMatch(node ->
                                ownerOf(ReplicatedServices.instance(service, node), state).isEmpty());
                        if (alone != readable.contains(primary)) {
                            writes.add(NodeAttribute.of(primary, name, false, Optional.of(alone ? "1" : "0")));
                        }
                    }));
        }
        return writes;
    }

    private static List<Integer> nodesWith(String name, ManagerSnapshot state) {
        return state.attributes().stream().filter(one -> one.name().equals(name) && PlacementRules.meets(one.value()))
                .map(NodeAttribute::node).toList();
    }

    private static Optional<Integer> ownerOf(ServiceName unit, ManagerSnapshot state) {
        return state.records().stream().map(VersionedRecord::record)
                .filter(record -> record.name().equals(unit) && record.is(STARTED))
                .map(ServiceRecord::owner).filter(state.managers()::contains).findFirst();
    }
}
