package org.quorate.rgmanager.core.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.config.postgres.Holdings;
import org.quorate.config.postgres.InstanceOrder;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.ForcedStart;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.OrderView;
import org.quorate.rgmanager.core.attribute.Sightings;
import org.quorate.rgmanager.core.placement.PlacementMemory;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.Promotion;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/**
 * The shared state from which a prediction starts. Any user may read it, so it has no text of an agent
 * beyond what {@code quorate check} tells that user.
 *
 * @param managers the node ids of the managers, in the order in which they would become coordinator
 * @param silent   the members without one, and the absent hands-off nodes that may still run
 * @param complete whether no absent node can have newer attributes
 * @param busy     whether the start, stop or move of a service is due or under way
 * @param self     the node id of the manager that was asked, and would get an order
 */
public record ManagerSnapshot(List<Integer> managers, List<Integer> silent, List<Integer> victims, boolean locked,
        List<VersionedRecord> records, List<NodeAttribute> attributes, boolean complete, PlacementMemory memory,
        boolean busy, int self) {
    /** A cluster of which no node has started. */
    public static final ManagerSnapshot NONE = new ManagerSnapshot(List.of(), List.of(), List.of(), false, List.of(),
            List.of(), true, PlacementMemory.NONE, false, 0);

    /** The state of a manager that agrees with the others. */
    public static ManagerSnapshot of(CoreContext context) {
        var joinings = context.members().managers();
        return new ManagerSnapshot(joinings.keySet().stream().sorted(Comparator.comparing(joinings::get)).toList(),
                context.silent().stream().filter(node -> !context.isSwitchedOff(node)).toList(), context.victims(),
                context.records().locked(), context.records().all(),
                attributesOf(context), context.attributes().isComplete(),
                context.targets().tracks().copy(context.now()),
                context.services().stream().map(context.targets()::of).anyMatch(Target::isUnderWay), context.self());
    }

    public Stream<Sighting> sightings() {
        return attributes.stream().flatMap(one -> Sightings.parse(one.name(), one.value()).stream());
    }

    /** The same without the records of services that none of these configurations has and that no node holds. */
    public ManagerSnapshot withoutRemoved(ServiceConfiguration... configurations) {
        return new ManagerSnapshot(managers, silent, victims, locked, records.stream()
                .filter(one -> one.record().holder() != 0 || Stream.of(configurations)
                        .anyMatch(configuration -> configuration.has(one.record().name()))).toList(),
                attributes, complete, memory, busy, self);
    }

    /** The same if these absent nodes are off. */
    public ManagerSnapshot withOff(List<Integer> nodes) {
        return new ManagerSnapshot(managers, silent.stream().filter(node -> !nodes.contains(node)).toList(), victims,
                locked, records, attributes, complete, memory, busy, self);
    }

    /** The services and instances that run by an older cluster.conf, each with its version. */
    public SortedMap<ServiceName, Integer> outdated() {
        var all = new TreeMap<ServiceName, Integer>();
        attributes.forEach(one -> AttributeNames.outdatedUnit(one.name()).filter(unit -> records.stream()
                        .anyMatch(held -> held.record().name().equals(unit) && held.record().owner() == one.node()))
                .ifPresent(unit -> all.put(unit, Integer.valueOf(one.value()))));
        return all;
    }

    /**
     * The scores, the databases' records and holdings, rgmanager's own stored values, what nodes lack, and 1 or 0 for
     * each other attribute that bears on placement.
     */
    private static List<NodeAttribute> attributesOf(CoreContext context) {
        var relations = context.configuration().relations();
        var replicated = context.configuration().replicated();
        var switches = new TreeSet<String>();
        var scores = new TreeSet<String>();
        var ofDatabases = new TreeSet<String>();
        relations.requiring().forEach(service -> switches.addAll(relations.required(service)));
        for (var service : replicated.all()) {
            switches.add(AttributeNames.ban(service));
            replicated.promoted(service).forEach(resource -> scores.add(AttributeNames.score(resource)));
            replicated.promoted(service).forEach(resource ->
                    ofDatabases.addAll(List.of(InstanceOrder.recordAttribute(resource), Holdings.attribute(resource))));
        }
        var kept = new ArrayList<NodeAttribute>();
        context.attributes().sightings().all().forEach(seen -> kept.add(Sightings.attribute(seen.withoutOutput())));
        for (var one : context.attributes().all()) {
            if (OrderNames.isOrder(one)) {
                context.order(one.name())
                        .ifPresent(value -> kept.add(NodeAttribute.of(0, one.name(), false, Optional.of(value))));
            } else if (one.name().equals(OrderView.WITNESSES) || Sightings.isOne(one)
                    || AttributeNames.isIdentity(one.name()) || ForcedStart.isOne(one)
                    || one.name().equals(AttributeNames.RESUMED) || one.name().equals(AttributeNames.MANAGERS)) {
                // The nodes of a prediction have other starts, and only the orders and sightings in force are kept.
                continue;
            } else if (scores.contains(one.name()) && Promotion.isScore(one.value())
                    || ofDatabases.contains(one.name()) || AttributeNames.outdatedUnit(one.name()).isPresent()
                    || AttributeNames.isOwn(one.name()) && one.forever()) {
                kept.add(one);
            } else if (AttributeNames.lackingService(one.name()).isPresent()) {
                kept.add(NodeAttribute.of(one.node(), one.name(), false,
                        Optional.of(withoutArguments(one.value()))));
            } else if (AttributeNames.endangersSwitchover(one)) {
                kept.add(NodeAttribute.of(one.node(), one.name(), false, Optional.of(AttributeNames.SWITCHOVER)));
            } else if (switches.contains(one.name()) || AttributeNames.isOwn(one.name())) {
                kept.add(NodeAttribute.of(one.node(), one.name(), one.forever(),
                        Optional.of(PlacementRules.meets(one.value()) ? "1" : "0")));
            }
        }
        return kept;
    }

    /** Somebody may have written arguments, and so a password, after the path of a script that is then not found. */
    private static String withoutArguments(String lack) {
        return lack.replaceFirst("(?s)^(it has no [^/]*/\\S*)\\s.*", "$1");
    }
}
