package org.quorate.rgmanager.core.replication;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Keepers;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.AttributeReport;
import org.quorate.rgmanager.core.attribute.AttributeTable;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.attribute.Succession;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/** The copies of the stored attributes on the managers' disks: who has which, and who becomes a keeper. */
public final class AttributeStorage {
    /** How long the keepers wait for a manager that has not stored the values, if they can do without it. */
    private static final Duration SLOW_DISK = Duration.ofSeconds(1);

    private final CoreContext context;
    private final AttributeTable table;
    /** The age of what each manager has said, since the last agreement, is on its disk. */
    private final SortedMap<Integer, Stamp> onDisk = new TreeMap<>();
    /** The age of the latest copy given to the disk since the last agreement. */
    private Optional<Stamp> given = Optional.empty();
    /** When the first of those was given; changes with {@link #given}. */
    private Moment firstGiven = Moment.START;
    /** Whether this manager has asked cmand for new keepers since the last agreement. */
    private boolean asked;
    /** Whether this cluster is known to store values; never reset. One that does not needs no keepers. */
    private boolean used;
    /** What cmand has announced last. */
    private Optional<ServicesEvent.KeepersRecorded> recorded = Optional.empty();

    AttributeStorage(CoreContext context) {
        this.context = context;
        table = context.attributes();
    }

    /** cmand names the keepers of the epoch that it reports next. */
    public void recorded(ServicesEvent.KeepersRecorded announced) {
        recorded = Optional.of(announced);
        used |= announced.keepers().era() > 0;
    }

    /** This manager's table, for the present epoch. */
    public AttributeReport report() {
        return table.report(recorded.filter(one -> one.epoch() == context.members().epoch())
                .map(ServicesEvent.KeepersRecorded::keepers).orElse(Keepers.NONE));
    }

    void agreed() {
        onDisk.clear();
        given = Optional.empty();
        asked = false;
    }

    /** Some manager wants to store a value. */
    void isNeeded() {
        used = true;
    }

    /** This node's disk has a copy. One from before the agreement may say less, or something else. */
    public void written(StoredAttributes copy) {
        if (context.agreed() && copy.view().equals(table.toStore().view())
                && copy.stamp().compareTo(table.stamp()) <= 0) {
            context.tell(new GroupMessage.AttributesStored(copy.stamp()));
        }
    }

    /** A manager's disk has a copy. */
    public void stored(int node, Stamp stamp) {
        onDisk.put(node, stamp);
    }

    /** Whether every later read quorum finds a copy of at least this age. */
    public boolean isConfirmed(Stamp stamp) {
        return mayStore() && table.keepers().filter(keepers ->
                having(stamp).stream().filter(keepers.nodes()::contains).count() >= keepers.disks()).isPresent();
    }

    /** Whether each of these nodes has the stored values as they are now. */
    public boolean isOnDisks(Collection<Integer> nodes) {
        return mayStore() && having(table.stamp()).containsAll(nodes);
    }

    private List<Integer> having(Stamp stamp) {
        return onDisk.keySet().stream().filter(node -> onDisk.get(node).compareTo(stamp) >= 0).toList();
    }

    /** Stores what has changed, and asks for new keepers once they have stored it. */
    void look() {
        if (!mayStore() || !isUsed()) {
            return;
        }
        if (given.isEmpty()) {
            firstGiven = context.now();
            table.succession().ifPresent(_ -> context.wake(SLOW_DISK, new ServicesEvent.KeepersDue()));
        }
        if (!given.equals(Optional.of(table.stamp()))) {
            given = Optional.of(table.stamp());
            context.put(new ServicesEffect.StoreAttributes(table.toOwnDisk()));
        }
        table.succession().filter(next -> !asked && next.managers().getFirst() == context.self()).ifPresent(this::ask);
    }

    private void ask(Succession next) {
        var stored = having(table.stamp());
        if (stored.containsAll(next.managers()) || !context.now().isBefore(firstGiven.plus(SLOW_DISK))) {
            next.keepersAmong(stored).ifPresent(keepers -> {
                asked = true;
                context.put(new ServicesEffect.RecordKeepers(context.members().epoch(), keepers));
            });
        }
    }

    private boolean mayStore() {
        return context.agreed() && table.isComplete() && !mayHaveARival();
    }

    /** Both of two nodes are quorate until one has fenced the other. What the loser stores meanwhile would be lost. */
    private boolean mayHaveARival() {
        return (context.members().anyVictim() || context.members().isTakingOver())
                && 2 * context.members().managers().size() <= context.configuration().nodes().size();
    }

    private boolean isUsed() {
        used = used || !context.configuration().replicated().all().isEmpty()
                || table.all().stream().anyMatch(NodeAttribute::forever);
        return used;
    }
}
