package org.quorate.rgmanager.core.attribute;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Keepers;

/**
 * The rule that says whether the managers of an epoch have every confirmed stored value among them. The model in
 * {@code testing/model/stored} checks it.
 *
 * @param newest  the copy that they go on with
 * @param missed  the nodes that may have a newer one; empty if there is none
 * @param sources the managers that a later reader of the old era would ask; empty if that is not known
 */
record ReadQuorum(StoredAttributes newest, List<Integer> missed, List<Integer> sources) {
    /**
     * Judges the reports of an epoch.
     *
     * @param keepers    those of the epoch's voting record
     * @param configured the node ids of cluster.conf
     * @param members    those of the epoch, with or without a manager
     */
    static ReadQuorum of(Keepers keepers, SortedMap<Integer, AttributeReport> reports, Collection<Integer> configured,
            List<Integer> members) {
        var running = running(keepers, reports);
        if (!running.isEmpty()) {
            return new ReadQuorum(newest(reports, running), List.of(), running);
        }
        var read = afterColdStart(keepers, reports, configured, members);
        // An overruled node may have been forced too. If it is back, its manager is about to say so.
        var returning = ForcedStart.allIn(read.newest.values()).reversed().stream().limit(1)
                .flatMap(start -> start.awaited().stream())
                .filter(node -> members.contains(node) && !reports.containsKey(node)).toList();
        return returning.isEmpty() ? read : new ReadQuorum(read.newest,
                Stream.concat(read.missed.stream(), returning.stream()).distinct().sorted().toList(), List.of());
    }

    /**
     * The keepers that have been managers all the time; no era can have begun without them. A table that became
     * complete during a takeover has not heard of a victim that may have gone on alone.
     */
    static List<Integer> running(Keepers keepers, SortedMap<Integer, AttributeReport> reports) {
        return where(reports.keySet(), node -> reports.get(node).keeps()
                || reports.get(node).complete() && keepers.nodes().contains(node) && !keepers.areAllNeeded());
    }

    private static ReadQuorum afterColdStart(Keepers keepers, SortedMap<Integer, AttributeReport> reports,
            Collection<Integer> configured, List<Integer> members) {
        var all = List.copyOf(reports.keySet());
        var newest = newest(reports, all);
        long era = newest.stamp().era();
        var withCopy = where(all, node -> !reports.get(node).stored().isBlank());
        var last = reports.values().stream().map(AttributeReport::stored).filter(copy -> copy.stamp().era() == era)
                .flatMap(copy -> copy.view().stream()).distinct().sorted().toList();
        // The record names the keepers that confirmed last, and how many of them meet every write.
        if (keepers.areKnown() && era <= keepers.era()) {
            var present = where(keepers.nodes(), withCopy::contains);
            // A fenced node outside the last views can have gone on only by force, which its cmand would have shown.
            var cleared = where(without(keepers.nodes(), present), node -> keepers.areAllNeeded()
                    && keepers.era() == era + 1 && members.contains(node) && !last.contains(node));
            return !present.isEmpty() && present.size() + cleared.size() >= keepers.needed()
                    ? new ReadQuorum(newest(reports, present), List.of(), present)
                    : new ReadQuorum(newest, without(keepers.nodes(), present), List.of());
        }
        // The first keepers are a majority of all nodes, so any majority has a copy if there have been some.
        if (era == 0 && keepers.era() == 0
                && (withCopy.isEmpty() || reports.values().stream().anyMatch(AttributeReport::complete))) {
            return new ReadQuorum(newest, isMajority(all, configured) ? List.of() : without(configured, all), all);
        }
        // Any one of the last keepers may have gone on alone, but it has stored with whom before it did so.
        var ofViews = without(last.isEmpty() ? configured : last, era == 0 ? all : withCopy);
        // A later era than that of any copy may have begun by force, on a node that no view lists.
        var others = keepers.era() > era ? without(configured, all) : List.<Integer>of();
        var missed = Stream.concat(ofViews.stream(), others.stream()).distinct().sorted().toList();
        return new ReadQuorum(newest, missed, List.of());
    }

    private static StoredAttributes newest(SortedMap<Integer, AttributeReport> reports, List<Integer> nodes) {
        return nodes.stream().map(node -> reports.get(node).stored()).max(Comparator.comparing(StoredAttributes::stamp))
                .orElseThrow();
    }

    private static boolean isMajority(List<Integer> nodes, Collection<Integer> configured) {
        return 2 * nodes.size() > configured.size();
    }

    private static List<Integer> where(Collection<Integer> nodes, Predicate<Integer> condition) {
        return nodes.stream().filter(condition).toList();
    }

    private static List<Integer> without(Collection<Integer> nodes, List<Integer> others) {
        return where(nodes, node -> !others.contains(node));
    }
}
