package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.AttributeTable;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.OrderView;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wording.Phrase;

/**
 * Keeps the administrator's orders among the stored attributes, and brings the records into line with them after the
 * managers have lost those. Every member reads an order from the write that carries it out, and one stores it.
 */
public final class StoredOrders {
    private final CoreContext context;
    private final AttributeTable table;
    private final AttributeWrites writes;
    /** The orders that were given and may not be stored yet. */
    private final SortedSet<String> unstored = new TreeSet<>();
    /** Whether the steward has something to write, if it can. */
    private boolean due;
    /** Whether this manager has asked, since the last agreement, to go on without absent nodes. */
    private boolean forced;
    /** The first end of a ban, in seconds since 1970; a timer is set for it. Empty once it is taken. */
    private Optional<Long> nextEnd = Optional.empty();

    public StoredOrders(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
        table = context.attributes();
    }

    /** A record was replaced. */
    public void written(ServiceRecord before, GroupMessage.Write write) {
        var record = write.record();
        var service = record.name();
        if (context.configuration().replicated().isInstance(service)) {
            return;
        }
        boolean wasDisabled = before.is(DISABLED) || says(OrderNames.enabled(service), false);
        if (write.intent() == Intent.DISABLE || record.is(DISABLED) && before.is(FAILED)) {
            give(OrderNames.enabled(service), false);
        } else if (record.is(STARTING) && wasDisabled || record.is(STOPPED) && before.is(DISABLED)) {
            give(OrderNames.enabled(service), true);
        }
        if (record.frozen() != before.frozen() && context.handsOffFor(service).isEmpty()) {
            give(OrderNames.frozen(service), record.frozen());
            dropNote(OrderNames.frozen(service));
        }
    }

    /** A pause begins or ends, and the reason and the end of an earlier one must not pass to it. */
    void dropNote(String pause) {
        table.orders().value(OrderNames.note(pause)).ifPresent(_ -> give(OrderNames.note(pause), ""));
    }

    /** Gives an order. All members do so at the same point. */
    public void give(String name, boolean yes) {
        // An incomplete table may yet be replaced by one that says the opposite.
        if (!says(name, yes) || !table.isComplete()) {
            give(name, yes ? OrderNames.YES : OrderNames.NO);
        }
    }

    private void give(String name, String value) {
        table.write(NodeAttribute.of(0, name, false, Optional.of(value)), 0);
        unstored.add(name);
        due = true;
    }

    /** The group has delivered a value, perhaps an order that one member has written for all. */
    public void delivered(NodeAttribute value) {
        if (OrderNames.isOrder(value) && !value.forever()) {
            unstored.add(value.name());
            due = true;
        }
    }

    /** Gives an order that has no opposite, or withdraws it with an empty value. */
    void set(String name, String value) {
        if (!table.orders().value(name).orElse("").equals(value) || !table.isComplete()) {
            give(name, value);
            OrderNames.nodeOf(name).ifPresent(_ -> context.changes().touchAll());
            OrderNames.Ban.of(name).ifPresent(ban -> {
                context.touchWithRelatives(ban.service());
                watchBans();
            });
        }
    }

    /** The bans that end by this time are over. All members hear that at the same point. */
    void endBans(long wallSeconds) {
        var view = table.orders();
        var held = view.all().stream().map(NodeAttribute::name).filter(name -> view.value(name).isPresent()).toList();
        view.time(Math.max(view.time(), wallSeconds));
        held.stream().filter(name -> view.value(name).isEmpty()).distinct()
                .flatMap(name -> OrderNames.Ban.of(name).stream()).forEach(ban -> {
                    context.say(Weight.EVENT, "the ban of " + ban.service() + " from " + context.nameOf(ban.node())
                            + " has ended");
                    context.touchWithRelatives(ban.service());
                });
        flush();
    }

    /** Has the steward store the orders that are new, and wait for the end of the next ban. */
    void flush() {
        due = true;
        watchBans();
    }

