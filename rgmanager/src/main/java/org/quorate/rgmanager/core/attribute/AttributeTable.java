package org.quorate.rgmanager.core.attribute;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * The node attributes. Equal on all members that have heard the same.
 *
 * <p>Stored values guard data: agents mark stale replicas with them. Members that have all just started may lack the
 * newest, so their table is <i>incomplete</i> until enough nodes are there. An incomplete table takes no stored value
 * and keeps its stamp, or a stale node that is alone would come to look newer than the others.
 */
public final class AttributeTable {
    /** All values, each as its own key; none is deleted. */
    private final SortedMap<NodeAttribute, NodeAttribute> values = new TreeMap<>(NodeAttribute.BY_KEY);
    /** The age of the stored values and of {@link #view}; only grows, and only while {@link #complete}. */
    private Stamp stored = Stamp.NONE;
    /** The managers that last ran services together, as far as this copy knows; changes with {@link #stored}. */
    private List<Integer> view = List.of();
    /** The age of the other values; its era is the epoch of the last agreement. */
    private Stamp passing = Stamp.NONE;
    /** Whether no absent node can have newer stored values; false after a start or a loss of quorum. */
    private boolean complete;
    /** Whether all managers of the last agreement know attributes. */
    private boolean understood;
    /** The absent nodes that may have newer stored values; empty while {@link #complete}. */
    private List<Integer> missed = List.of();

    /** Takes what this node's disk holds, before the first agreement. */
    public void load(StoredAttributes copy) {
        values.keySet().removeIf(NodeAttribute::forever);
        copy.values().forEach(value -> values.put(value, value));
        stored = copy.stamp();
        view = copy.view();
    }

    public AttributeReport report() {
        return new AttributeReport(true, complete, toStore(), passing,
                values.values().stream().filter(value -> !value.forever()).toList());
    }

    /**
     * Begins an epoch with the newest of what its managers report.
     *
     * @param configured the node ids of cluster.conf
     * @param startOf    which start of a node is a member, 0 for none
     */
    public void agree(long epoch, SortedMap<Integer, AttributeReport> reports, Collection<Integer> configured,
            IntToLongFunction startOf) {
        var best = Collections.max(reports.values(), Comparator.comparing(AttributeReport::complete)
                .thenComparing(report -> report.stored().stamp()));
        values.clear();
        load(best.stored());
        Collections.max(reports.values(), Comparator.comparing(AttributeReport::stamp)).passing().stream()
                .filter(value -> value.node() == 0
                        || value.start() != 0 && value.start() == startOf.applyAsLong(value.node()))
                .forEach(value -> values.put(value, value));
        passing = new Stamp(epoch, 0);
        understood = reports.values().stream().allMatch(AttributeReport::understood);
        complete = false;
        var last = view.isEmpty() ? List.copyOf(configured) : view.stream().filter(configured::contains).toList();
        missed = last.stream().filter(node -> !reports.containsKey(node)).toList();
        int back = last.size() - missed.size();
        // A majority of all nodes meets every earlier one. That helps only if the last view went down with it.
        if (best.complete() || missed.isEmpty() || back > missed.size()
                || back > 0 && 2 * reports.size() > configured.size()) {
            trust(reports.values().stream().mapToLong(report -> report.stored().stamp().era()).max().orElseThrow(),
                    reports.keySet());
        }
    }

    /** An administrator says that these managers know enough. */
    public void force(Collection<Integer> managers) {
        if (!complete) {
            trust(stored.era(), managers);
        }
    }

    private void trust(long newestEra, Collection<Integer> managers) {
        complete = true;
        missed = List.of();
        stored = new Stamp(newestEra + 1, 0);
        view = List.copyOf(managers);
    }

    /** A manager is shutting down: what the others do from now on, it will not know. */
    public void leaves(int node) {
        if (complete && view.size() > 1 && view.contains(node)) {
            view = view.stream().filter(other -> other != node).toList();
            stored = stored.next();
        }
    }

    /** Applies a write, unless it is one of a stored value and the table is incomplete. */
    public boolean write(NodeAttribute write, long nodeStart) {
        if (write.forever() && !complete) {
            return false;
        }
        if (write.deleted()) {
            values.remove(write);
        } else {
            values.put(write, write.ofStart(nodeStart));
        }
        if (write.forever()) {
            stored = stored.next();
        } else {
            passing = passing.next();
        }
        return true;
    }

    /** Quorum is lost: the others may go on without this node. */
    public void forget() {
        values.keySet().removeIf(value -> !value.forever());
        passing = Stamp.NONE;
        complete = false;
    }

    /** Whether a write would change nothing. */
    public boolean has(NodeAttribute write) {
        var present = values.get(write);
        return present == null ? write.deleted() : !write.deleted() && present.value().equals(write.value());
    }

    /** The value that lasts until a reboot, or else the stored one. */
    public Optional<String> value(int node, String name) {
        return Stream.of(false, true)
                .map(forever -> values.get(NodeAttribute.of(node, name, forever, Optional.empty())))
                .filter(Objects::nonNull).findFirst().map(NodeAttribute::value);
    }

    public Collection<NodeAttribute> all() {
        return Collections.unmodifiableCollection(values.values());
    }

    public StoredAttributes toStore() {
        return new StoredAttributes(stored, view, values.values().stream().filter(NodeAttribute::forever).toList());
    }

    /** The age of {@link #toStore}. */
    public Stamp stamp() {
        return stored;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Whether writes may be sent to the group. */
    public boolean isUnderstood() {
        return understood;
    }

    /** The absent nodes that keep the table incomplete. */
    public List<Integer> missed() {
        return missed;
    }
}
