package org.quorate.fenced.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.quorate.fenced.core.VictimProgress.Stage;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.AllFailed;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.Deferred;
import org.quorate.fenced.core.state.FenceEffect.Helpless;
import org.quorate.fenced.core.state.FenceEffect.MethodFailed;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.RunMethod;
import org.quorate.fenced.core.state.FenceEffect.Say;
import org.quorate.fenced.core.state.FenceEffect.StopMethod;
import org.quorate.fenced.core.state.FenceEffect.Waiting;
import org.quorate.fenced.core.state.FenceEffect.WakeAt;
import org.quorate.fenced.core.state.FenceMessage.Claim;
import org.quorate.fenced.core.state.FenceMessage.Operation;
import org.quorate.fenced.core.state.FenceMessage.Release;
import org.quorate.fenced.core.state.Power;
import org.quorate.fenced.core.state.Reason;
import org.quorate.fencing.HoldOff;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover.Kind;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/**
 * Works off the victims: each waits for its moment, is claimed, and then cut off method by method, round by round. A
 * victim is never given up, since what it held stays locked until it is known to be off.
 */
final class Victims {
    /** Only unfenced victims of the current epoch; empty unless this node may fence and is in the fence domain. */
    private final SortedMap<NodeId, VictimProgress> progressByVictim = new TreeMap<>();
    private final LongSupplier turns;
    private final LongSupplier attempts;
    private final HeardNodes heardNodes;
    private final SilentMembers silentMembers;
    private final ConfirmedDevices confirmed;
    private final HeldNodes heldNodes;
    private final ColdStart coldStart;

    Victims(LongSupplier turns, LongSupplier attempts, HeardNodes heardNodes, SilentMembers silentMembers,
            ConfirmedDevices confirmed, HeldNodes heldNodes, ColdStart coldStart) {
        this.coldStart = coldStart;
        this.heldNodes = heldNodes;
        this.confirmed = confirmed;
        this.turns = turns;
        this.attempts = attempts;
        this.heardNodes = heardNodes;
        this.silentMembers = silentMembers;
    }

    /**
     * A new epoch.
     *
     * @param delayed why victims are left alone for some time now: POST_FAIL, JOIN or QUORUM_REACHED
     */
    void install(DomainView view, Epoch previous, Reason delayed, Race race, Moment now, List<FenceEffect> todo) {
        if (!view.inDomain() || !view.epoch().mayFence()) {
            var why = view.inDomain() ? Reason.QUORUM_LOST : Reason.LEFT_DOMAIN;
            progressByVictim.values().forEach(progress -> stop(progress, why, todo));
            progressByVictim.clear();
            return;
        }
        boolean otherRules = hasOtherRules(previous, view.epoch());
        for (var progress : List.copyOf(progressByVictim.values())) {
            // After a renumbering, the next victim with this id may be another machine.
            if (view.unfenced().stream().noneMatch(one -> one.id().equals(progress.node())
                    && one.name().equals(progress.victim.name()))) {
                drop(view, progress, Reason.SETTLED, todo);
            } else if (otherRules) {
                drop(view, progress, Reason.TAKEOVER_CHANGED, todo);
            } else if (progress.stage == Stage.CLAIMED || progress.stage == Stage.BETWEEN_METHODS) {
                progress.stage = Stage.WAITING;
            }
        }
        for (var victim : view.unfenced()) {
            var known = Optional.ofNullable(progressByVictim.get(victim.id()));
            known.ifPresent(progress -> progress.victim = victim);
            if (known.isEmpty() || known.get().stage == Stage.CUT && !known.get().isCovered()) {
                if (!otherRules && delayed != Reason.JOIN && previous.takeover().off().contains(victim.id())) {
                    take(view, victim, Reason.EXPIRED, Reason.EXPIRED, race, now, todo);
                } else {
                    boolean failed = view.epoch().left().stream()
                            .anyMatch(gone -> !gone.clean() && gone.id().equals(victim.id()));
                    take(view, victim, failed ? Reason.FAILED : Reason.UNSEEN, firstDelay(view, delayed), race, now,
                            todo);
                }
            } else {
                goOn(view, known.get(), delayed, now, todo);
            }
        }
    }

    /** Whether waits and methods that began in one epoch are void in the next. */
    private static boolean hasOtherRules(Epoch previous, Epoch epoch) {
        return previous.takeover().kind() != epoch.takeover().kind()
                || HoldOff.of(epoch).compareTo(HoldOff.of(previous)) > 0;
    }

