package org.quorate.margin;

import java.util.List;

/**
 * The margins of a cluster. Any user may see them.
 *
 * @param all        one for each timed thing, the tightest first
 * @param unanswered the members whose records are missing, as are those of an earlier release
 */
public record Margins(List<Margin> all, List<String> unanswered) {
    /** Nothing is known. */
    public static final Margins NONE = new Margins(List.of(), List.of());

    public Margins {
        all = List.copyOf(all);
        unanswered = List.copyOf(unanswered);
    }
}
