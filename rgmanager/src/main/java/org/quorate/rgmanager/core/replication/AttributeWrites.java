package org.quorate.rgmanager.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.AttributeTable;
import org.quorate.rgmanager.core.attribute.ForcedStart;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.OrderView;
import org.quorate.rgmanager.core.attribute.Reservations;
import org.quorate.rgmanager.core.attribute.Sightings;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.wording.Wording;

/** The writes of this node to the table of attributes. */
public final class AttributeWrites {
    private static final int MOST_VALUES = 4096;
    private static final int LONGEST = 1024;

    private final CoreContext context;
    private final AttributeTable table;
    private final AttributeStorage storage;
    /** The writes that the group has not applied, by id; all are sent again after each agreement. */
    private final SortedMap<Long, Write> undelivered = new TreeMap<>();
    /** The answers that wait until enough managers have the table as it is now on their disks. */
    private final List<Unstored> unstored = new ArrayList<>();
    /** The values that this manager's own attributes are to have; they are written again if the table loses them. */
    private final SortedMap<String, String> own = new TreeMap<>();
    /** The latest write of each key that was applied here alone; they are sent after the next agreement. */
    private final List<NodeAttribute> madeAlone = new ArrayList<>();
    /** The id of the latest write; only grows. */
    private long ids;

    private record Write(NodeAttribute attribute, Consumer<Boolean> then) {}

    private record Unstored(Stamp stamp, Consumer<Boolean> then) {}

    public AttributeWrites(CoreContext context) {
        this.context = context;
        table = context.attributes();
        storage = new AttributeStorage(context);
    }

    public AttributeStorage storage() {
        return storage;
    }

    /** An agent's write; {@code then} hears whether it is delivered, and stored if it lasts forever. */
    void writeForAgent(NodeAttribute attribute, Consumer<Boolean> then) {
        boolean fits = attribute.deleted() || attribute.name().length() + attribute.value().length() <= LONGEST
                && (table.all().stream().filter(value -> !AttributeNames.isOwn(value.name())).count() < MOST_VALUES
                        || table.value(attribute.node(), attribute.name()).isPresent());
        if (fits && !AttributeNames.isOwn(attribute.name())) {
            write(attribute, then);
        } else {
            context.say(Weight.WARNING, "refusing an agent's node attribute: at most " + MOST_VALUES + " are kept, of "
                    + LONGEST + " characters each, and no name starts with #");
            then.accept(false);
        }
    }

    /** Sends a write; {@code then} hears whether it is delivered, and stored if it lasts forever. */
    public void write(NodeAttribute attribute, Consumer<Boolean> then) {
        if (isAlone()) {
            // Agents repeat a failed write until it succeeds, also in a stop that has to end without quorum.
            if (!attribute.forever() && attribute.node() == context.self()) {
                madeAlone.removeIf(attribute::hasKeyOf);
                madeAlone.add(attribute);
            }
            then.accept(!attribute.forever() && apply(attribute));
        } else if (context.agreed() && table.has(attribute) && (!attribute.forever() || table.succession().isEmpty())
                && !isUnderWay(attribute)) {
            answer(attribute, true, then);
        } else {
            undelivered.put(++ids, new Write(attribute, then));
            if (context.agreed()) {
                context.tell(new GroupMessage.SetAttribute(ids, attribute));
            }
        }
    }

    /** Sends a write for whose end nobody waits. */
    public void send(NodeAttribute attribute) {
        write(attribute, _ -> { });
    }

    /** Stores a value of the whole cluster, unless the same write is on its way. It is sent even if it changes none. */
    public void store(NodeAttribute attribute) {
        var last = undelivered.reversed().values().stream().map(Write::attribute).filter(attribute::hasKeyOf)
                .findFirst();
        if (!last.equals(Optional.of(attribute))) {
            undelivered.put(++ids, new Write(attribute, _ -> { }));
            context.tell(new GroupMessage.SetAttribute(ids, attribute));
        }
    }

    /** Whether a write of this node with the same key has not been applied yet. */
    public boolean isUnderWay(NodeAttribute attribute) {
        return undelivered.values().stream().map(Write::attribute).anyMatch(attribute::hasKeyOf);
    }

    private boolean isAlone() {
        return !context.quorate() || !context.members().takesPart();
    }

    /** Sets one of this manager's own attributes, or removes it. */
    public void keep(String name, Optional<String> value) {
        var cut = value.map(Wording.RHCS::text).map(text -> text.substring(0, Math.min(text.length(), LONGEST)));
        if (!cut.equals(Optional.ofNullable(own.get(name)))) {
            own.compute(name, (_, _) -> cut.orElse(null));
            publish(name);
        }
    }

    private void publish(String name) {
        write(NodeAttribute.of(context.self(), name, false, Optional.ofNullable(own.get(name))), _ -> { });
    }

