package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Reason;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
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

    /** As the present epoch has it. */
    Victim victim;
    final Reason why;
    /** RUNNING is entered only from CLAIMED, by winning the claim. */
    Stage stage = Stage.WAITING;
    /** Of this node's claim, while there is one. */
    long turn;
    /** The method that runs; only in stage RUNNING. */
    long attempt;
    /** Whether that method leaves the victim running, by the configuration at its start. */
    boolean cutsStorage;
    /** The epoch in which the successful or present attempt began. */
    long through;
    /** The position of the method that runs or ran last in this {@link #round}, from 1; 0 before the first. */
    int level;
    /** The epoch in which this node began its last successful storage fencing of the victim; 0 for none. */
    long storageCutIn;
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

    /** Whether its first method said "on" when it was a member with this node. If not, this may be a first start. */
    private final boolean known;

    /** Whether this node tries once before the master's next round; cleared when it claims. */
    boolean standsIn;

    /** The rounds that the master has reported as failed; only grows. */
    private int failuresOfMaster;
    private final Moment seen;
    /** When the delay began: {@link #seen}, or later if a join restarted it. */
    private Moment from;
    /** Which delay applies; changes together with {@link #from}. */
    private Reason delayed;
    private final Turn race;
    /** Whether "off" removed it before the token timeout, so that it may not have noticed the partition yet. */
    private boolean removedEarly;
    /** When the next pass may begin; empty exactly in the first {@link #round}. */
    private Optional<Moment> retryAt = Optional.empty();
    /** In a race: this node's next slot, if a method has to wait for it. Cleared when a round ends. */
    private Optional<Moment> nextSlot = Optional.empty();
    /** In a race: when this node's slots began anew, after a method that only listens. */
    private Optional<Moment> slotsFrom = Optional.empty();
    /** The status query during the wait for the turn in a race; empty until it is made, which happens once. */
    private OptionalLong look = OptionalLong.empty();
    /** Somebody vouches that it is off: there is nothing to wait for. */
    private boolean hurried;

    VictimProgress(Victim victim, Reason why, Reason delayed, Turn race, Optional<StrangerWait> stranger,
            boolean known, Moment now) {
        this.known = known;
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

    /** Whether cutting its storage can help to settle it. */
    boolean mayCutStorage(DomainView view) {
        return view.mayCutStorage() || known && view.startsByCut();
    }

    /** The first method after this one that can still achieve something. */
    OptionalInt methodAfter(int last, DomainView view) {
        boolean cuts = mayCutStorage(view) && storageCutIn < victim.failedAt();
        return IntStream.rangeClosed(last + 1, view.policy().lastLevelOf(victim.name()))
                .filter(next -> cuts || !view.policy().leavesRunning(victim.name(), next)).findFirst();
    }

    /** No method is left to try; a change of the configuration or a later failure may give it one. */
    void rest() {
        stage = Stage.WAITING;
        level = 0;
        workedOnSince = Optional.empty();
    }

    /** How long the victim is left alone at first; negative: for ever. */
    Duration delay(FencePolicy policy) {
        var base = baseDelay(policy);
        return base.isNegative() ? base : base.plus(raceWait(policy));
    }

    private Duration raceWait(FencePolicy policy) {
        return calledOff ? race.ifOff().orElseThrow() : untilOwnTurn(policy);
    }

    /** A peer that was removed before the token timeout may notice the partition only after it. */
    private Duration untilOwnTurn(FencePolicy policy) {
        return removedEarly && !race.later().isZero() ? race.later().plus(policy.token()) : race.later();
    }

    Reason delayReason() {
        var afterOff = calledOff ? Reason.RACE_OFF : Reason.RACE_UNTESTED;
        return race.why().map(turn -> calledOff || removedEarly ? afterOff : turn).orElse(delayed);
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
        if (nextSlot.isPresent() && !hurried) {
            return nextSlot;
        }
        if (retryAt.isPresent()) {
            return retryAt;
        }
        if (calledOff) {
            return endOfDelay(policy);
        }
        return stranger.isPresent() ? endOfDelay(policy).flatMap(stranger.get()::notBefore) : firstSlot(policy);
    }

    private Optional<Moment> firstSlot(FencePolicy policy) {
        return endOfDelay(policy, untilOwnTurn(policy));
    }

    private Moment startOfSlots(FencePolicy policy) {
        return slotsFrom.or(() -> firstSlot(policy)).orElse(from.plus(race.later()));
    }

    /** When the second node of a race asks whether the first is off, to be spared the rest of its wait. */
    Optional<Moment> lookDue(FencePolicy policy) {
        return race.ifOff().filter(wait -> wait.compareTo(race.later()) < 0)
                .filter(_ -> isUntried() && look.isEmpty() && !removedEarly).flatMap(wait -> endOfDelay(policy, wait));
    }

    void looks(long query) {
        look = OptionalLong.of(query);
    }

    /** A status query has said "off", which counts if it was the look and this node still waits for its turn. */
    void sawOff(long query) {
        calledOff |= look.equals(OptionalLong.of(query)) && isUntried();
    }

    private boolean isUntried() {
        return stage == Stage.WAITING && round == 1 && level == 0 && !hurried;
    }

    /** Whether only "off" lets it act now, while the other node of a race may be giving its order. */
    boolean isOutOfTurn() {
        return calledOff && !race.later().isZero() && !hurried;
    }

    /** When the configured delay and the wait for the turn in a race are over; empty: never. */
    Optional<Moment> endOfDelay(FencePolicy policy) {
        return endOfDelay(policy, raceWait(policy));
    }

    private Optional<Moment> endOfDelay(FencePolicy policy, Duration raceWait) {
        var base = baseDelay(policy);
        if (base.isNegative()) {
            return Optional.empty();
        }
        var latest = seen.plus(base.multipliedBy(LONGEST_DELAYS));
        var due = from.plus(base);
        return Optional.of((latest.isBefore(due) ? latest : due).plus(raceWait));
    }

    /** Its device's "off" has ended the wait for the token. */
    void removedEarly() {
        removedEarly = true;
        calledOff = race.ifOff().isPresent();
    }

    /** A method has failed. Returns whether it ran early because of "off"; the victim then waits again. */
    boolean resumesWait(FencePolicy policy, Moment now) {
        boolean early = calledOff;
        boolean outOfTurn = isOutOfTurn();
        calledOff = false;
        if (outOfTurn) {
            nextSlot = Optional.of(race.nextMethod(startOfSlots(policy), now));
        } else if (!early || isDue(policy, now)) {
            return false;
        }
        stage = Stage.WAITING;
        level = 0;
        workedOnSince = Optional.empty();
        return true;
    }

    /** A method has failed, and another follows. Returns whether that has to wait for this node's slot in a race. */
    boolean waitsForSlot(FencePolicy policy, Moment now) {
        if (level == 1 && policy.nodes().stream().allMatch(FencePolicy.Node::listensFirst)) {
            // The other node listens for just as long, so the slots of both shift alike.
            slotsFrom = Optional.of(now);
        }
        nextSlot = Optional.of(race.nextMethod(startOfSlots(policy), now)).filter(now::isBefore).filter(_ -> !hurried);
        if (nextSlot.isPresent()) {
            stage = Stage.WAITING;
            workedOnSince = Optional.empty();
        }
        return nextSlot.isPresent();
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
    Moment failed(FencePolicy policy, Moment now, boolean begun) {
        stage = Stage.WAITING;
        round++;
        level = 0;
        tried |= begun;
        workedOnSince = Optional.empty();
        nextSlot = Optional.empty();
        var begin = race.nextRound(startOfSlots(policy), now.plus(policy.retryDelay()));
        retryAt = Optional.of(begin);
        return begin;
    }

    /** The master may lack the agent or a route to the device, so the others take turns between its rounds. */
    void failedAtMaster(DomainView view) {
        var others = view.epoch().groupMembers(DomainView.GROUP).stream()
                .filter(id -> !view.master().equals(Optional.of(id))).sorted().toList();
        int index = ++failuresOfMaster - FencePolicy.ROUNDS_OF_MASTER_ALONE;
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
