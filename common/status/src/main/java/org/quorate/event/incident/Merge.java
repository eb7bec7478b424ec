package org.quorate.event.incident;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.protocol.ccs.NodeEvents;

/**
 * Joins the records of several nodes, so that each event stands once and by the clock of the first node.
 *
 * <p>A record is shifted by the present difference of the clocks. That may have been another one in the past, so the
 * events that the record shares with the earlier ones correct the events around them.
 */
final class Merge {
    /** Equal events that are further apart are different ones: service versions begin again with the cluster. */
    private static final long SAME_MILLIS = Duration.ofMinutes(10).toMillis();
    /** A smaller difference between two records is a delay of the delivery. */
    private static final long LEAST_SKEW_MILLIS = 1000;
    /** How many shared events on each side of an event may correct it. A single one may have been delivered late. */
    private static final int NEIGHBOURS = 3;

    private final ClockSteps steps;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Key, List<Entry>> byKey = new HashMap<>();

    /** Tells events apart, but for their time. The origin of a common event is empty. */
    private record Key(String origin, ClusterEvent event) {
        static Key of(Recorded one) {
            return new Key(one.event() instanceof ClusterEvent.Common ? "" : one.node(), one.event());
        }
    }

    /**
     * An event with the nodes that have seen it, and the nodes whose records have it.
     *
     * @param wrong whether its clock has been set back since
     */
    private record Entry(long atMillis, boolean wrong, ClusterEvent event, SortedSet<String> nodes,
            Set<String> holders) {}

    /** A node's own events or its copies, and those among them whose clock has been set back since. */
    private record Part(String holder, long aheadMillis, List<Recorded> events, Set<Recorded> wrong) {}

    private Merge(long nowMillis) {
        steps = new ClockSteps(nowMillis);
    }

    /** The events in their order. Those of one millisecond keep the order of their record. */
    static List<HistoryEvent> of(List<NodeEvents> records, long nowMillis) {
        var merge = new Merge(nowMillis);
        var originals = new ArrayList<Part>();
        var copies = new ArrayList<Part>();
        for (var record : records) {
            var own = EventBytes.read(record.events()).stream().distinct()
                    .collect(Collectors.partitioningBy(one -> one.node().equals(record.node())));
            originals.add(merge.partOf(record, own.get(true)));
            copies.add(merge.partOf(record, own.get(false)));
        }
        // A clock that was never set back corrects the others. A copy counts only if its original is missing.
        originals.sort(Comparator.comparing(part -> !part.wrong().isEmpty()));
        originals.forEach(merge::add);
        copies.forEach(merge::add);
        return merge.entries.stream()
                .sorted(Comparator.comparingLong(merge::placeOf).thenComparingLong(Entry::atMillis))
                .map(one -> new HistoryEvent(one.atMillis(), List.copyOf(one.nodes()), one.event())).toList();
    }

    private Part partOf(NodeEvents record, List<Recorded> events) {
        return new Part(record.node(), record.aheadMillis(), events, steps.findIn(events, record.aheadMillis()));
    }

    private long placeOf(Entry entry) {
        return entry.wrong() ? steps.placeOf(entry.atMillis()) : entry.atMillis();
    }

    private void add(Part part) {
        var unmatched = new Unmatched(part.holder());
        var skews = new TreeMap<Long, Long>();
        var right = new TreeSet<Long>();
        var fresh = new ArrayList<Recorded>();
        for (var one : part.events()) {
            long at = one.atMillis() - part.aheadMillis();
            unmatched.take(one, at).ifPresentOrElse(known -> {
                skews.put(at, at - known.atMillis());
                if (!known.wrong() && part.wrong().contains(one)) {
                    right.add(at);
                }
            }, () -> fresh.add(one));
        }
        var added = new ArrayList<Map.Entry<Key, Entry>>();
        for (var one : fresh) {
            long at = one.atMillis() - part.aheadMillis();
            long skew = skewAround(at, skews);
            if (skew == 0 || unmatched.take(one, at - skew).isEmpty()) {
                // Where the record agrees with one whose clock was right, it is the later times that were wrong.
                boolean wrong = part.wrong().contains(one) && skew == 0 && !isNear(at, right);
                added.add(Map.entry(Key.of(one), new Entry(at - skew, wrong, one.event(),
                        new TreeSet<>(List.of(one.node())), new HashSet<>(List.of(part.holder())))));
            }
        }
        for (var one : added) {
            entries.add(one.getValue());
            byKey.computeIfAbsent(one.getKey(), _ -> new ArrayList<>(1)).add(one.getValue());
        }
    }

    private static boolean isNear(long at, NavigableSet<Long> times) {
        return !times.subSet(at - SAME_MILLIS, true, at + SAME_MILLIS, true).isEmpty();
    }

    /** The entries that one node's record has not been found to have, by time, since an event may be repeated often. */
    private final class Unmatched {
        private final String holder;
        private final Map<Key, NavigableMap<Long, Deque<Entry>>> byTime = new HashMap<>();

        Unmatched(String holder) {
            this.holder = holder;
        }

        /** Takes the equal entry that is nearest in time, and notes that this record has it too. */
        Optional<Entry> take(Recorded one, long at) {
            var key = Key.of(one);
            if (!byKey.containsKey(key)) {
                return Optional.empty();
            }
            var times = byTime.computeIfAbsent(key, this::index);
            return Stream.of(times.floorEntry(at), times.higherEntry(at)).filter(Objects::nonNull)
                    .filter(near -> Math.abs(near.getKey() - at) <= SAME_MILLIS || ClockSteps.hasEpoch(one.event()))
                    .min(Comparator.comparingLong(near -> Math.abs(near.getKey() - at))).map(near -> {
                        var known = near.getValue().remove();
                        if (near.getValue().isEmpty()) {
                            times.remove(near.getKey());
                        }
                        known.nodes().add(one.node());
                        known.holders().add(holder);
                        return known;
                    });
        }

        private NavigableMap<Long, Deque<Entry>> index(Key key) {
            return byKey.get(key).stream().filter(known -> !known.holders().contains(holder)).collect(
                    Collectors.groupingBy(Entry::atMillis, TreeMap::new, Collectors.toCollection(ArrayDeque::new)));
        }
    }

    /** The least difference of the shared events nearby, if there are several and all differ in one direction. */
    private static long skewAround(long at, TreeMap<Long, Long> skews) {
        var near = new ArrayList<Long>();
        skews.subMap(at - SAME_MILLIS, true, at, true).descendingMap().values().stream().limit(NEIGHBOURS)
                .forEach(near::add);
        skews.subMap(at, false, at + SAME_MILLIS, true).values().stream().limit(NEIGHBOURS).forEach(near::add);
        if (near.size() < 2) {
            return 0;
        }
        near.sort(null);
        return near.getFirst() >= LEAST_SKEW_MILLIS ? near.getFirst()
                : near.getLast() <= -LEAST_SKEW_MILLIS ? near.getLast() : 0;
    }
}
