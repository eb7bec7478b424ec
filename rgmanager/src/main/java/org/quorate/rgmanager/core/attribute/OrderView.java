package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.quorate.config.xml.LeadingNumber;

/**
 * The administrator's orders in a table of attributes. An order is first a passing value, which needs no disk, and
 * then becomes a stored one. So the passing value is always the later; an empty one withdraws the order.
 */
public final class OrderView {
    /**
     * The members that have seen the stored orders, each as {@code node:start}. With this value, the orders that do
     * not last by themselves end when none of those is a member any more, because all nodes have stopped.
     */
    public static final String WITNESSES = "#witnesses";

    private final AttributeTable table;
    /** Whether the stored orders were given before all nodes stopped, and without {@code keep_orders}. */
    private boolean lapsed;
    /** The time by which bans end, in seconds since 1970; the same on all members that have heard the same. */
    private long time;

    OrderView(AttributeTable table) {
        this.table = table;
    }

    /** Judges the stored orders by which start of each node is a member now. */
    void judge(IntToLongFunction startOf) {
        lapsed = table.value(0, WITNESSES, true).filter(all -> Stream.of(all.split(" ")).noneMatch(witness ->
                witness.equals(witness(LeadingNumber.of(witness), startOf)))).isPresent();
    }

    /** One word of {@link #WITNESSES}. */
    public static String witness(int node, IntToLongFunction startOf) {
        return node + ":" + startOf.applyAsLong(node);
    }

    /** A value of the whole cluster was stored. New witnesses are stored only after lapsed orders are deleted. */
    void stored(NodeAttribute value) {
        lapsed &= !value.name().equals(WITNESSES);
    }

    /** Whether the stored value of an order has ended with a stop of all nodes. */
    public boolean hasLapsed(String name) {
        return lapsed && !lasts(name);
    }

    /** Only the orders that RHCS has need a mark, since they end there. */
    private boolean lasts(String name) {
        return OrderNames.Ban.of(name).isPresent() || OrderNames.resourceOf(name).isPresent()
                || OrderNames.markedBy(name).isPresent() || OrderNames.notedBy(name).isPresent()
                || table.value(0, OrderNames.lasts(name), true).equals(table.value(0, name, true));
    }

    /** Whether this is the mark of an order that has changed since. */
    public boolean isStaleMark(NodeAttribute mark) {
        return OrderNames.markedBy(mark.name()).filter(order -> !value(order).equals(value(mark.name()))).isPresent();
    }

    /** The order of this name that is in force. */
    public Optional<String> value(String name) {
        return table.value(0, name, false).or(() -> table.value(0, name, true).filter(_ -> !hasLapsed(name)))
                .filter(value -> !value.isEmpty() && !hasEnded(name, value));
    }

    /** The notes of the pauses that are in force, by the name of each pause. */
    public SortedMap<String, PauseNote> pauseNotes() {
        var notes = new TreeMap<String, PauseNote>();
        all().forEach(order -> OrderNames.notedBy(order.name())
                .filter(pause -> value(pause).equals(Optional.of(OrderNames.YES)))
                .ifPresent(pause -> value(order.name()).flatMap(PauseNote::parse)
                        .ifPresent(note -> notes.put(pause, note))));
        return notes;
    }

    public long time() {
        return time;
    }

    public void time(long wallSeconds) {
        time = wallSeconds;
    }

    /** Whether an order is a ban whose end has come. */
    public boolean hasEnded(String name, String value) {
        return end(name, value).filter(end -> end <= time).isPresent();
    }

    /** The first end of a ban that is in force. */
    public Optional<Long> nextEnd() {
        return all().stream().map(NodeAttribute::name)
                .flatMap(name -> value(name).flatMap(value -> end(name, value)).stream()).min(Long::compare);
    }

    private static Optional<Long> end(String name, String value) {
        return OrderNames.Ban.of(name).flatMap(_ -> OrderNames.Ban.end(value));
    }

    /** The passing and the stored values of all orders, in force or not. */
    public List<NodeAttribute> all() {
        return table.all().stream().filter(OrderNames::isOrder).toList();
    }
}
