package org.quorate.rgmanager.core.attribute;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The node attributes. Equal on all members that have heard the same.
 *
 * <p>Stored values guard data: agents mark stale replicas with them. Members that have all just started may lack the
 * newest, so their table is <i>incomplete</i> until they are a {@link ReadQuorum}. A complete table takes stored values
 * once a voting record names its keepers ({@link Succession}). Until then it keeps its stamp, or a stale node would
 * come to look newer than the others. The table is also incomplete while the managers' copies are {@link Rivals}.
 */
public final class AttributeTable {
    private final int self;
    /** All values, each as its own key; none is deleted. */
    private final SortedMap<NodeAttribute, NodeAttribute> values = new TreeMap<>(NodeAttribute.BY_KEY);
    /** The age of the stored values; grows only while there are {@link #keepers}. */
    private Stamp stored = Stamp.NONE;
    /** See {@link StoredAttributes#view}; shrinks only when a new era begins. */
    private List<Integer> view = List.of();
    /** The last copy from or for this node's disk. An incomplete table may show another's, which is no evidence. */
    private StoredAttributes own = StoredAttributes.NONE;
    /** The age of the other values; its era is the epoch of the last agreement. */
    private Stamp passing = Stamp.NONE;
    /** Whether no absent node can have newer stored values; false after a start or a loss of quorum. */
    private boolean complete;
    /** See {@link AttributeReport#keeps}; implies {@link #complete}, unless there are {@link #rivals}. */
    private boolean keeps;
    /** The nodes that may have newer stored values; empty while {@link #complete}. */
    private List<Integer> missed = List.of();
    /** The copies between which an administrator has to choose; none while {@link #complete}. */
    private Rivals rivals = Rivals.NONE;
    /** The managers whose copies are rivals of the one that the table shows; changes with {@link #rivals}. */
    private List<Integer> opposed = List.of();
    /** The forced starts among the values, the oldest first. */
    private List<ForcedStart> forcedStarts = List.of();
    /** The era that the managers of the last agreement have or seek. */
    private Succession succession = Succession.NONE;
    /** The nodes that confirm writes now; empty until {@link #succession} has ended, and while incomplete. */
    private Optional<Keepers> keepers = Optional.empty();
    /** Whether the voting record or a copy showed, at the last agreement, that there have been keepers. */
    private boolean hadKeepers;
    private final OrderView orders = new OrderView(this);
    private final Reservations reservations = new Reservations();
    private final Sightings sightings = new Sightings(this);
    private final StoredDisks disks = new StoredDisks(this);

    public AttributeTable(int self) {
        this.self = self;
    }

    /** Takes what this node's disk holds, before the first agreement. */
    public void load(StoredAttributes copy) {
        own = copy;
        show(copy);
    }

    private void show(StoredAttributes copy) {
        values.keySet().removeIf(NodeAttribute::forever);
        copy.values().forEach(value -> values.put(value, value));
        reservations.replace(copy.values());
        sightings.reread();
        disks.reread();
        forcedStarts = ForcedStart.allIn(copy.values());
        stored = copy.stamp();
        view = copy.view();
    }

    /**
     * The report for an epoch.
     *
     * @param recorded the keepers in its voting record
     */
    public AttributeReport report(Keepers recorded) {
        return new AttributeReport(true, complete, complete || keeps ? toStore() : own, passing,
                values.values().stream().filter(value -> !value.forever()).toList(), List.of(recorded), keeps,
                succession.era(), succession.managers());
    }

