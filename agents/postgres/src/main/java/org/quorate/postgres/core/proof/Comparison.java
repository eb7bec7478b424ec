package org.quorate.postgres.core.proof;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The WAL of a copy beside that of the primary.
 *
 * @param fork       the position up to which they have the same history
 * @param hidden     whether the numbers of their timelines suggest a later fork, which would mislead PostgreSQL
 * @param own        the copy's WAL behind the fork, for each timeline that has commits or cannot be read
 * @param theirs     the primary's commits behind the fork
 * @param allCounted whether the primary's WAL was read from the fork to its end
 * @param order      the last ordered promotion that the primary's copy has been through
 */
public record Comparison(long fork, boolean hidden, List<Tail> own, Commits theirs, boolean allCounted,
        Optional<Order> order) {
    public Comparison {
        own = List.copyOf(own);
    }

    /**
     * The part of one timeline that only the copy has.
     *
     * @param firstAt  the end of its first commit, or a position in the first WAL that cannot be read if that is lower
     * @param readable whether all of it could be read
     */
    public record Tail(int timeline, Commits commits, long firstAt, boolean readable) {
        /** Whether it has only commits that were still waiting for a replica. */
        public boolean isUnconfirmed(Confirmations notes) {
            return firstAt > notes.upTo(timeline);
        }

        /** With a later part of the same timeline. */
        public Tail and(Tail later) {
            return new Tail(timeline, commits.and(later.commits), firstAt, readable && later.readable);
        }
    }

    /** An administrator has made a copy the database at this time, and its WAL then ended at this position. */
    public record Order(long position, Instant time) {}

    /** All commits that only the copy has. */
    public Commits ownCommits() {
        return own.stream().map(Tail::commits).reduce(Commits.NONE, Commits::and);
    }
}
