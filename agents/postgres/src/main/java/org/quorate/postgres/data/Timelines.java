package org.quorate.postgres.data;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The history of a copy.
 *
 * @param last  its newest timeline
 * @param forks where each ancestor ends; empty if there is none, or no history file
 */
record Timelines(int last, SortedMap<Integer, Long> forks) {
    private static final Pattern FORK = Pattern.compile("([0-9]{1,9})\t([0-9A-F]{1,8}/[0-9A-F]{1,8})\t.*");

    /** From the lines of a history file. */
    static Timelines parse(int last, String text) {
        var forks = new TreeMap<Integer, Long>();
        text.lines().map(FORK::matcher).filter(Matcher::matches)
                .forEach(line -> forks.put(Integer.parseInt(line.group(1)), ControlFile.position(line.group(2))));
        return new Timelines(last, forks);
    }

    /** Its timelines, the newest first. */
    List<Integer> newestFirst() {
        return Stream.concat(Stream.of(last), forks.reversed().keySet().stream()).toList();
    }

    /** The timeline of the byte at a position. */
    int at(long position) {
        for (var fork : forks.entrySet()) {
            if (position < fork.getValue()) {
                return fork.getKey();
            }
        }
        return last;
    }

    /** Where one of its timelines begins; 0 for the first that it knows. */
    long startOf(int timeline) {
        return forks.headMap(timeline).isEmpty() ? 0 : forks.headMap(timeline).lastEntry().getValue();
    }

    /** Where the last timeline ends that both have by number and beginning. Only the bytes show that it is the same. */
    long forkFrom(Timelines other) {
        return newestFirst().stream().filter(other.newestFirst()::contains).filter(one -> beginsAlike(one, other))
                .findFirst().map(one -> Math.min(endOf(one), other.endOf(one))).orElse(0L);
    }

    /** Whether the other has a timeline with the number of this one's last, but another beginning. */
    boolean sharesOnlyNumberWith(Timelines other) {
        return other.newestFirst().contains(last) && !beginsAlike(last, other);
    }

    private boolean beginsAlike(int timeline, Timelines other) {
        return startOf(timeline) == other.startOf(timeline) || startOf(timeline) == 0 || other.startOf(timeline) == 0;
    }

    private long endOf(int timeline) {
        return forks.getOrDefault(timeline, Long.MAX_VALUE);
    }
}