    /** Members that start a cluster always give the others post_join_delay. */
    private static Reason firstDelay(DomainView view, Reason delayed) {
        boolean starts = view.waitsForOff() || view.epoch().takeover().kind() == Kind.STARTUP;
        return starts && delayed == Reason.POST_FAIL ? Reason.QUORUM_REACHED : delayed;
    }

    private void take(DomainView view, Victim victim, Reason why, Reason delayed, Race race, Moment now,
            List<FenceEffect> todo) {
        var policy = view.policy();
        boolean known = confirmed.saidOn(policy, victim.name());
        var wait = heardNodes.waitFor(view, victim.id(), now)
                .or(() -> coldStart.waitFor(view, victim.name(), known, now));
        boolean stranger = wait.isPresent();
        var turn = view.isRace() && !stranger && why != Reason.EXPIRED
                ? race.against(race.rivalFor(victim.id(), view.epoch()), policy) : Turn.FIRST;
        var progress = new VictimProgress(victim, why, delayed, turn, wait, known, now);
        if (silentMembers.wasOff(victim.id(), now) && !stranger) {
            progress.removedEarly();
        }
        progressByVictim.put(victim.id(), progress);
        if (!progress.delay(policy).isZero() && view.isMaster() && !stranger) {
            todo.add(new Waiting(victim.name(), progress.delay(policy), progress.delayReason()));
        }
        wakeFor(view, progress, now, todo);
    }

    private void goOn(DomainView view, VictimProgress progress, Reason delayed, Moment now, List<FenceEffect> todo) {
        if (progress.isCovered()) {
            if (view.isMaster()) {
                todo.add(new ReportFenced(progress.node(), progress.victim.name(), progress.through, "agent",
                        Reason.STILL_LISTED, ""));
            }
        } else if (delayed != Reason.POST_FAIL && progress.putOff(delayed, now)) {
            wakeFor(view, progress, now, todo);
        }
    }

    private static void wakeFor(DomainView view, VictimProgress progress, Moment now, List<FenceEffect> todo) {
        progress.due(view.policy()).filter(now::isBefore).ifPresent(due -> todo.add(new WakeAt(due)));
        progress.lookDue(view.policy()).filter(now::isBefore).ifPresent(due -> todo.add(new WakeAt(due)));
    }

    /** Delays may be others now. */
    void policyRead(DomainView view, Moment now, List<FenceEffect> todo) {
        progressByVictim.values().forEach(progress -> wakeFor(view, progress, now, todo));
    }

    /** What this node's agents work at, to be said again in a new epoch. */
    List<Operation> operations() {
        return progressByVictim.values().stream().filter(c -> c.stage == Stage.RUNNING)
                .map(c -> new Operation(c.node(), c.turn)).toList();
    }

    /** Claims every victim whose moment has come. */
    void advance(DomainView view, Claims claims, Moment now, List<FenceEffect> todo) {
        // Without quorum, one node that is off proves nothing: the others may run the cluster, and its device may err.
        boolean allDue = !view.waitsForOff() || waiting().allMatch(one -> one.isDueAndCurrent(view.policy(), now));
        for (var progress : progressByVictim.values()) {
            assert view.inDomain() && view.epoch().mayFence() : "fencing without quorum or outside the fence domain";
            assert view.epoch().isVictim(progress.node()) : "fencing node " + progress.node() + ", which is no victim";
            if (progress.stage == Stage.BETWEEN_METHODS && view.mayClaim()) {
                sendClaim(progress, todo);
            }
            if (progress.stage != Stage.WAITING) {
                continue;
            }
            if (progress.standsIn && view.mayClaim()) {
                progress.standsIn = false;
                claim(view, claims, progress, todo);
            } else if (!view.isMaster()) {
                defer(view, progress, view.master(), todo);
            } else if (view.mayFence() && progress.isDue(view.policy(), now) && (allDue || progress.isHurried())) {
                claim(view, claims, progress, todo);
            }
        }
        if (view.mayFence()) {
            askPower(now, todo);
            waiting().forEach(progress -> look(view, progress, now, todo));
        }
    }

    private void look(DomainView view, VictimProgress progress, Moment now, List<FenceEffect> todo) {
        if (progress.lookDue(view.policy()).filter(due -> !now.isBefore(due)).isPresent()
                && confirmed.has(view.policy(), progress.victim.name())) {
            long attempt = attempts.getAsLong();
            progress.looks(attempt);
            todo.add(new AskPower(attempt, progress.node(), progress.victim.name()));
        }
    }

