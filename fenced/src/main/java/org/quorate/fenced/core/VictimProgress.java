package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.Victim;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Reason;
import org.quorate.time.Moment;

/** The progress of fencing one victim. Only {@link Victims} touches it. */
final class VictimProgress {
    /** What is awaited. */
    enum Stage {
        /** Its moment, or that it is this node's to act. */
        WAITING,
        /** That this node's claim comes back. */
        CLAIMED,
        /** The agents of this node. */
        RUNNING,
        /** That claims can be made, after a method has failed. This node still holds its claim. */
        BETWEEN_METHODS,
        /** That the cluster is told it is settled. */
        CUT
    }

    /** Joining nodes can put off the fencing of others only so many times their delay, or it might never happen. */
    private static final int LONGEST_DELAYS = 5;
    /** A device that is merely busy gets so many rounds before a second node logs in to it. */
    private static final int ROUNDS_OF_MASTER_ALONE = 3;

    /** As the present epoch has it. */
    Victim victim;
    final Reason why;
    /** RUNNING is entered only from CLAIMED, by winning the claim. */
    Stage stage = Stage.WAITING;
    /** Of this node's claim, while there is one. */
    long turn;
    /** The method that runs; only in stage RUNNING. */
    long attempt;
    /** The epoch in which the successful or present attempt began. */
    long through;
    /** The position of the method that runs or ran last in this {@link #round}, from 1; 0 before the first. */
    int level;
    /** The pass over all methods, from 1; grows with each failed pass, here or on another node. */
    int round = 1;
    /** Whether it was told that there is no method. */
    boolean helplessSaid;
    /** Whether a round has failed, here or elsewhere, or there is no method: only then a person's word counts. */
    boolean tried;
    /** Since when somebody's agents have been at work; only then a person's word can overtake one that hangs. */
    Optional<Moment> workedOnSince = Optional.empty();
    /** The node that the log last named as fencing it instead, so that this is logged once. */
    Optional<NodeId> deferredTo = Optional.empty();
    /** The long wait for a peer that may run the services without this node; empty for any other victim. */
    final Optional<StrangerWait> stranger;
    /**
     * Whether its first method says "off", and may therefore run before the wait is over. The other methods may not: if
     * the answer was wrong, they would hit a live node out of turn. Cleared when that method has failed.
     */
    boolean calledOff;

    /** Whether this node tries once before the master's next round; cleared when it claims. */
    boolean standsIn;

    /** The rounds that the master has reported as failed; only grows. */
    private int failuresOfMaster;
    private final Moment seen;
    /** When the delay began: {@link #seen}, or later if a join restarted it. */
    private Moment from;
    /** Which delay applies; changes together with {@link #from}. */
    private Reason delayed;
    private final Race.Turn race;
    /** Whether "off" removed it before the token timeout, so that it may not have noticed the partition yet. */
    private boolean removedEarly;
    /** When the next pass may begin; empty exactly in the first {@link #round}. */
    private Optional<Moment> retryAt = Optional.empty();
    /** Somebody vouches that it is off: there is nothing to wait for. */
    private boolean hurried;

    VictimProgress(Victim victim, Reason why, Reason delayed, Race.Turn race, Optional<StrangerWait> stranger,
            Moment now) {
        this.victim = victim;
        this.why = why;
        this.delayed = delayed;
        this.race = race;
        this.stranger = stranger;
        this.seen = now;
        this.from = now;
    }

    NodeId node() {
        return victim.id();
    }

    /** How long the victim is left alone at first; negative: for ever. */
    Duration delay(FencePolicy policy) {
        var base = baseDelay(policy);
        return base.isNegative() ? base : base.plus(race.later());
    }

    Reason delayReason() {
        return race.why().orElse(delayed);
    }

    private Duration baseDelay(FencePolicy policy) {
        if (delayed == Reason.EXPIRED) {
            return Duration.ZERO;
        }
        return delayed == Reason.POST_FAIL ? policy.postFailDelay() : policy.postJoinDelay();
    }

