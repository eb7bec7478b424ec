package org.quorate.margin;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The margins of a cluster.
 *
 * @param all        one for each timed thing, the tightest first
 * @param unanswered the members whose records are missing
 */
public record Margins(List<Margin> all, List<String> unanswered) {
    /** Nothing is known. */
    public static final Margins NONE = new Margins(List.of(), List.of());

    public Margins {
        all = List.copyOf(all);
        unanswered = List.copyOf(unanswered);
    }

    /** So many of each kind at most, the tightest first. */
    public Margins tightest(int mostOfKind) {
        var taken = new EnumMap<Timed.Kind, Integer>(Timed.Kind.class);
        var tightest = new ArrayList<Margin>();
        for (var entry : all.stream().map(one -> Map.entry(one.used(), one))
                .sorted(Map.Entry.<Double, Margin>comparingByKey().reversed()).toList()) {
            if (taken.merge(entry.getValue().timed().kind(), 1, Integer::sum) <= mostOfKind) {
                tightest.add(entry.getValue());
            }
        }
        return new Margins(tightest, unanswered);
    }
}
