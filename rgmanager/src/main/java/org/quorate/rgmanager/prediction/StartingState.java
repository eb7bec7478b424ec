package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.AttributeReport;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;

/**
 * A snapshot in the form in which new cores take it up. Each adopts what runs on its node, as after a restart of
 * rgmanager. Their first reports are then replaced, so that they see nobody join and move nothing.
 *
 * @param records those of the snapshot, with the operations that are under way taken as done
 */
record StartingState(ManagerSnapshot state, List<VersionedRecord> records) {
    /** The incarnation of every node. */
    static final long START = 1;

    StartingState(ManagerSnapshot state) {
        this(state, state.records().stream()
                .map(one -> new VersionedRecord(atRest(one, state), one.version(), 0, one.note())).toList());
    }

    private static ServiceRecord atRest(VersionedRecord written, ManagerSnapshot state) {
        var record = written.record();
        if (record.owner() == 0 && !record.is(DISABLED, FAILED)) {
            return record.in(STOPPED, record.transition());
        }
        if (!state.managers().contains(record.owner()) || record.is(FAILED)) {
            return record;
        }
        var intent = record.is(STOPPING) ? written.note().intent() : Intent.RUN;
        return switch (intent) {
            case STOP -> record.released().in(STOPPED, record.transition());
            case DISABLE -> record.released().in(DISABLED, record.transition());
            case RUN, FENCE, UNKNOWN -> record.in(STARTED, record.transition());
        };
    }

    ServicesEvent.Began began(int node, ServiceConfiguration configuration, OldDefinitions old) {
        var own = records().stream().filter(one -> one.record().owner() == node && one.record().is(STARTED)
                && old.of(one.record().name(), configuration).has(one.record().name())).toList();
        var services = own.stream().map(one -> one.record().name()).toList();
        var parts = new TreeMap<Part, Boolean>();
        services.forEach(service -> old.heldBy(service, configuration)
                .forEach(part -> parts.put(part, old.of(service, configuration).isShared(part))));
        return new ServicesEvent.Began(own, old.copiesFor(services), services, List.of(), parts, false);
    }

    /** The report of a manager that has long been among these. */
    GroupMessage.Report instead(GroupMessage.Report first, SortedMap<Integer, Long> managers,
            ServiceConfiguration configuration) {
        var values = state.attributes().stream().map(one -> new NodeAttribute(one.node(), one.name(), one.forever(),
                one.value(), false, START)).collect(Collectors.partitioningBy(NodeAttribute::forever));
        var absent = configuration.nodes().keySet().stream().filter(node -> !managers.containsKey(node)).toList();
        var stored = new StoredAttributes(new Stamp(1, 0), absent, values.get(true));
        return new GroupMessage.Report(false, managers, records(), List.of(), List.of(), state.locked(), 1,
                first.wallSeconds(), List.of(), List.of(), first.rules(), first.maintained(),
                new AttributeReport(true, state.complete(), stored, Stamp.NONE, values.get(false),
                        first.attributes().keepers(), state.complete(), 0, List.of()), List.of());
    }

    /**
     * A service that the prediction has elsewhere than the real cluster, in words. A start is no difference while the
     * real cluster is about to make some: it is busy, or its plans keep trying a primary or an instance.
     */
    Optional<String> difference(ManagerSnapshot predicted, ServiceConfiguration configuration) {
        var ends = predicted.records().stream().map(VersionedRecord::record)
                .collect(Collectors.toMap(ServiceRecord::name, MemberChoice::runner));
        var differing = state.records().stream().map(VersionedRecord::record)
                .filter(real -> configuration.has(real.name()) && (real.is(STOPPED, DISABLED, FAILED)
                        || real.is(STARTED) && state.managers().contains(real.owner())))
                .filter(real -> MemberChoice.runner(real) != ends.getOrDefault(real.name(), 0)).toList();
        boolean starting = state.busy()
                || differing.stream().anyMatch(real -> configuration.replicated().isUnit(real.name()));
        return differing.stream().filter(real -> !(starting && real.is(STOPPED))).findFirst()
                .map(real -> real.name() + " runs " + place(MemberChoice.runner(real), configuration) + ", but "
                        + place(ends.getOrDefault(real.name(), 0), configuration) + " in the prediction");
    }

    private static String place(int node, ServiceConfiguration configuration) {
        return node == 0 ? "nowhere" : "on " + configuration.nameOf(node);
    }

    /** Whether a manager has seen another node switched off. */
    boolean sawOff(int node, int other) {
        return state.attributes().stream()
                .anyMatch(one -> one.node() == node && one.name().equals(AttributeNames.sawOff(other)));
    }

    /** Whether a check passes on a node; empty if it has no result. */
    Optional<Boolean> passes(int node, String check) {
        return state.attributes().stream()
                .filter(one -> one.node() == node && one.name().equals(AttributeNames.check(check)))
                .map(one -> PlacementRules.meets(one.value())).findFirst();
    }
}