    /**
     * Begins an epoch with the newest of what its managers report.
     *
     * @param configured the node ids of cluster.conf
     * @param startOf    which start of a node is a member, 0 for none
     * @param clockOf    the wall-clock second of each manager's report
     */
    public void agree(long epoch, SortedMap<Integer, AttributeReport> reports, Collection<Integer> configured,
            IntToLongFunction startOf, IntToLongFunction clockOf) {
        long wallSeconds = reports.keySet().stream().mapToLong(clockOf::applyAsLong).max().orElseThrow();
        var recorded = reports.firstEntry().getValue().keepers().stream().findFirst().orElse(Keepers.NONE);
        var read = ReadQuorum.of(recorded, reports, configured,
                configured.stream().filter(node -> startOf.applyAsLong(node) != 0).toList());
        values.clear();
        show(read.newest());
        Collections.max(reports.values(), Comparator.comparing(AttributeReport::stamp)).passing().stream()
                .filter(value -> value.node() == 0
                        || value.start() != 0 && value.start() == startOf.applyAsLong(value.node()))
                .forEach(value -> values.put(value, value));
        passing = new Stamp(epoch, 0);
        sightings.reread();
        disks.reread();
        orders.judge(startOf);
        hadKeepers = recorded.era() > 0 || stored.era() > 0;
        missed = read.missed();
        rivals = Rivals.among(reports, ReadQuorum.running(recorded, reports), read.newest(),
                node -> wallSeconds - clockOf.applyAsLong(node));
        opposed = rivals.against(read.newest());
        complete = missed.isEmpty() && !rivals.exist();
        keeps = reports.getOrDefault(self, AttributeReport.NONE).keeps() && !opposed.contains(self);
        keepers = Optional.empty();
        var managers = List.copyOf(reports.keySet());
        if (complete && isClaimedByAll(recorded, reports)) {
            succession = new Succession(recorded.era(), managers, read.sources(), configured.size());
            begin(recorded, Collections.max(List.of(stored, new Stamp(recorded.era(), 0))).next());
            if (reports.values().stream().noneMatch(AttributeReport::keeps)) {
                put(NodeAttribute.of(0, AttributeNames.RESUMED, true, Optional.of(Long.toString(wallSeconds))));
            }
            put(PastManagers.in(this).with(managers).attribute());
            return;
        }
        long newest = reports.values().stream().mapToLong(report -> Math.max(report.stored().stamp().era(),
                Math.max(report.claim(), recorded.era()))).max().orElseThrow();
        long era = Math.max(newest + 1, lastForcedStart().map(ForcedStart::era).orElse(0L));
        succession = new Succession(era, managers, read.sources(), configured.size());
        view = Stream.of(managers.stream(), recorded.nodes().stream(), reports.values().stream()
                        .map(AttributeReport::stored).filter(copy -> copy.stamp().era() == stored.era())
                        .flatMap(copy -> copy.view().stream())).flatMap(nodes -> nodes).distinct().sorted().toList();
        if (complete) {
            // Readers without the record heed only the views of the newest era, and must not miss this one.
            stored = Collections.max(List.of(stored, new Stamp(recorded.era(), 0)));
        }
    }

    /**
     * Whether the record names the keepers that exactly these managers have asked for, and all have been together
     * since. An era is never resumed after a restart: an absent copy may have higher stamps of it than the disks here.
     */
    private static boolean isClaimedByAll(Keepers recorded, SortedMap<Integer, AttributeReport> reports) {
        var managers = List.copyOf(reports.keySet());
        return recorded.areKnown() && managers.containsAll(recorded.nodes()) && reports.values().stream().allMatch(
                report -> report.complete() && report.claim() == recorded.era() && report.claimants().equals(managers));
    }

    private void begin(Keepers named, Stamp stamp) {
        keepers = Optional.of(named);
        keeps = named.nodes().contains(self);
        stored = stamp;
        view = named.nodes();
    }

    /**
     * An administrator says that these managers know enough. The decision enters the table at once, so that no copy is
     * stored without it.
     *
     * @param node     the manager whose data is accepted; 0 for any. Among rivals, it chooses the side
     * @param services the services with data, each with the nodes that may have some
     * @param members  the node ids of the members, with or without a manager
     * @return the decision; empty if there was nothing to decide, or no data is at stake
     */
    public Optional<ForcedStart> force(int node, long wallSeconds, SortedMap<ServiceName, List<Integer>> services,
            List<Integer> members) {
        if (complete) {
            return Optional.empty();
        }
        var decision = services.isEmpty() && !rivals.exist() ? Optional.<ForcedStart>empty()
                : Optional.of(decide(node, wallSeconds, services, members));
        complete = true;
        keeps = true;
        missed = List.of();
        rivals = Rivals.NONE;
        opposed = List.of();
        sightings.reread();
        return decision;
    }

    private ForcedStart decide(int node, long wallSeconds, SortedMap<ServiceName, List<Integer>> services,
            List<Integer> members) {
        var managers = succession.managers();
        if (opposed.contains(node)) {
            var side = rivals.newestOfSide(node).orElseThrow();
            show(new StoredAttributes(side.stamp(), Stream.concat(view.stream(), side.view().stream()).distinct()
                    .sorted().toList(), side.values()));
        }
        var chosen = toStore();
        var losers = rivals.against(chosen);
        var overruled = Stream.concat(services.values().stream().flatMap(List::stream), missed.stream())
                .filter(other -> other != node && (!managers.contains(other) || losers.contains(other))).distinct()
                .sorted().toList();
        var decision = new ForcedStart(ForcedStart.eraAfter(succession.era()),
                Math.max(wallSeconds, rivals.latestTime(chosen)), node == 0 ? managers.getFirst() : node, false,
                overruled, overruled.stream().filter(other -> !members.contains(other))
                        .filter(PastManagers.in(this)::mayInclude).toList(),
                rivals.unknownTo(chosen), new ForcedStart.Origin(chosen.stamp().era(), Rivals.resumed(chosen)));
        put(decision.attribute());
        services.forEach((service, nodes) -> nodes.stream().filter(overruled::contains).forEach(other ->
                put(NodeAttribute.of(other, AttributeNames.overruled(service), true, Optional.of(decision.id())))));
        succession = new Succession(decision.era(), managers, succession.sources(), succession.configured());
        return decision;
    }

