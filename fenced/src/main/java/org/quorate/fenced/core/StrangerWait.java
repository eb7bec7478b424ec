package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fenced.core.state.Reason;
import org.quorate.time.Moment;

/**
 * The wait before one of two nodes fences a peer that it has not heard since it started. The peer may run the services,
 * and this node may be the one that was fenced. The peer's fence device is queried meanwhile.
 */
final class StrangerWait {
    /** How long the peer is left alone at first; doubled each time that it was fenced unheard. */
    static final Duration FIRST_PATIENCE = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 6;
    private static final Duration BETWEEN_QUERIES = Duration.ofSeconds(30);

    private final Duration patience;
    /** The query that has no answer yet; 0 for none. */
    private long asked;
    /** When to query next. */
    private Moment next;
    /** When the wait ends; empty before the first answer. */
    private Optional<Moment> until = Optional.empty();
    /** The reason for the wait that was logged last. */
    private Optional<Reason> logged = Optional.empty();

    /**
     * Begins to wait.
     *
     * @param fencedBefore how often this node has fenced the peer without having heard it in between
     */
    StrangerWait(int fencedBefore, Moment now) {
        patience = FIRST_PATIENCE.multipliedBy(1L << Math.min(fencedBefore, MOST_DOUBLINGS));
        next = now;
    }

    boolean isQueryDue(Moment now) {
        return asked == 0 && !now.isBefore(next);
    }

    void ask(long attempt) {
        asked = attempt;
    }

    boolean awaits(long attempt) {
        return asked != 0 && asked == attempt;
    }

    /** The answer came. Returns when to query again: after the usual pause, or at a wanted moment before that. */
    Moment answered(Optional<Moment> wanted, Moment now) {
        asked = 0;
        until = until.or(() -> Optional.of(now.plus(patience)));
        var usual = now.plus(BETWEEN_QUERIES);
        next = wanted.filter(when -> now.isBefore(when) && when.isBefore(usual)).orElse(usual);
        return next;
    }

    /** Whether this reason for the wait has yet to be logged. */
    boolean isNews(Reason why) {
        boolean news = !logged.equals(Optional.of(why));
        logged = Optional.of(why);
        return news;
    }

    /** The later of a moment and the end of the wait; empty before the first answer. */
    Optional<Moment> notBefore(Moment due) {
        return until.map(end -> end.isBefore(due) ? due : end);
    }
}
