package org.quorate.conga.activity;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.walk.Journal;

/**
 * The drills and patches that a cluster or one of its nodes knows.
 *
 * @param all     the newest first
 * @param problem why an open one may be missing; empty if none is
 */
public record Walks(List<Walk.Summary> all, String problem) {
    /** Those of some journals, of which the first with an id counts. */
    public static Walks of(List<Journal> journals, String problem, long nowMs, Disclosure disclosure) {
        return new Walks(newestFirst(journals.stream().map(one -> Walk.Summary.of(one, nowMs, disclosure)).toList()),
                problem);
    }

    /**
     * Joins the answers of several nodes, of which the first is the best informed. A node keeps only the reports whose
     * end it has seen, and one that is cut off may still have an old copy of an open walk.
     */
    public static Walks joined(List<Walks> answers) {
        var ended = answers.stream().flatMap(one -> one.all.stream()).filter(one -> one.endedMs() > 0);
        return new Walks(newestFirst(Stream.concat(ended, answers.getFirst().all.stream()).toList()),
                answers.getFirst().problem);
    }

    private static List<Walk.Summary> newestFirst(List<Walk.Summary> some) {
        var byId = new TreeMap<Long, Walk.Summary>(Comparator.reverseOrder());
        some.forEach(one -> byId.putIfAbsent(one.id(), one));
        return List.copyOf(byId.values());
    }
}
