package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.config.WatchdogConfig;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.time.Moment;

/**
 * This node's watchdog. It is armed before a program may take a lock, and fed only during the lease. It is disarmed
 * when no lock is left, or when a record has formed without this node's promise.
 *
 * <p>Every change of the settings takes that last way: the promise is withdrawn, and then made anew.
 */
public final class WatchdogGuard {
    /** Renewals and feeds in the shorter of lease and timeout. */
    private static final int BEATS = 8;
    private static final Duration RETEST = Duration.ofSeconds(5);

    private final LocalMember me;
    private final Confirmations confirmations;
    private final AccessLease access;
    /** The settings that {@link #device} is about; replaced only while this node is not {@link #bound}. */
    private Optional<WatchdogConfig> inUse = Optional.empty();
    /** The state of the device; UNUSED exactly while {@link #inUse} is empty. */
    private Device device = Device.UNUSED;
    /** What this node can promise with the device; NONE unless that has passed its test. */
    private SelfFencing terms = SelfFencing.NONE;
    /** The promise that reports make now. */
    private SelfFencing promised = SelfFencing.NONE;
    /** Whether other nodes may rely on a promise: from making one until an epoch without it is in force. */
    private boolean bound;
    /** Whether a program was told that it may hold state, and still does. */
    private boolean opened;
    /** Whether a program was told that it may take locks, and has not taken that back; implies {@link #opened}. */
    private boolean locking;
    /** The answers that wait for the watchdog, in their order. */
    private final List<MembershipEffect> answers = new ArrayList<>();
    /** Why the device last failed; empty once it has passed a test. */
    private String problem = "";
    /** When a failed device is tested again. */
    private Moment retest = Moment.START;
    /** Whether a WatchdogDue timer is pending; there is at most one. */
    private boolean timing;
    /** Whether the armed device was not fed at the last beat. */
    private boolean starving;

    private enum Device { UNUSED, TESTING, FAILED, READY, ARMING, ARMED }

    public WatchdogGuard(LocalMember me, Confirmations confirmations, AccessLease access) {
        this.access = access;
        this.me = me;
        this.confirmations = confirmations;
        me.voting().promise(nominal());
    }

    /** Holds back the answer to a change of state until {@link #follow} finds that the node may have it. */
    public void answerWhenSafe(MembershipEffect answer) {
        answers.add(answer);
    }

    /** Brings device, promise and answers in line with the state of this node; it follows each event. */
    public List<MembershipEffect> follow(Moment now) {
        opened &= me.groups().stateful();
        locking &= me.groups().mayLock();
        var effects = new ArrayList<MembershipEffect>();
        if (!isCurrent() && !bound && device != Device.TESTING && device != Device.ARMING) {
            adoptSettings(effects);
        }
        boolean wanted = isCurrent() && me.groups().mayLock() && (!locking || device == Device.READY) && isLeased(now);
        if (device == Device.READY && wanted) {
            device = Device.ARMING;
            effects.add(new MembershipEffect.ArmWatchdog(inUse.orElseThrow()));
        } else if (device == Device.ARMED && !locking && !wanted) {
            disarm("this node holds no lock", effects);
        }
        promise();
        if (!answers.isEmpty()) {
            answer(now, effects);
        }
        if (inUse.isPresent() && !timing) {
            timing = true;
            var shorter = Stream.of(inUse.get().lease(), inUse.get().timeout()).min(Duration::compareTo).orElseThrow();
            effects.add(new MembershipEffect.WakeAt(now.plus(shorter.dividedBy(BEATS)),
                    new MembershipEvent.WatchdogDue()));
        }
        return effects;
    }

    private boolean isCurrent() {
        return inUse.equals(me.settings().watchdog());
    }

    private boolean isLeased(Moment now) {
        return terms.isPromised() && confirmations.holdLease(lease(), now);
    }

    private Duration lease() {
        return terms.isPromised() ? Duration.ofMillis(terms.leaseMillis()) : me.settings().silence();
    }

    private void adoptSettings(List<MembershipEffect> effects) {
        if (device == Device.ARMED) {
            disarm("its settings have changed", effects);
        }
        inUse = me.settings().watchdog();
        terms = SelfFencing.NONE;
        problem = "";
        device = inUse.isPresent() ? Device.TESTING : Device.UNUSED;
        inUse.ifPresent(config -> effects.add(new MembershipEffect.TestWatchdog(config)));
    }

    private void disarm(String why, List<MembershipEffect> effects) {
        device = Device.READY;
        starving = false;
        effects.add(new MembershipEffect.DisarmWatchdog(why));
    }

    /**
     * A node that took its locks before the watchdog was configured promises nothing until that is armed. One without
     * locks needs no device to keep its promise.
     */
    private void promise() {
        boolean keeps = isCurrent() && (device == Device.ARMED || !locking);
        promised = !keeps ? SelfFencing.NONE : terms.isPromised() ? terms : nominal();
        bound |= promised.isPromised();
        if (me.voting().promise(promised)) {
            me.hasNews();
        }
    }

    private SelfFencing nominal() {
        return me.settings().watchdog().map(config -> termsOf(config, config.timeout())).orElse(SelfFencing.NONE);
    }

