package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fenced.core.state.Power;
import org.quorate.fenced.core.state.Reason;
import org.quorate.time.Moment;

/**
 * The wait before a node fences a peer that may run the services, while this node may be the one that was fenced. The
 * peer's fence device is queried meanwhile. The wait has a time limit if the members are a majority, and in a two-node
 * cluster that sets post_join_delay.
 */
final class StrangerWait {
    /** How long the peer is left alone at first; doubled each time that it was fenced unheard. */
    static final Duration FIRST_PATIENCE = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 6;
    private static final Duration BETWEEN_QUERIES = Duration.ofSeconds(30);

    /** Whether the members have quorum, and so may fence the peer whatever its device says. */
    private final boolean majority;
    /** The time limit, from the first answer; empty for none, and for a majority. */
    private final Optional<Duration> patience;
    /** The query that has no answer yet; 0 for none. */
    private long asked;
    /** When to query next. */
    private Moment next;
    /** When the wait ends; empty without a limit, and before the answer from which {@link #patience} counts. */
    private Optional<Moment> until;
    /** The reason for the wait that was logged last. */
    private Optional<Reason> logged = Optional.empty();

    private StrangerWait(Optional<Duration> patience, Optional<Moment> deadline, Moment now) {
        majority = deadline.isPresent();
        until = deadline;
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
        return new StrangerWait(Optional.of(patience), Optional.empty(), now);
    }

    /** Begins a wait that only "off" or an administrator ends. */
    static StrangerWait endless(Moment now) {
        return new StrangerWait(Optional.empty(), Optional.empty(), now);
    }

    /** Begins the wait of a majority that has just booted. It ends at the deadline even if no device answers. */
    static StrangerWait ofMajority(Moment deadline, Moment now) {
        return new StrangerWait(Optional.empty(), Optional.of(deadline), now);
    }

    /** Whether this is the wait of one of two nodes, with a time limit. */
    boolean isLimited() {
        return patience.isPresent();
    }

    boolean isOfMajority() {
        return majority;
    }

    /** Whether the wait of a majority has ended, so that the peer is a victim like any other. */
    boolean isOver(Moment now) {
        return majority && !now.isBefore(until.orElseThrow());
    }

    /** The reason to wait on after this answer, which was no trusted "off". */
    Reason reason(Power power) {
        if (majority) {
            return power == Power.ON ? Reason.ABSENT_ON : Reason.ABSENT_UNKNOWN;
        }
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
