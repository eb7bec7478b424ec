package org.quorate.postgres.core.fact;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.config.postgres.WatermarkDate;

/**
 * The WAL that a node's copy has had on its disk. The cluster stores it on all nodes, so no snapshot of one node takes
 * it back. Format 1 has these fields, and format 2 also a {@link WatermarkDate}.
 *
 * @param generation that of the record and of the copy's mark at that moment
 * @param primary    whether the node was that record's primary
 */
public record Watermark(int generation, int timeline, long position, boolean primary) {
    private static final Pattern FORM = Pattern.compile(
            "[12] ([0-9]{1,9}) ([0-9]{1,9}) ([0-9]{1,18}) (primary|replica)(?: \\S+)?");

    /** That of this node; empty if it has none, or if an administrator has ordered another history since. */
    public static Optional<Watermark> of(ClusterView view) {
        return Optional.of(FORM.matcher(view.value(view.self(), Attribute.WATERMARK))).filter(Matcher::matches)
                .map(form -> new Watermark(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)),
                        Long.parseLong(form.group(3)), form.group(4).equals("primary")))
                .filter(one -> one.generation >= view.record().oldest()
                        && one.generation <= view.record().generation());
    }

    /** As the attribute has it. */
    public String text(Optional<String> date) {
        String fields = generation + " " + timeline + " " + position + (primary ? " primary" : " replica");
        return date.map(word -> "2 " + fields + " " + word).orElse("1 " + fields);
    }
}
