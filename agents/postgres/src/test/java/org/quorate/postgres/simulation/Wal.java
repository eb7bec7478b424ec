package org.quorate.postgres.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The WAL in a data directory, with the histories of the timelines that it knows. */
final class Wal {
    /** Large, so that a run writes enough to fill a disk. */
    private static final long RECORD_BYTES = 1 << 19;

    final List<Entry> entries = new ArrayList<>();
    /** By timeline, where it leaves each of its ancestors. */
    final SortedMap<Integer, SortedMap<Integer, Long>> histories = new TreeMap<>();
    /** The bytes of a further record, which is not whole. */
    long partial;
    /** The position before which it has been removed. */
    long oldest;
    /** The record that the disk no longer returns whole. A server that starts drops it, and all behind it. */
    Optional<Entry> damaged = Optional.empty();
    /** The end of half a record that a standby has dropped, but which is still in the files of that timeline. */
    private Entry torn = new Entry(0, 0, 0);

    /** A whole record. No two have the same id. */
    record Entry(long id, int timeline, long end) {}

    Wal copy() {
        var copy = new Wal();
        copy.entries.addAll(entries);
        copy.histories.putAll(histories);
        return copy;
    }

    /** With all that is in its files. */
    Wal snapshot() {
        var copy = copy();
        copy.partial = partial;
        copy.oldest = oldest;
        copy.torn = torn;
        copy.damaged = damaged;
        return copy;
    }

    /** The records before the damage. */
    List<Entry> readable() {
        return entries.subList(0, damaged.map(entries::indexOf).orElse(entries.size()));
    }

    /** Loses the last records without a trace. */
    void cutTo(int count) {
        entries.subList(count, entries.size()).clear();
        partial = 0;
        torn = new Entry(0, 0, 0);
        damaged = Optional.empty();
    }

    /** The number of records with which both begin. */
    int sharedWith(Wal other) {
        int count = 0;
        while (count < Math.min(entries.size(), other.entries.size())
                && entries.get(count).equals(other.entries.get(count))) {
            count++;
        }
        return count;
    }

    /** To be called before {@link #partial} shrinks. */
    void keepTorn() {
        torn = new Entry(0, timeline(), endOfFiles());
    }

    long endOfFiles() {
        return Math.max(end() + partial, torn.timeline() == timeline() ? torn.end() : 0);
    }

    long end() {
        return endOf(entries.size());
    }

    long endOf(int count) {
        return count == 0 ? 0 : entries.get(count - 1).end();
    }

    int timeline() {
        return entries.isEmpty() ? 0 : entries.getLast().timeline();
    }

    Entry append(long id, int timeline) {
        entries.add(new Entry(id, timeline, end() + partial + RECORD_BYTES));
        partial = 0;
        return entries.getLast();
    }

    /** Begins the timeline after the highest one that it knows. */
    void fork(long id) {
        var history = new TreeMap<>(forks(timeline()));
        history.put(timeline(), end());
        int number = Math.max(timeline(), histories.isEmpty() ? 0 : histories.lastKey()) + 1;
        histories.put(number, history);
        partial = 0;
        append(id, number);
    }

    SortedMap<Integer, Long> forks(int timeline) {
        return histories.getOrDefault(timeline, new TreeMap<>());
    }

    /** Whether PostgreSQL would let it follow the other. That goes by the numbers of timelines, not by the content. */
    boolean seemsPrefixOf(Wal other) {
        return end() <= (timeline() == other.timeline() ? other.end()
                : forks(other.timeline()).getOrDefault(timeline(), -1L));
    }

    boolean agreesWith(Wal other, long upTo) {
        return entries.stream().filter(entry -> entry.end() <= upTo).toList()
                .equals(other.entries.stream().filter(entry -> entry.end() <= upTo).toList());
    }

    /** Where pg_rewind takes the two to part: at the end of the last timeline with the same number and beginning. */
    long believedDivergence(Wal other) {
        var own = new ArrayList<>(spans().entrySet());
        var theirs = new ArrayList<>(other.spans().entrySet());
        int same = 0;
        while (same + 1 < Math.min(own.size(), theirs.size()) && own.get(same).equals(theirs.get(same))
                && own.get(same + 1).getKey().equals(theirs.get(same + 1).getKey())) {
            same++;
        }
        return Math.min(own.get(same).getValue(), theirs.get(same).getValue());
    }

    private SortedMap<Integer, Long> spans() {
        var spans = new TreeMap<>(forks(timeline()));
        spans.put(timeline(), Long.MAX_VALUE);
        return spans;
    }
}