    /** When it may be acted upon; nothing: not before somebody does something. */
    Optional<Moment> due(FencePolicy policy) {
        if (hurried && retryAt.isEmpty()) {
            return Optional.of(seen);
        }
        if (retryAt.isPresent()) {
            return retryAt;
        }
        var due = endOfDelay(policy);
        if (calledOff) {
            return due;
        }
        if (stranger.isPresent()) {
            return due.flatMap(stranger.get()::notBefore);
        }
        return removedEarly && !race.later().isZero() ? due.map(end -> end.plus(policy.token())) : due;
    }

    /** When the configured delay and the wait for the turn in a race are over; empty: never. */
    Optional<Moment> endOfDelay(FencePolicy policy) {
        var delay = delay(policy);
        if (delay.isNegative()) {
            return Optional.empty();
        }
        var latest = seen.plus(baseDelay(policy).multipliedBy(LONGEST_DELAYS)).plus(race.later());
        var due = from.plus(delay);
        return Optional.of(latest.isBefore(due) ? latest : due);
    }

    /** Its device's "off" has ended the wait for the token. */
    void removedEarly() {
        removedEarly = true;
        calledOff = true;
    }

    /** A method has failed. Returns whether it ran early because of "off"; the victim then waits again. */
    boolean resumesWait(FencePolicy policy, Moment now) {
        boolean early = calledOff;
        calledOff = false;
        if (!early || isDue(policy, now)) {
            return false;
        }
        stage = Stage.WAITING;
        level = 0;
        workedOnSince = Optional.empty();
        return true;
    }

    boolean isDue(FencePolicy policy, Moment now) {
        return due(policy).filter(due -> !now.isBefore(due)).isPresent();
    }

    /** Whether it is due, and not by an "off" that a running query may take back. */
    boolean isDueAndCurrent(FencePolicy policy, Moment now) {
        return isDue(policy, now) && !(calledOff && stranger.filter(StrangerWait::isAsking).isPresent());
    }

    boolean isHurried() {
        return hurried;
    }

    /** Somebody joined while it waits: count the delay anew; true unless it has been tried before. */
    boolean putOff(Reason reason, Moment now) {
        if (stage != Stage.WAITING || retryAt.isPresent()) {
            return false;
        }
        delayed = reason;
        from = now;
        // A stranger may be switched on during the new delay.
        calledOff &= stranger.isEmpty();
        return true;
    }

    /** A person says that it is off: it is tried at once, as the word counts only after that. */
    void hurry() {
        hurried = true;
    }

    /**
     * Nothing worked: wait, then begin again; in a race only while it is not the other's turn.
     *
     * @param begun whether agents have been at work at all
     */
    Moment failed(Moment next, boolean begun) {
        stage = Stage.WAITING;
        round++;
        level = 0;
        tried |= begun;
        workedOnSince = Optional.empty();
        var begin = next;
        if (!race.slot().isZero()) {
            begin = from.plus(race.later());
            while (begin.isBefore(next)) {
                begin = begin.plus(race.slot().multipliedBy(2));
            }
        }
        retryAt = Optional.of(begin);
        return begin;
    }

    /** The master may lack the agent or a route to the device, so the others take turns between its rounds. */
    void failedAtMaster(DomainView view) {
        var others = view.epoch().groupMembers(DomainView.GROUP).stream()
                .filter(id -> !view.master().equals(Optional.of(id))).sorted().toList();
        int index = ++failuresOfMaster - ROUNDS_OF_MASTER_ALONE;
        standsIn = index >= 0 && others.get(index % others.size()).equals(view.self());
    }

    /** It is cut off as far as failures up to this epoch go; one that failed later must be cut off again. */
    void cutOff(long throughEpoch) {
        through = throughEpoch;
        level = 0;
        stage = throughEpoch >= victim.failedAt() ? Stage.CUT : Stage.WAITING;
        workedOnSince = Optional.empty();
    }

    boolean isCovered() {
        return stage == Stage.CUT && through >= victim.failedAt();
    }
}
