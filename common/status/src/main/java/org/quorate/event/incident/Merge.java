package org.quorate.event.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Key, List<Entry>> byKey = new HashMap<>();

    /** Tells events apart, but for their time. The origin of a common event is empty. */
    private record Key(String origin, ClusterEvent event) {
        static Key of(Recorded one) {
            return new Key(one.event() instanceof ClusterEvent.Common ? "" : one.node(), one.event());
        }
    }

    /** An event with the nodes that have seen it, and the nodes whose records have it. */
    private record Entry(long atMillis, ClusterEvent event, SortedSet<String> nodes, Set<String> holders) {}

    private Merge() {}

    /** The events by time. Those of one millisecond keep the order of their record. */
    static List<HistoryEvent> of(List<NodeEvents> records) {
        var merge = new Merge();
        // A copy has a less exact time, so it counts only if its original is missing.
        var copies = new ArrayList<Runnable>();
        for (var record : records) {
            var own = EventBytes.read(record.events()).stream().distinct()
                    .collect(Collectors.partitioningBy(one -> one.node().equals(record.node())));
            merge.add(record.node(), record.aheadMillis(), own.get(true));
            copies.add(() -> merge.add(record.node(), record.aheadMillis(), own.get(false)));
        }
        copies.forEach(Runnable::run);
        return merge.entries.stream().sorted(Comparator.comparingLong(Entry::atMillis))
                .map(one -> new HistoryEvent(one.atMillis(), List.copyOf(one.nodes()), one.event())).toList();
    }

    private void add(String holder, long aheadMillis, List<Recorded> record) {
        var skews = new TreeMap<Long, Long>();
        var fresh = new ArrayList<Recorded>();
        for (var one : record) {
            long at = one.atMillis() - aheadMillis;
            find(one, at, holder).ifPresentOrElse(known -> {
                known.nodes().add(one.node());
                known.holders().add(holder);
                skews.put(at, at - known.atMillis());
            }, () -> fresh.add(one));
        }
        for (var one : fresh) {
            long at = one.atMillis() - aheadMillis;
            var entry = new Entry(at - skewAround(at, skews), one.event(), new TreeSet<>(List.of(one.node())),
                    new HashSet<>(List.of(holder)));
            entries.add(entry);
            byKey.computeIfAbsent(Key.of(one), _ -> new ArrayList<>(1)).add(entry);
        }
    }

    private Optional<Entry> find(Recorded one, long at, String holder) {
        return byKey.getOrDefault(Key.of(one), List.of()).stream()
                .filter(known -> !known.holders().contains(holder) && Math.abs(known.atMillis() - at) <= SAME_MILLIS)
                .min(Comparator.comparingLong(known -> Math.abs(known.atMillis() - at)));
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