    /** Asks the devices of all strangers in one round, so that their answers tell of the same moment. */
    private void askPower(Moment now, List<FenceEffect> todo) {
        var strangers = waiting().filter(one -> one.stranger.filter(wait -> !wait.isOver(now)).isPresent()).toList();
        var waits = strangers.stream().flatMap(progress -> progress.stranger.stream()).toList();
        if (waits.stream().anyMatch(StrangerWait::isAsking) || waits.stream().noneMatch(one -> one.isQueryDue(now))) {
            return;
        }
        strangers.forEach(progress -> progress.stranger.ifPresent(wait -> {
            long attempt = attempts.getAsLong();
            wait.ask(attempt);
            todo.add(new AskPower(attempt, progress.node(), progress.victim.name()));
        }));
    }

    private Stream<VictimProgress> waiting() {
        return progressByVictim.values().stream().filter(progress -> progress.stage == Stage.WAITING);
    }

    private void claim(DomainView view, Claims claims, VictimProgress progress, List<FenceEffect> todo) {
        var holder = claims.holder(progress.node());
        // This node's own claim is on its way back if its last method has just cut off the storage.
        if (holder.filter(node -> !node.equals(view.self()) || progress.storageCutIn == 0).isPresent()) {
            defer(view, progress, holder, todo);
        } else if (progress.methodAfter(0, view).isEmpty()) {
            sayHelpless(view, progress, todo);
        } else if (holder.isEmpty()) {
            progress.turn = turns.getAsLong();
            sendClaim(progress, todo);
        }
    }

    /** The claim comes back only if a quorum is still in this epoch. Its holder may repeat it. */
    private static void sendClaim(VictimProgress progress, List<FenceEffect> todo) {
        progress.stage = Stage.CLAIMED;
        todo.add(new FenceEffect.SayConfirmed(new Claim(progress.node(), progress.turn)));
    }

    private static void defer(DomainView view, VictimProgress progress, Optional<NodeId> to, List<FenceEffect> todo) {
        if (!progress.deferredTo.equals(to)) {
            progress.deferredTo = to;
            to.ifPresent(other -> todo.add(
                    new Deferred(progress.victim.name(), view.nameOf(other))));
        }
    }

    private static void sayHelpless(DomainView view, VictimProgress progress, List<FenceEffect> todo) {
        progress.tried = true;
        if (!progress.helplessSaid) {
            progress.helplessSaid = true;
            // cmand says whether it can wait for the victim's watchdog; it cannot in a takeover.
            if (view.policy().lastLevelOf(progress.victim.name()) > 0) {
                if (!view.policy().watchdog() || !progress.mayCutStorage(view)) {
                    todo.add(new FenceEffect.LeftRunning(progress.victim.name()));
                }
            } else if (!view.policy().watchdog() || view.epoch().takeover().underWay()) {
                todo.add(new Helpless(progress.victim.name()));
            }
        }
    }

    /** This node's claim came back; whether it was one of these. */
    boolean claimCame(DomainView view, NodeId node, long turn, boolean won, List<FenceEffect> todo) {
        var progress = progressByVictim.get(node);
        if (progress == null || progress.stage != Stage.CLAIMED || progress.turn != turn) {
            return false;
        }
        if (!won) {
            progress.stage = Stage.WAITING;
            return true;
        }
        progress.through = view.epoch().number();
        var next = progress.methodAfter(progress.level, view);
        if (progress.level > 0 && next.isPresent()) {
            boolean cut = progress.cutsStorage && progress.storageCutIn >= progress.victim.failedAt();
            run(view, progress, next.getAsInt(), cut ? Reason.LEFT_RUNNING : Reason.METHOD_FAILED, todo);
            return true;
        }
        var first = progress.methodAfter(0, view);
        if (first.isEmpty()) {
            // The configuration has changed since the claim. The caller gives it back.
            progress.rest();
            return false;
        }
        if (progress.stranger.filter(StrangerWait::isLimited).isPresent() && progress.round == 1
                && !progress.calledOff) {
            heardNodes.cutting(todo);
        }
        run(view, progress, first.getAsInt(), progress.round == 1 ? progress.why : Reason.AGAIN, todo);
        return true;
    }

    private void run(DomainView view, VictimProgress progress, int level, Reason why, List<FenceEffect> todo) {
        progress.cutsStorage = view.policy().leavesRunning(progress.victim.name(), level);
        progress.stage = Stage.RUNNING;
        progress.deferredTo = Optional.empty();
        progress.level = level;
        progress.attempt = attempts.getAsLong();
        todo.add(new RunMethod(progress.attempt, progress.node(), progress.victim.name(), level, progress.round, why,
                heldNodes.begin(progress.victim.name()), progress.isOutOfTurn()));
    }

