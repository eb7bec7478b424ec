package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fenced.core.state.Power;
import org.quorate.fenced.core.state.Reason;
import org.quorate.time.Moment;

/**
 * The wait before a node fences a peer that may run the services, while this node may be the one that was fenced. The
 * peer's fence device is queried meanwhile. Only in a two-node cluster does the wait have a time limit.
 */
final class StrangerWait {
    /** How long the peer is left alone at first; doubled each time that it was fenced unheard. */
    static final Duration FIRST_PATIENCE = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 6;
    private static final Duration BETWEEN_QUERIES = Duration.ofSeconds(30);

    /** The time limit; empty for none. */
    private final Optional<Duration> patience;
    /** The query that has no answer yet; 0 for none. */
    private long asked;
    /** When to query next. */
    private Moment next;
    /** When the wait ends; empty before the first answer, and without a limit. */
    private Optional<Moment> until = Optional.empty();
    /** The reason for the wait that was logged last. */
    private Optional<Reason> logged = Optional.empty();

    private StrangerWait(Optional<Duration> patience, Moment now) {
        this.patience = patience;
        next = now;
    }

    /**
     * Begins a wait with a time limit.
     *
     * @param fencedBefore how often this node has fenced the peer without having heard it in between
     */
    static StrangerWait limited(int fencedBefore, Moment now) {
        var patience = FIRST_PATIENCE.multipliedBy(1L << Math.min(fencedBefore, MOST_DOUBLINGS));
        return new StrangerWait(Optional.of(patience), now);
    }

    /** Begins a wait that only "off" or an administrator ends. */
    static StrangerWait endless(Moment now) {
        return new StrangerWait(Optional.empty(), now);
    }

    boolean isLimited() {
        return patience.isPresent();
    }

    /** The reason to wait on after this answer, which was no trusted "off". */
    Reason reason(Power power) {
        return !isLimited() ? Reason.MAY_RUN_CLUSTER : switch (power) {
            case ON -> Reason.STRANGER_ON;
            case OFF -> Reason.STRANGER_UNCONFIRMED;
            case UNKNOWN -> Reason.STRANGER_UNKNOWN;
        };
    }

    boolean isQueryDue(Moment now) {
        return !now.isBefore(next);
    }

    boolean isAsking() {
        return asked != 0;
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
        until = until.or(() -> patience.map(now::plus));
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

    /** The later of a moment and the end of the wait; empty while it has no end. */
    Optional<Moment> notBefore(Moment due) {
        return until.map(end -> end.isBefore(due) ? due : end);
    }
}