    private void watchBans() {
        var before = nextEnd;
        nextEnd = table.orders().nextEnd();
        nextEnd.filter(_ -> !nextEnd.equals(before)).ifPresent(end -> context.wake(
                Duration.ofSeconds(Math.max(0, end - context.wallSeconds())), new ServicesEvent.RecoveryDue()));
    }

    /** Whether this member is to tell all that a ban has ended; true once for each end and epoch. */
    boolean takeEndOfBan() {
        boolean ends = nextEnd.isPresent() && nextEnd.get() <= context.wallSeconds() && context.agreed()
                && context.members().steward() == context.self();
        nextEnd = nextEnd.filter(_ -> !ends);
        return ends;
    }

    /** Withdraws the orders about the services, nodes and resources that have left the configuration. */
    public void withdrawRemoved(ServiceConfiguration old) {
        table.orders().all().stream().map(NodeAttribute::name).filter(name -> table.orders().value(name).isPresent())
                .filter(name -> appliesTo(name, old) && !appliesTo(name, context.configuration())).toList()
                .forEach(name -> {
                    OrderNames.resourceOf(name).flatMap(path -> newPlace(path, old)).map(OrderNames::unmanaged)
                            .ifPresent(moved -> {
                                set(moved, OrderNames.YES);
                                table.orders().value(OrderNames.note(name))
                                        .ifPresent(note -> set(OrderNames.note(moved), note));
                            });
                    dropNote(name);
                    set(name, "");
                });
    }

    /** A resource gets another path when one above it changes. */
    private Optional<String> newPlace(String path, ServiceConfiguration old) {
        return old.declared().stream().filter(service -> path.startsWith(service + "/"))
                .flatMap(service -> context.configuration().root(service).stream()).flatMap(TreeNode::subtree)
                .filter(use -> path.endsWith("/" + use.resource().fullName()) && !old.hasResource(use.path()))
                .map(TreeNode::path).findFirst();
    }

    private static boolean appliesTo(String name, ServiceConfiguration configuration) {
        return OrderNames.Ban.of(name).filter(ban -> configuration.has(ban.service())
                && configuration.nodes().containsKey(ban.node())).isPresent()
                || OrderNames.nodeOf(name).filter(configuration.nodes()::containsKey).isPresent()
                || OrderNames.resourceOf(name).filter(configuration::hasResource).isPresent();
    }

    private boolean says(String name, boolean yes) {
        return table.orders().value(name).equals(Optional.of(yes ? OrderNames.YES : OrderNames.NO));
    }

    /** A configuration that lacks these services is in use. Should they come back, only a disable or freeze holds. */
    public void removed(Stream<ServiceName> services) {
        services.flatMap(service -> Stream.of(OrderNames.enabled(service), OrderNames.frozen(service))
                        .filter(name -> says(name, name.equals(OrderNames.enabled(service)))))
                .forEach(name -> give(name, ""));
        due = true;
    }

    /** All managers have reported. Returns what the orders have changed in the records. */
    public List<ReportExchange.Conclusion> agreed(ReportExchange complete) {
        forced = false;
        due = true;
        unstored.clear();
        table.orders().time(complete.wallSeconds());
        watchBans();
        if (!table.isComplete()) {
            // A reservation freezes its services, and may turn out to be outdated. Then these orders unfreeze them.
            table.reservations().nodes().stream().flatMap(node -> table.reservations().of(node).services().stream())
                    .map(OrderNames::frozen).filter(name -> !says(name, true)).forEach(name -> give(name, false));
        }
        var orders = table.orders().all();
        orders.stream().filter(order -> !order.forever()).forEach(order -> unstored.add(order.name()));
        var services = orders.stream().flatMap(order -> OrderNames.serviceOf(order.name()).stream()).distinct();
        if (says(OrderNames.LOCKED, !context.records().locked())) {
            context.records().lock(!context.records().locked());
        }
        var busy = complete.busy();
        return services.filter(service -> !busy.contains(service))
                .flatMap(service -> restore(service, complete.wallSeconds()).stream()).toList();
    }