    /** Agents have ended, well or not. */
    void methodEnded(DomainView view, long attempt, boolean success, String result, Moment now,
            List<FenceEffect> todo) {
        var running = progressByVictim.values().stream()
                .filter(c -> c.stage == Stage.RUNNING && c.attempt == attempt).findFirst();
        if (running.isEmpty()) {
            return;
        }
        var progress = running.get();
        assert view.epoch().mayFence() : "an agent runs without quorum";
        if (success && progress.cutsStorage) {
            storageCut(view, progress, now, todo);
        } else if (success) {
            todo.add(new ReportFenced(progress.node(), progress.victim.name(), progress.through, "agent",
                    Reason.BY_AGENT, Integer.toString(progress.level)));
            progress.cutOff(progress.through);
            todo.add(new Say(new Release(progress.node(), progress.turn, progress.through, true)));
        } else {
            todo.add(new MethodFailed(progress.victim.name(), progress.level, result, progress.round));
            // A method that fails after "off" may have the wrong plug, as when the victim's cmand still answers.
            coldStart.told(progress.victim.name(), Power.UNKNOWN);
            nextAfterFailure(view, progress, now, todo);
        }
    }

    /** The victim still runs, so the methods that switch its power follow as after a failure. */
    private void storageCut(DomainView view, VictimProgress progress, Moment now, List<FenceEffect> todo) {
        progress.storageCutIn = progress.through;
        todo.add(new FenceEffect.ReportCutOff(progress.node(), progress.victim.name(), progress.through,
                progress.level, view.policy().watchdog()));
        if (progress.methodAfter(0, view).isPresent()) {
            nextAfterFailure(view, progress, now, todo);
        } else {
            progress.rest();
            sayHelpless(view, progress, todo);
            todo.add(new Say(new Release(progress.node(), progress.turn, progress.through, false)));
        }
    }

    private void nextAfterFailure(DomainView view, VictimProgress progress, Moment now, List<FenceEffect> todo) {
        if (progress.resumesWait(view.policy(), now)) {
            waitAgain(view, progress, Reason.OFF_IN_DOUBT, now, todo);
        } else if (progress.methodAfter(progress.level, view).isEmpty()) {
            int round = progress.round;
            int level = progress.level;
            var next = progress.failed(view.policy(), now, true);
            todo.add(new AllFailed(progress.victim.name(), level, round, now.until(next)));
            todo.add(new Say(new Release(progress.node(), progress.turn, progress.through, false)));
            todo.add(new WakeAt(next));
        } else if (progress.waitsForSlot(view.policy(), now)) {
            waitAgain(view, progress, Reason.RACE_NEXT_TURN, now, todo);
        } else {
            // This node may have been paused while the agent ran, and the victim may be a member again elsewhere.
            progress.stage = Stage.BETWEEN_METHODS;
        }
    }

    private static void waitAgain(DomainView view, VictimProgress progress, Reason why, Moment now,
            List<FenceEffect> todo) {
        sayWaiting(view, progress, why, now, todo);
        todo.add(new Say(new Release(progress.node(), progress.turn, progress.through, false)));
        wakeFor(view, progress, now, todo);
    }

    /** Somebody's agents or hands are at work on a node now. */
    void workedOn(NodeId node, Moment now, List<FenceEffect> todo) {
        var progress = progressByVictim.get(node);
        if (progress != null && progress.workedOnSince.isEmpty()) {
            progress.workedOnSince = Optional.of(now);
            todo.add(new WakeAt(now.plus(Overrides.LONGEST_TRY)));
        }
    }

    /** The first fence method of a victim has answered a status query. */
    void powerTold(DomainView view, long attempt, Power power, Moment now, List<FenceEffect> todo) {
        for (var progress : progressByVictim.values()) {
            if (power == Power.OFF) {
                progress.sawOff(attempt);
            }
            progress.stranger.filter(wait -> wait.awaits(attempt))
                    .ifPresent(wait -> strangerTold(view, progress, wait, power, now, todo));
        }
    }

