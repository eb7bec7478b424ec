package org.quorate.config.postgres;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The nodes that have a database's acknowledged commits. The election and its prediction both go by this rule.
 *
 * @param primary has all of them
 * @param members each commit is on at least one of these, and nobody knows on which
 */
public record CommitHolders(String primary, List<String> members) {
    /** The words of a record before its nodes. */
    private static final int NUMBERS = 6;

    public CommitHolders {
        members = List.copyOf(members);
    }

    /** Those in the text of a {@linkplain InstanceOrder#recordAttribute record}; empty before the first promotion. */
    public static Optional<CommitHolders> inRecord(String text) {
        var words = List.of(text.split(" "));
        return words.size() <= NUMBERS ? Optional.empty()
                : Optional.of(new CommitHolders(words.get(NUMBERS), words.subList(NUMBERS + 1, words.size())));
    }

    /** Whether the present nodes together have every commit, so that one of them may be promoted. */
    public boolean suffice(Predicate<String> present) {
        return present.test(primary) || !members.isEmpty() && members.stream().allMatch(present);
    }
}
