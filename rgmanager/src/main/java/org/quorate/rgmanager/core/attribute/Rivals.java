package org.quorate.rgmanager.core.attribute;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The copies of an epoch's managers that have gone separate ways since a {@link ForcedStart}. A copy that lacks a
 * forced start of another one is overruled by it. But if it was forced too, or has been in use since, each of the two
 * may stand for data that nobody has agreed to lose. Only an administrator chooses between such rivals.
 *
 * @param copies the copy of each manager that is not overruled, by node id; empty if there are no rivals
 */
public record Rivals(SortedMap<Integer, StoredAttributes> copies) {
    public static final Rivals NONE = new Rivals(Collections.emptySortedMap());

    /**
     * The managers whose copies descend from the same forced starts.
     *
     * @param since  the wall-clock second at which they last went on after a cold start; 0 if that is not known
     * @param forced whether that start was forced
     */
    public record Side(List<Integer> nodes, long since, boolean forced) {}

    /**
     * Compares the reported copies.
     *
     * @param running the managers that have been in charge ever since they last had the newest values
     * @param newest  the copy that the managers would go on with. A forced start that has not reached its era can
     *                leave them with an overruled one, which is then a rival
     * @param lagOf   the seconds by which a manager's clock is behind the fastest one
     */
    static Rivals among(SortedMap<Integer, AttributeReport> reports, List<Integer> running, StoredAttributes newest,
            IntToLongFunction lagOf) {
        var copies = new TreeMap<Integer, StoredAttributes>();
        reports.forEach((node, report) -> copies.put(node, report.stored()));
        copies.values().removeIf(StoredAttributes::isBlank);
        var forced = withForcedStarts(copies.values());
        copies.entrySet().removeIf(own -> !running.contains(own.getKey()) && !own.getValue().equals(newest)
                && forced.stream().anyMatch(other -> overrules(other, own.getValue(),
                        lagOf.applyAsLong(own.getKey()))));
        boolean differ = withForcedStarts(copies.values()).stream()
                .anyMatch(one -> copies.values().stream().anyMatch(other -> lastMissedBy(other, one).isPresent()));
        return differ ? new Rivals(copies) : NONE;
    }

    private static List<StoredAttributes> withForcedStarts(Collection<StoredAttributes> copies) {
        return copies.stream().filter(copy -> startsOf(copy).findAny().isPresent()).distinct().toList();
    }

    private static boolean overrules(StoredAttributes one, StoredAttributes other, long lag) {
        return lastMissedBy(one, other).isEmpty() && lastMissedBy(other, one)
                .filter(start -> other.stamp().era() < start.era() && hasRested(other, start, lag))
                .isPresent();
    }

    /**
     * Whether a copy has had no cold start since a forced one. A clock that is behind now may have been so at a start
     * that the forced copy knew nothing of, which then seems earlier than it was.
     */
    private static boolean hasRested(StoredAttributes copy, ForcedStart start, long lag) {
        boolean known = copy.stamp().era() <= start.origin().era() || resumed(copy) == start.origin().resumed();
        return resumed(copy) + (known ? 0 : lag) <= start.wallSeconds();
    }

    /** The latest forced start of the source that a copy knows nothing of. */
    private static Optional<ForcedStart> lastMissedBy(StoredAttributes copy, StoredAttributes source) {
        var known = known(copy);
        return startsOf(source).filter(start -> !known.contains(start.id()))
                .max(Comparator.comparingLong(ForcedStart::era));
    }

    private static Stream<ForcedStart> startsOf(StoredAttributes copy) {
        return ForcedStart.allIn(copy.values()).stream();
    }

    private static SortedSet<String> known(StoredAttributes copy) {
        return startsOf(copy).flatMap(start -> Stream.concat(Stream.of(start.id()), start.settled().stream()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static long resumed(StoredAttributes copy) {
        return copy.values().stream().filter(value -> value.name().equals(AttributeNames.RESUMED))
                .mapToLong(value -> Long.parseLong(value.value())).findFirst().orElse(0);
    }

    /** The latest time that these copies or another one know of, so that none of them seems to be used after it. */
    long latestTime(StoredAttributes shown) {
        return Stream.concat(copies.values().stream(), Stream.of(shown)).mapToLong(Rivals::resumed).max().orElseThrow();
    }

    public boolean exist() {
        return !copies.isEmpty();
    }

    /** The managers whose copies are rivals of this one. */
    List<Integer> against(StoredAttributes copy) {
        return copies.keySet().stream().filter(node -> !known(copies.get(node)).equals(known(copy))).toList();
    }

    /** Whether a manager's copy is a rival, and that of another node is not on its side. */
    public boolean isApart(int node, int other) {
        return copies.containsKey(node) && (!copies.containsKey(other) || against(copies.get(node)).contains(other));
    }

    /** The newest copy of a manager's side; empty if it is on none. */
    Optional<StoredAttributes> newestOfSide(int node) {
        return Optional.ofNullable(copies.get(node)).flatMap(own -> copies.values().stream()
                .filter(copy -> known(copy).equals(known(own))).max(Comparator.comparing(StoredAttributes::stamp)));
    }

    /** A manager's stored attribute, as its own side has it. */
    public Optional<String> value(int node, String name) {
        return newestOfSide(node).stream().flatMap(copy -> copy.values().stream())
                .filter(one -> one.node() == node && one.name().equals(name)).map(NodeAttribute::value).findFirst();
    }

    /** The ids of the forced starts that only the rivals of this copy know. */
    List<String> unknownTo(StoredAttributes copy) {
        var known = known(copy);
        return copies.values().stream().flatMap(other -> known(other).stream()).filter(id -> !known.contains(id))
                .distinct().toList();
    }

    public List<Side> sides() {
        return copies.keySet().stream().collect(Collectors.groupingBy(node -> known(copies.get(node)),
                LinkedHashMap::new, Collectors.toList())).values().stream().map(this::side).toList();
    }

    private Side side(List<Integer> nodes) {
        var copy = newestOfSide(nodes.getFirst()).orElseThrow();
        long since = LongStream.concat(LongStream.of(resumed(copy)), startsOf(copy).mapToLong(ForcedStart::wallSeconds))
                .max().orElseThrow();
        return new Side(nodes, since, startsOf(copy).anyMatch(start -> start.wallSeconds() == since));
    }
}
