package org.quorate.rgmanager.core.part;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The object behind a resource's name on one node, as its agent's probe describes it. {@code /dev/sdb} or a VM's name
 * may mean another object on each node.
 *
 * @param text marks separated by spaces, the strongest first. {@code KEY=VALUE} tells equal objects from different
 *             ones, and {@code KEY~VALUE} proves only that two are equal
 */
public record Identity(String text) {
    private static final String LINE = "identity: ";
    private static final Pattern MARK = Pattern.compile("([a-z]{1,16})([=~])([!-~]{1,128})");
    /** All members keep an identity, so its size is bounded. */
    private static final int MOST_MARKS = 8;

    public static final Identity UNKNOWN = new Identity("");

    /** The result of a comparison. */
    public enum Match { SAME, OTHER, UNKNOWN }

    /** Keeps only well-formed marks. */
    public Identity {
        text = Stream.of(text.split(" ")).filter(MARK.asMatchPredicate()).limit(MOST_MARKS)
                .collect(Collectors.joining(" "));
    }

    /** The identity in a line of a probe's output, if it is that line. */
    public static Optional<Identity> ofLine(String line) {
        return Optional.of(line).filter(_ -> line.startsWith(LINE))
                .map(_ -> new Identity(line.substring(LINE.length())));
    }

    public boolean isKnown() {
        return !text.isEmpty();
    }

    /** Compares by the first key that both have and that settles the matter. */
    public Match compare(Identity other) {
        var theirs = other.marks();
        for (var mark : marks()) {
            var values = theirs.stream().filter(one -> one.group(1).equals(mark.group(1))).map(one -> one.group(3))
                    .toList();
            if (values.contains(mark.group(3))) {
                return Match.SAME;
            }
            if (!values.isEmpty() && mark.group(2).equals("=")) {
                return Match.OTHER;
            }
        }
        return Match.UNKNOWN;
    }

    /** Each mark as it is written. Two identities of the same object have at least one in common. */
    public List<String> words() {
        return isKnown() ? List.of(text.split(" ")) : List.of();
    }

    private List<MatchResult> marks() {
        return MARK.matcher(text).results().toList();
    }
}