    /** The reconciler stops a service that runs against its order. */
    private List<ReportExchange.Conclusion> restore(ServiceName service, long wallSeconds) {
        var restored = new ArrayList<String>();
        var record = context.record(service);
        String enabled = OrderNames.enabled(service);
        if (says(enabled, false) && record.is(STOPPED)) {
            context.records().conclude(service, one -> one.in(DISABLED, wallSeconds));
            restored.add(Phrase.DISABLED.mark());
        } else if (says(enabled, true) && (record.is(DISABLED) || record.is(STOPPED) && record.transition() == 0)) {
            context.records().conclude(service, one -> one.in(STOPPED, wallSeconds));
            restored.add(Phrase.ENABLED.mark());
        }
        if (says(OrderNames.frozen(service), !record.frozen()) && record.is(STOPPED, STARTED, DISABLED)
                && context.handsOffFor(service).isEmpty()) {
            context.records().conclude(service, one -> one.flagged(!record.frozen(), one.partial()));
            restored.add((record.frozen() ? Phrase.UNFROZEN : Phrase.FROZEN).mark());
        }
        return restored.stream().map(what -> new ReportExchange.Conclusion(service, what, "that is the last order"))
                .toList();
    }

    /** Stores what is not stored yet. */
    public void look() {
        if (!due || !context.agreed() || context.members().steward() != context.self()) {
            return;
        }
        if (!table.isComplete()) {
            goOnUnlessDataIsAtStake();
            return;
        }
        due = false;
        var orders = table.orders().all();
        orders.stream().filter(order -> order.forever() && table.orders().hasLapsed(order.name()))
                .forEach(order -> store(order.name(), ""));
        orders.stream().filter(order -> table.orders().hasEnded(order.name(), order.value())
                && table.value(0, order.name(), false).isEmpty()).forEach(order -> store(order.name(), ""));
        boolean witnessed = !context.configuration().keepsOrders() && !orders.isEmpty()
                && context.configuration().nodes().keySet().stream().noneMatch(context::isHandsOff);
        String witnesses = !witnessed ? "" : context.configuration().nodes().keySet().stream()
                .filter(context.members()::isMember).map(node -> OrderView.witness(node, context.members()::startOf))
                .collect(Collectors.joining(" "));
        if (!table.value(0, OrderView.WITNESSES, true).orElse("").equals(witnesses)) {
            store(OrderView.WITNESSES, witnesses);
        }
        orders.stream().filter(order -> !order.forever()).forEach(order -> store(order.name(), order.value()));
        // Last, so that a power cut finds no stored order that has lost its mark.
        orders.stream().filter(table.orders()::isStaleMark).forEach(mark -> store(mark.name(), ""));
    }

    private void store(String name, String value) {
        writes.store(NodeAttribute.of(0, name, true, Optional.of(value).filter(text -> !text.isEmpty())));
    }

    /** An absent node may have later orders. It must not keep a new one from lasting, unless it guards data too. */
    private void goOnUnlessDataIsAtStake() {
        if (!forced && !unstored.isEmpty() && !guardsData()) {
            forced = true;
            writes.force(0);
        }
    }

    private boolean guardsData() {
        return !context.configuration().replicated().all().isEmpty() || !table.reservations().nodes().isEmpty()
                || table.all().stream().anyMatch(value -> value.forever() && !AttributeNames.isOwn(value.name()));
    }

    /** Whether all orders that were given are on enough disks to outlast a power cut. */
    boolean areStored() {
        unstored.removeIf(name -> table.value(0, name, false).isEmpty() && writes.storage().isConfirmed(table.stamp()));
        return unstored.isEmpty();
    }

    /** Why no order can be stored until something changes, if so. */
    Optional<String> obstacle() {
        if (table.isComplete() || !guardsData()) {
            return Optional.empty();
        }
        return Optional.of(table.rivals().exist() ? "the nodes have gone on separately, and no side is chosen yet"
                : table.missed().stream().map(context::nameOf).collect(Collectors.joining(" or "))
                        + " may have newer stored values");
    }
}