    private static SelfFencing termsOf(WatchdogConfig config, Duration timeout) {
        return new SelfFencing(config.lease().toMillis(), timeout.toMillis());
    }

    private void answer(Moment now, List<MembershipEffect> effects) {
        if (mayAnswer(now)) {
            opened = me.groups().stateful();
            locking = me.groups().mayLock();
            effects.addAll(answers);
            answers.clear();
        } else if (isCurrent() && device == Device.FAILED && opened && me.groups().mayLock() && !locking) {
            // The lock daemons of all nodes would wait for this answer.
            effects.add(new MembershipEffect.Die(Ground.WATCHDOG, "this node cannot take locks again: " + problem));
        }
    }

    /** The lease is checked after the device is armed, since nothing limits a stall before that. */
    private boolean mayAnswer(Moment now) {
        if (!me.groups().stateful() || isCurrent() && device == Device.UNUSED) {
            return true;
        }
        if (!me.groups().mayLock()) {
            return isCurrent() && terms.isPromised();
        }
        return isCurrent() && device == Device.ARMED && isLeased(now) && me.voting().installed()
                .filter(record -> record.watchdogOf(me.self().name()).equals(terms)).isPresent();
    }

    /** Renews the lease, and feeds the device if the lease holds. */
    public List<MembershipEffect> beat(Moment now) {
        timing = false;
        if (device == Device.FAILED && !now.isBefore(retest)) {
            device = Device.TESTING;
            return List.of(new MembershipEffect.TestWatchdog(inUse.orElseThrow()));
        }
        var effects = new ArrayList<>(renew(now));
        effects.addAll(askDisks(now));
        if (device != Device.ARMED) {
            return effects;
        }
        boolean starved = starving;
        starving = !isLeased(now);
        if (!starving) {
            effects.addFirst(new MembershipEffect.FeedWatchdog());
        }
        if (starving != starved) {
            // An epoch without quorum may be waiting for the quorum disk.
            me.hasNews();
            effects.add(new MembershipEffect.Warn(starving ? "no majority has confirmed this node for "
                    + terms.leaseMillis() + " ms: the watchdog resets it within " + terms.timeoutMillis()
                    + " ms, unless it releases all locks" : "a majority confirms this node again"));
        }
        return effects;
    }

    /**
     * Asks for this node's key if that is due, which it can be without a watchdog too. In a pair the disks only extend
     * a lease: after a gap, the peer may have won the race, whatever they say later.
     */
    public List<MembershipEffect> askDisks(Moment now) {
        boolean pair = me.settings().storage().decidesRace();
        if (pair && !isLeased(now)) {
            return List.of();
        }
        boolean needed = access.isInDoubt(lease()) || (pair || terms.isPromised() && access.guardsTakeover())
                && !confirmations.holdByVotes(lease().dividedBy(AccessLease.QUESTIONS), now);
        return needed ? access.renew(lease(), now) : List.of();
    }

    /** A node without its key ends cmand, since only a new start unfences it. */
    public List<MembershipEffect> accessTold(MembershipEvent.Access told, Moment now) {
        access.answered(told == MembershipEvent.Access.KEPT);
        boolean lost = told == MembershipEvent.Access.LOST
                && (access.wasAskedInDoubt() || terms.isPromised() && !confirmations.holdByVotes(lease(), now));
        return lost ? List.of(new MembershipEffect.Die(Ground.REMOVED,
                "this node was apart from the others, and no longer has its access to the shared disks")) : List.of();
    }

    private List<MembershipEffect> renew(Moment now) {
        return terms.isPromised() ? confirmations.ask(now) : List.of();
    }

    public List<MembershipEffect> epochInstalled(Agreement agreement, Moment now) {
        access.epochInstalled(agreement, now);
        boolean decides = agreement.record().isPresent();
        bound &= !decides || promised.isPromised() || agreement.nodes().stream().anyMatch(node ->
                node.peer().equals(me.self().peer()) && node.voting().watchdog().isPromised());
        return renew(now);
    }

    /** The device has passed its test, or is armed. */
    public List<MembershipEffect> opened(Duration timeout, Moment now) {
        problem = "";
        terms = termsOf(inUse.orElseThrow(), timeout);
        device = device == Device.ARMING ? Device.ARMED : Device.READY;
        return renew(now);
    }

    /** The device cannot be used. */
    public List<MembershipEffect> failed(String why, Moment now) {
        boolean news = !why.equals(problem);
        device = Device.FAILED;
        terms = SelfFencing.NONE;
        problem = why;
        retest = now.plus(RETEST);
        return news ? List.of(new MembershipEffect.Warn(consequence() + ": " + why)) : List.of();
    }

    private String consequence() {
        return locking ? "this node's services cannot be recovered by its watchdog" : "this node runs no service";
    }

    public boolean isArmed() {
        return device == Device.ARMED;
    }

    /** Whether the device is about to reset this node. */
    public boolean isStarving() {
        return starving;
    }

    /** Why the device last failed; empty once it has passed a test. */
    public String problem() {
        return problem;
    }

    /** What is wrong with the watchdog, worded to follow "Waiting for:". */
    public Optional<String> describe() {
        return Optional.of(problem).filter(text -> !text.isEmpty())
                .map(text -> "a working watchdog, without which " + consequence() + ": " + text);
    }
}