    private void strangerTold(DomainView view, VictimProgress progress, StrangerWait wait, Power said, Moment now,
            List<FenceEffect> todo) {
        // The status of a storage method says nothing about power.
        var power = wait.isOfMajority() && view.policy().leavesRunning(progress.victim.name(), 1) ? Power.UNKNOWN
                : said;
        // A majority starts also for the first time, when no device can have been confirmed.
        boolean off = power == Power.OFF
                && (wait.isOfMajority() || confirmed.has(view.policy(), progress.victim.name()));
        coldStart.told(progress.victim.name(), power);
        var endOfDelay = progress.endOfDelay(view.policy());
        // The peer may be switched on during post_join_delay, so only an answer after that ends the wait.
        todo.add(new WakeAt(wait.answered(off ? endOfDelay : Optional.empty(), now)));
        if (progress.stage != Stage.WAITING) {
            return;
        }
        progress.calledOff = off && endOfDelay.filter(end -> !now.isBefore(end)).isPresent();
        var why = wait.reason(power);
        if (!off && wait.isNews(why)) {
            sayWaiting(view, progress, why, now, todo);
        }
        wakeFor(view, progress, now, todo);
    }

    private static void sayWaiting(DomainView view, VictimProgress progress, Reason why, Moment now,
            List<FenceEffect> todo) {
        var left = progress.due(view.policy()).map(due -> now.isBefore(due) ? now.until(due) : Duration.ZERO);
        todo.add(new Waiting(progress.victim.name(), left.orElse(Duration.ofSeconds(-1)), why));
    }

    /** A person says that it is off: there is no use in waiting for it. */
    void hurry(NodeId node) {
        Optional.ofNullable(progressByVictim.get(node)).ifPresent(progress -> {
            progress.hurry();
            coldStart.vouched(progress.victim.name());
        });
    }

    /** Whether agents have failed to cut a victim off, or hang, or nobody has any: then a person's word counts. */
    boolean hasFailed(DomainView view, NodeId node, Moment now) {
        var progress = progressByVictim.get(node);
        if (progress == null) {
            return view.master().isEmpty();
        }
        return progress.tried || progress.workedOnSince
                .filter(since -> !now.isBefore(since.plus(Overrides.LONGEST_TRY))).isPresent();
    }

    /** fence_node cuts off storage without telling cmand, so this node must repeat that to end the wait of a start. */
    void cutTried(DomainView view, Release release) {
        var progress = progressByVictim.get(release.node());
        if (progress != null && release.through() > 0 && view.startsByCut() && progress.mayCutStorage(view)) {
            progress.hurry();
        }
    }

    /** A person at this node is done with one of them. */
    void releasedByHand(Release release) {
        var progress = progressByVictim.get(release.node());
        if (progress != null && progress.stage == Stage.WAITING) {
            progress.workedOnSince = Optional.empty();
            progress.tried |= !release.success() && release.through() > 0;
            if (release.success()) {
                // cmand lists the victim until its next epoch.
                progress.cutOff(release.through());
            }
        }
    }

    /** Another node is done with one of them. */
    void releasedElsewhere(DomainView view, NodeId by, Release release, Moment now, List<FenceEffect> todo) {
        var progress = progressByVictim.get(release.node());
        if (progress == null || progress.stage == Stage.RUNNING || progress.stage == Stage.CUT) {
            return;
        }
        if (release.success()) {
            // Also when our own claim is on its way: it will find nobody who wants the node.
            progress.cutOff(release.through());
        } else if (progress.stranger.filter(wait -> !wait.isOver(now)).isPresent()) {
            // Another's failure starts no rounds here: they would run all methods against a node that may be alive.
            progress.workedOnSince = Optional.empty();
            progress.tried |= release.through() > 0;
        } else if (progress.stage == Stage.WAITING) {
            progress.failed(view.policy(), now, release.through() > 0);
            if (release.through() > 0 && view.master().equals(Optional.of(by))) {
                progress.failedAtMaster(view);
            }
            wakeFor(view, progress, now, todo);
        }
    }

    /** The cluster was told that failures up to this epoch are settled. */
    void settled(DomainView view, NodeId node, long through, List<FenceEffect> todo) {
        var progress = progressByVictim.get(node);
        if (progress != null && progress.victim.failedAt() <= through) {
            drop(view, progress, Reason.SETTLED, todo);
        }
    }

    private void drop(DomainView view, VictimProgress progress, Reason why, List<FenceEffect> todo) {
        if (progress.stage == Stage.RUNNING && view.inDomain()) {
            todo.add(new Say(new Release(progress.node(), progress.turn, progress.through, false)));
        }
        stop(progress, why, todo);
        progressByVictim.remove(progress.node());
    }

    private static void stop(VictimProgress progress, Reason why, List<FenceEffect> todo) {
        if (progress.stage == Stage.RUNNING) {
            todo.add(new StopMethod(progress.attempt, progress.victim.name(), why));
        }
    }
}