    private void put(NodeAttribute value) {
        values.put(value, value);
        if (ForcedStart.isOne(value)) {
            forcedStarts = ForcedStart.allIn(values.values());
        }
    }

    /** Applies a write, unless it is one of a stored value and there are no keepers. */
    public boolean write(NodeAttribute write, long nodeStart) {
        if (write.forever() && keepers.isEmpty()) {
            return false;
        }
        if (write.deleted()) {
            values.remove(write);
        } else {
            put(write.ofStart(nodeStart));
        }
        sightings.written(write);
        disks.written(write);
        if (write.forever()) {
            stored = stored.next();
            if (write.node() == 0) {
                orders.stored(write);
                reservations.written(write);
            }
            if (OrderNames.isOrder(write) && value(0, write.name(), false).equals(Optional.of(write.value()))) {
                values.remove(NodeAttribute.of(0, write.name(), false, Optional.empty()));
                passing = passing.next();
            }
        } else {
            passing = passing.next();
        }
        return true;
    }

    /** Quorum is lost: the others may go on without this node. */
    public void forget() {
        values.keySet().removeIf(value -> !value.forever());
        sightings.reread();
        disks.reread();
        passing = Stamp.NONE;
        complete = false;
        keeps = false;
        missed = List.of();
        rivals = Rivals.NONE;
        opposed = List.of();
        succession = Succession.NONE;
        keepers = Optional.empty();
    }

    /** Whether a write would change nothing. */
    public boolean has(NodeAttribute write) {
        var present = values.get(write);
        return present == null ? write.deleted() : !write.deleted() && present.value().equals(write.value());
    }

    /** The value that lasts until a reboot, or else the stored one. */
    public Optional<String> value(int node, String name) {
        return value(node, name, false).or(() -> value(node, name, true));
    }

    /** The value with one lifetime. */
    public Optional<String> value(int node, String name, boolean forever) {
        return Optional.ofNullable(values.get(NodeAttribute.of(node, name, forever, Optional.empty())))
                .map(NodeAttribute::value);
    }

    public OrderView orders() {
        return orders;
    }

    public Sightings sightings() {
        return sightings;
    }

    public StoredDisks disks() {
        return disks;
    }

    public Reservations reservations() {
        return reservations;
    }

    /** Whether this cluster is known to have stored values before. */
    public boolean hasHadKeepers() {
        return hadKeepers;
    }

    public Collection<NodeAttribute> all() {
        return Collections.unmodifiableCollection(values.values());
    }

    /** The values that this node's agents see. Stored values of a rival would make them misjudge their own data. */
    public List<NodeAttribute> forAgents() {
        var shown = !opposed.contains(self) ? values.values().stream()
                : Stream.concat(values.values().stream().filter(value -> !value.forever()),
                        rivals.newestOfSide(self).orElseThrow().values().stream());
        return shown.filter(value -> !AttributeNames.isOwn(value.name())).toList();
    }

    public StoredAttributes toStore() {
        return new StoredAttributes(stored, view, values.values().stream().filter(NodeAttribute::forever).toList());
    }

    /** The copy for this node's disk; only of a complete table. */
    public StoredAttributes toOwnDisk() {
        assert complete : "an incomplete table is stored";
        own = toStore();
        return own;
    }

    /** The age of {@link #toStore}. */
    public Stamp stamp() {
        return stored;
    }

    public boolean isComplete() {
        return complete;
    }

    /** The nodes that confirm writes now. */
    public Optional<Keepers> keepers() {
        return keepers;
    }

    /** The change of keepers that writes wait for. */
    public Optional<Succession> succession() {
        return Optional.of(succession).filter(_ -> complete && keepers.isEmpty());
    }

    public Rivals rivals() {
        return rivals;
    }

    public Optional<ForcedStart> lastForcedStart() {
        return forcedStarts.isEmpty() ? Optional.empty() : Optional.of(forcedStarts.getLast());
    }

    /** The nodes that may have newer stored values. */
    public List<Integer> missed() {
        return missed;
    }
}
