package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fenced.core.state.Power;
import org.quorate.time.Moment;

/**
 * A status query to a victim's fence device, made while fencing is delayed.
 *
 * <p>One that is off is settled at once. Where this start of the node has never heard the victim, it may well run the
 * services, and this node may be the one that was cut off: then it is left alone for long, unless it turns out off.
 */
final class PowerQuery {
    /** How long a node that may run the services is left alone at first; doubled with each time that it was not. */
    static final Duration FIRST_PATIENCE = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 6;
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(30);

    /** Whether there is anything to ask about. */
    private final boolean useful;
    /** Whether the victim has not been heard since this node started. */
    private final boolean stranger;
    private final Duration patience;
    /** The question that has no answer yet; 0 for none. */
    private long asked;
    /** When to ask next; nothing once there is no use in it. */
    private Optional<Moment> next;
    /** Until when a stranger is left alone; nothing before the first answer. */
    private Optional<Moment> until = Optional.empty();
    /** The device's latest answer; UNKNOWN before the first. */
    private Power last = Power.UNKNOWN;

    private PowerQuery(boolean useful, boolean stranger, Duration patience, Moment now) {
        this.useful = useful;
        this.stranger = stranger;
        this.patience = patience;
        next = useful ? Optional.of(now) : Optional.empty();
    }

    /** There is nothing to ask. */
    static PowerQuery none() {
        return new PowerQuery(false, false, Duration.ZERO, Moment.START);
    }

    /** The other of two nodes that lost each other, which goes first if it is alive. */
    static PowerQuery ofRival(Moment now) {
        return new PowerQuery(true, false, Duration.ZERO, now);
    }

    /**
     * A node that this one has not heard since it started.
     *
     * @param cutBefore how often this node has cut it off without having heard it in between
     */
    static PowerQuery ofStranger(int cutBefore, Moment now) {
        return new PowerQuery(
                true, true, FIRST_PATIENCE.multipliedBy(1L << Math.min(cutBefore, MOST_DOUBLINGS)), now);
    }

    boolean isStranger() {
        return stranger;
    }

    /** How long it is left alone from now on. */
    Duration patience(Moment now) {
        return until.map(now::until).orElse(patience);
    }

    /** Whether it is time to ask. */
    boolean isDue(Moment now) {
        return useful && asked == 0 && next.filter(when -> !now.isBefore(when)).isPresent();
    }

    void ask(long attempt) {
        asked = attempt;
    }

    boolean awaits(long attempt) {
        return asked != 0 && asked == attempt;
    }

    /** The answer came; true if it is the first, or another than before. */
    boolean told(Power power, Moment now) {
        boolean news = until.isEmpty() || power != last;
        asked = 0;
        last = power;
        next = stranger ? Optional.of(now.plus(BETWEEN_QUESTIONS)) : Optional.empty();
        if (stranger && until.isEmpty()) {
            until = Optional.of(now.plus(patience));
        }
        return news;
    }

    /** When to look again. */
    Optional<Moment> next() {
        return next;
    }

    /** The moment to act, seen from here; nothing while a stranger's device has not been asked. */
    Optional<Moment> notBefore(Moment due) {
        return stranger ? until.map(end -> end.isBefore(due) ? due : end) : Optional.of(due);
    }
}
