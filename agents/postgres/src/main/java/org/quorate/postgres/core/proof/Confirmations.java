package org.quorate.postgres.core.proof;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A copy's notes on the timelines that its own server has written. Each commit behind the position of its timeline has
 * waited for a replica, and was not known to be confirmed. So it was never acknowledged, or a replica has it too.
 * Format 1 has the line {@code 1}, and then a line with each timeline and its position.
 */
public record Confirmations(SortedMap<Integer, Long> positions) {
    /** Any commit of such a copy may have been acknowledged. */
    public static final Confirmations NONE = new Confirmations(new TreeMap<>());
    /** The position of a timeline whose commits wait for nobody. */
    public static final long ALL = Long.MAX_VALUE;

    private static final String FORMAT = "1\n";
    private static final Pattern LINE = Pattern.compile("([0-9]{1,9}) (all|[0-9]{1,18})");
    private static final int MOST_TIMELINES = 8;

    public Confirmations {
        positions = Collections.unmodifiableSortedMap(new TreeMap<>(positions));
    }

    /** A text of another format has no notes. */
    public static Confirmations parse(String text) {
        var positions = new TreeMap<Integer, Long>();
        text.lines().filter(_ -> text.startsWith(FORMAT)).map(LINE::matcher).filter(Matcher::matches)
                .forEach(line -> positions.put(Integer.parseInt(line.group(1)),
                        line.group(2).equals("all") ? ALL : Long.parseLong(line.group(2))));
        return new Confirmations(positions);
    }

    /** The inverse of {@link #parse}. */
    public String text() {
        return positions.entrySet().stream().map(one -> one.getKey() + " "
                + (one.getValue() == ALL ? "all" : one.getValue().toString()) + "\n")
                .collect(Collectors.joining("", FORMAT, ""));
    }

    /** The position up to which the commits of a timeline may have been acknowledged. */
    public long upTo(int timeline) {
        return positions.getOrDefault(timeline, ALL);
    }

    /** With this position for the newest timeline. */
    public Confirmations with(int timeline, long position) {
        var next = new TreeMap<>(positions.headMap(timeline));
        next.put(timeline, position);
        while (next.size() > MOST_TIMELINES) {
            next.pollFirstEntry();
        }
        return new Confirmations(next);
    }

    /** Without the notes on later timelines. */
    public Confirmations through(int timeline) {
        return new Confirmations(positions.headMap(timeline + 1));
    }
}