    /**
     * All managers have reported.
     *
     * @return whether they bring other stored values than the agents were shown during a wait for nodes
     */
    boolean agreed(ReportExchange exchange) {
        var shown = Optional.of(table).filter(_ -> !table.missed().isEmpty() || table.rivals().exist())
                .map(_ -> storedForAgents());
        table.agree(context.members().epoch(), exchange.attributes(), context.configuration().nodes().keySet(),
                context.members()::startOf, exchange::wallSecondsOf);
        storage.agreed();
        if (!table.isComplete()) {
            failUnstored();
        }
        var late = List.copyOf(madeAlone);
        madeAlone.clear();
        late.forEach(attribute -> write(attribute, _ -> { }));
        writeAgain();
        var names = new TreeSet<>(own.keySet());
        table.all().stream().filter(value -> value.node() == context.self()).map(NodeAttribute::name)
                .filter(AttributeNames::isOwn).forEach(names::add);
        names.forEach(this::publish);
        return shown.filter(old -> !old.equals(storedForAgents())).isPresent();
    }

    private List<NodeAttribute> storedForAgents() {
        return table.forAgents().stream().filter(NodeAttribute::forever).toList();
    }

    /** Asks all managers to go on with the data of a node, or with node 0 of any of them. */
    public void force(int node) {
        var configuration = context.configuration();
        var services = new TreeMap<String, List<Integer>>();
        configuration.replicated().all().stream().filter(one -> !configuration.replicated().promoted(one).isEmpty())
                .forEach(service -> services.put(service.text(), configuration.nodes().keySet().stream()
                        .filter(other -> configuration.allows(service, other)).toList()));
        context.tell(new GroupMessage.ForceAttributes(node, context.wallSeconds(), services));
    }

    /**
     * The group delivers such an order.
     *
     * @return whether this node's agents were shown other stored values before
     */
    boolean forced(GroupMessage.ForceAttributes order) {
        var shown = storedForAgents();
        var services = new TreeMap<ServiceName, List<Integer>>();
        order.services().forEach((name, nodes) -> services.put(new ServiceName(name), nodes));
        var decision = table.force(order.node(), order.wallSeconds(), services,
                context.configuration().nodes().keySet().stream().filter(context.members()::isMember).toList());
        context.say(Weight.WARNING, "no longer waiting for nodes that may have newer stored values, because of an"
                + " administrator's order" + decision.map(ForcedStart::overruled).filter(nodes -> !nodes.isEmpty())
                        .map(nodes -> "; it overrules " + nodes.stream().map(context::nameOf)
                                .collect(Collectors.joining(" and "))).orElse(""));
        context.nodesChanged();
        return !shown.equals(storedForAgents());
    }

    /** Every manager does this, so that it happens whichever of them is left. */
    private void confirmForcedStart() {
        table.lastForcedStart().ifPresent(start -> table.keepers().map(keepers -> start.confirmedBy(keepers.nodes()))
                .filter(next -> !next.equals(start) && !isUnderWay(next.attribute())
                        && storage.isConfirmed(table.stamp())).ifPresent(next -> send(next.attribute())));
    }

    private void writeAgain() {
        var writes = List.copyOf(undelivered.values());
        undelivered.clear();
        // The steward of the new epoch stores the orders and sightings as they are then.
        writes.stream().filter(write -> !OrderNames.isOrder(write.attribute())
                        && !(Sightings.isOne(write.attribute()) && write.attribute().forever())
                        && !write.attribute().name().equals(OrderView.WITNESSES))
                .forEach(write -> write(write.attribute(), write.then()));
    }

    /** The group delivers a write, perhaps one of this node. */
    public void delivered(int from, GroupMessage.SetAttribute message) {
        if (message.attribute().forever()) {
            storage.isNeeded();
            if (table.succession().isPresent()) {
                // Its sender repeats it in the epoch that names the keepers.
                return;
            }
        }
        boolean applied = apply(message.attribute());
        var write = from == context.self() ? undelivered.remove(message.id()) : null;
        if (write != null) {
            answer(write.attribute(), applied, write.then());
        }
    }

    /** Changes this member's table, and returns whether that has taken the value. */
    public boolean apply(NodeAttribute attribute) {
        context.nodesChanged();
        if (Sightings.isOne(attribute)) {
            context.touchWithRelatives(Sightings.serviceOf(attribute.name()));
        }
        OrderNames.serviceOf(attribute.name()).ifPresent(context.changes()::touch);
        AttributeNames.lackingService(attribute.name()).ifPresent(context::touchWithRelatives);
        if (Reservations.isOne(attribute)) {
            context.changes().touchAll();
            context.parts().wakeAll();
        }
        return table.write(attribute, context.members().startOf(attribute.node()));
    }

    private void answer(NodeAttribute attribute, boolean applied, Consumer<Boolean> then) {
        if (applied && attribute.forever() && table.isComplete()) {
            storage.isNeeded();
            unstored.add(new Unstored(table.stamp(), then));
        } else {
            then.accept(applied && !attribute.forever());
        }
    }

    /** Stores what has changed, and gives the answers that waited for that. */
    public void look() {
        if (!undelivered.isEmpty() && isAlone()) {
            writeAgain();
        }
        storage.look();
        confirmForcedStart();
        while (!unstored.isEmpty() && storage.isConfirmed(unstored.getFirst().stamp())) {
            unstored.removeFirst().then().accept(true);
        }
    }

    /** Quorum is lost: no write will be stored. */
    public void forget() {
        table.forget();
        failUnstored();
    }

    private void failUnstored() {
        unstored.forEach(answer -> answer.then().accept(false));
        unstored.clear();
    }
}
