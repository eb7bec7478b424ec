package org.quorate.rgmanager.core.report;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.PauseNote;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.state.CoreContext;

/** Reads the {@link OrderFacts} from the state that all managers share. */
record StandingOrders(CoreContext context) {

    OrderFacts facts() {
        var orders = context.attributes().orders().all().stream().map(NodeAttribute::name).distinct()
                .filter(name -> context.order(name).isPresent()).toList();
        var held = context.records().all().stream().map(VersionedRecord::record).filter(record -> record.holder() != 0)
                .toList();
        return new OrderFacts(orders.stream().flatMap(this::pausedResource).toList(),
                orders.stream().flatMap(this::ban).toList(), held.stream().flatMap(this::pending).distinct().toList(),
                held.stream().filter(this::isAbandoned).map(record -> new OrderFacts.Abandoned(
                        ReplicatedServices.withoutNode(record.name(), record.holder()), record)).toList(),
                context.attributes().reservations().nodes().stream().flatMap(this::reserved).toList(),
                context.attributes().orders().pauseNotes().entrySet().stream()
                        .flatMap(one -> note(one.getKey(), one.getValue())).toList());
    }

    private Stream<OrderFacts.PauseNote> note(String pause, PauseNote note) {
        return Stream.concat(pausedResource(pause), OrderNames.serviceOf(pause).stream()
                        .map(service -> new OrderFacts.PausedResource(service, "")))
                .map(one -> new OrderFacts.PauseNote(one.service(), one.path(), note.until(), note.reason()));
    }

    private Stream<OrderFacts.PausedResource> pausedResource(String order) {
        return OrderNames.resourceOf(order).filter(context.configuration()::hasResource).stream()
                .flatMap(path -> context.declared().stream().filter(service -> path.startsWith(service + "/"))
                        .map(service -> new OrderFacts.PausedResource(service,
                                path.substring(service.text().length() + 1))));
    }

    private Stream<OrderFacts.Ban> ban(String order) {
        return OrderNames.Ban.of(order).stream()
                .filter(ban -> context.configuration().has(ban.service()) && context.isConfigured(ban.node()))
                .map(ban -> new OrderFacts.Ban(ban.service(), ban.node(),
                        context.order(order).flatMap(OrderNames.Ban::end).orElse(0L)));
    }

    private Optional<Integer> runsBy(ServiceRecord record) {
        return context.attribute(record.holder(), AttributeNames.runsBy(record.name())).map(Integer::valueOf);
    }

    private Stream<OrderFacts.PendingUpdate> pending(ServiceRecord record) {
        return runsBy(record).filter(_ -> context.configuration().has(record.name())).stream().map(version ->
                new OrderFacts.PendingUpdate(context.configuration().replicated().serviceOf(record.name()),
                        record.holder(), version));
    }

    /** Any other service that this member does not know belongs to an update that is under way. */
    private boolean isAbandoned(ServiceRecord record) {
        return !context.configuration().has(record.name())
                && (record.frozen() || record.is(FAILED) || runsBy(record).isPresent());
    }

    private Stream<OrderFacts.Reserved> reserved(int node) {
        return context.attributes().reservations().of(node).services().stream()
                .map(service -> new OrderFacts.Reserved(service, node, context.isSwitchedOff(node)));
    }
}
