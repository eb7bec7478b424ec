package org.quorate.tools.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.tools.core.ResetEffect.Request;
import org.quorate.tools.core.ResetEffect.Subject;
import org.quorate.tools.core.ResetEvent.NodesSeen;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;

/**
 * One step that fences or reboots a node. Only a new boot of that very node, and of no other, lets it pass.
 *
 * <p>fenced is never told of a success before the node has fallen silent: after a wrong plug, it would give away the
 * services of a node that still runs them. After a crash it is told of none, so that it acts as in earnest.
 */
public final class ResetStep {
    /** A node that is still a member this long after two token timeouts was not hit. */
    private static final Duration SILENCING = Duration.ofSeconds(20);

    /** The purposes of a request. */
    private enum Phase {
        /** Finds out what the reset of an earlier driver has done. */
        TAKING_OVER,
        /** That reset may be on its way, and a wrong plug must not be pulled twice. */
        AWAITING_EARLIER_RESET,
        /** It has had its time. */
        JUDGING_EARLIER_RESET,
        /** Makes sure that the cluster can spare the node, and resets it. */
        PREPARING,
        AWAITING_SILENCE,
        /**
         * A node that another's plug has hit has a wrong plug itself. With swapped plugs, fenced would reset the two in
         * turn for ever, so the claims hold it back until the node has rejoined and needs no fencing.
         */
        AWAITING_WRONG_NODES,
        AWAITING_RETURN
    }

    private final WalkStep step;
    private final String node;
    private final String self;
    private final Duration limit;
    private final Duration silence;
    private final ResetRules rules;
    /** The actions that precede the next request; empty between two events. */
    private final List<ResetEffect> actions = new ArrayList<>();
    /** The purpose of the last request. */
    private Phase phase = Phase.PREPARING;
    /** The boots before the last reset; present once any driver has begun the step. */
    private Optional<String> mark = Optional.empty();
    /** The members before the reset that is watched. */
    private Members before = new Members(new TreeMap<>());
    /** The first of those to have left since; empty while all stay. */
    private List<String> gone = List.of();

    /**
     * A step that no event has reached yet.
     *
     * @param self  the node that drives it
     * @param limit of each wait
     * @param token the token timeout
     */
    public ResetStep(WalkStep step, String self, Duration limit, Duration token) {
        this.step = step;
        this.self = self;
        this.limit = limit;
        node = step.node();
        silence = token.multipliedBy(2).plus(SILENCING);
        rules = new ResetRules(step);
    }

    /** Returns the effects of an event, in their order. */
    public List<ResetEffect> on(ResetEvent event) {
        Request request = switch (event) {
            case ResetEvent.Started(var earlier) -> start(earlier);
            case ResetEvent.HealthSeen(var obstacle) ->
                    obstacle.<Request>map(ResetEffect.KeepWaiting::new).orElseGet(ResetEffect.Predict::new);
            case ResetEvent.Predicted predicted -> rules.objection(predicted).<Request>map(ResetEffect.Fail::new)
                    .orElseGet(() -> new ResetEffect.Read(Subject.NODES));
            case NodesSeen seen -> nodesSeen(seen);
            case ResetEvent.MembersSeen(var members) -> membersSeen(members);
            case ResetEvent.TimedOut(var missing) -> timedOut(missing);
            case ResetEvent.Claimed(var fencedMeanwhile) -> fencedMeanwhile
                    ? new ResetEffect.Fail("somebody else has just fenced " + node) : new ResetEffect.RunMethod();
            case ResetEvent.MethodEnded(var failure) ->
                    failure.<Request>map(ResetEffect.Fail::new).orElseGet(this::methodSucceeded);
            case ResetEvent.Starved() -> awaitDepartures(Phase.AWAITING_SILENCE);
            case ResetEvent.WatchdogAsked(var fired) -> fired ? proven()
                    : new ResetEffect.Fail(node + ": its watchdog device has not fired in time");
        };
        actions.add(request);
        var effects = List.copyOf(actions);
        actions.clear();
        return effects;
    }

    private Request start(Optional<String> earlier) {
        mark = earlier;
        return mark.isEmpty() ? prepare() : read(Phase.TAKING_OVER);
    }

    private Request nodesSeen(NodesSeen seen) {
        var rebooted = mark.map(seen.boots()::rebootedSince).orElse(List.of());
        return switch (phase) {
            case TAKING_OVER -> {
                before = seen.members();
                yield before.has(node) && rebooted.isEmpty() ? awaitDepartures(Phase.AWAITING_EARLIER_RESET)
                        : judgeEarlierReset(seen, rebooted);
            }
            case JUDGING_EARLIER_RESET -> judgeEarlierReset(seen, rebooted);
            // The reset of an earlier driver may have been slow, and have ended while this one waited for the node.
            case PREPARING -> rebooted.contains(node) ? awaitReturn() : reset(seen);
            case AWAITING_WRONG_NODES -> rebooted.containsAll(gone) || !seen.members().has(node) ? hitInstead(gone)
                    : new ResetEffect.KeepWaiting(String.join(", ", gone) + " was hit instead of " + node
                            + ", and is not fenced while it may come back");
            case AWAITING_RETURN -> rules.whyNotBack(seen, mark.orElseThrow())
                    .<Request>map(ResetEffect.KeepWaiting::new).orElseGet(() -> returned(rebooted));
            case AWAITING_EARLIER_RESET, AWAITING_SILENCE -> throw new AssertionError(phase);
        };
    }

    private Request membersSeen(Members members) {
        gone = before.goneBy(members);
        if (gone.isEmpty()) {
            return new ResetEffect.KeepWaiting(node + " is still a member");
        }
        gone.forEach(one -> actions.add(new ResetEffect.Note(one + " has left the cluster")));
        if (phase == Phase.AWAITING_EARLIER_RESET) {
            return hitsOthers(gone) ? hitInstead(gone) : read(Phase.JUDGING_EARLIER_RESET);
        } else if (byMethod() && !gone.contains(node)) {
            return await(Phase.AWAITING_WRONG_NODES, Subject.NODES);
        } else if (hitsOthers(gone)) {
            return hitInstead(gone);
        }
        if (byMethod()) {
            if (step.kind() == Kind.FENCE) {
                // A node that has joined anew is not off.
                actions.add(new ResetEffect.TellFenced(!members.has(node)));
            }
            actions.add(new ResetEffect.ReportTime());
        }
        actions.add(new ResetEffect.Release());
        return awaitReturn();
    }

    private Request timedOut(String missing) {
        return switch (phase) {
            case AWAITING_EARLIER_RESET -> read(Phase.JUDGING_EARLIER_RESET);
            case AWAITING_SILENCE -> new ResetEffect.Fail(node + " is still running, so " + (byMethod()
                    ? "the method has hit another machine, or none; correct its plug"
                    : "its watchdog has not reset it"));
            case AWAITING_WRONG_NODES -> hitInstead(gone);
            case PREPARING, AWAITING_RETURN -> new ResetEffect.Fail("after " + limit.toSeconds() + " s, " + missing);
            case TAKING_OVER, JUDGING_EARLIER_RESET -> throw new AssertionError(phase);
        };
    }

    private Request judgeEarlierReset(NodesSeen seen, List<String> rebooted) {
        if (hitsOthers(rebooted)) {
            return hitInstead(rebooted);
        }
        return !seen.members().has(node) || rebooted.contains(node) ? awaitReturn() : prepare();
    }

    private Request prepare() {
        return node.equals(self) && step.fences() ? new ResetEffect.HandOver(node + " cannot watch its own fencing")
                : await(Phase.PREPARING, Subject.HEALTH);
    }

    private Request reset(NodesSeen seen) {
        var unknown = rules.unknownBoot(seen.boots());
        if (unknown.isPresent()) {
            return new ResetEffect.Fail(unknown.get());
        }
        before = seen.members();
        mark = Optional.of(seen.boots().mark());
        actions.add(new ResetEffect.Begin(seen.boots().mark()));
        if (!step.fences()) {
            actions.add(new ResetEffect.OrderReboot());
            return awaitReturn();
        } else if (!byMethod()) {
            actions.add(new ResetEffect.DeferAborts());
            return new ResetEffect.Starve();
        }
        // Nobody could store this afterwards.
        actions.add(new ResetEffect.StoreRemark("run from " + self + "; if " + self
                + " went off instead, correct the plug or address of " + node + " first"));
        actions.add(new ResetEffect.DeferAborts());
        return new ResetEffect.Claim(before.joinedAtMs().keySet().stream()
                .filter(one -> !one.equals(node) && !one.equals(self)).toList());
    }

    private Request methodSucceeded() {
        actions.add(new ResetEffect.Note("the method reports success"));
        if (step.kind() == Kind.CRASH) {
            actions.add(new ResetEffect.TellFenced(false));
        }
        return awaitDepartures(Phase.AWAITING_SILENCE);
    }

    private Request returned(List<String> rebooted) {
        actions.add(new ResetEffect.Note(node + " has rejoined"));
        if (hitsOthers(rebooted)) {
            return hitInstead(rebooted);
        } else if (!step.fences()) {
            actions.add(new ResetEffect.RequireNoCopy());
            return new ResetEffect.Pass();
        }
        return byMethod() ? proven() : new ResetEffect.AskWatchdog();
    }

    private Request proven() {
        // In a crash, the timer may have stood in for the watchdog.
        if (byMethod() || step.kind() == Kind.FENCE) {
            actions.add(new ResetEffect.RecordProof());
        }
        return new ResetEffect.Pass();
    }

    private boolean byMethod() {
        return !step.subject().isEmpty();
    }

    private boolean hitsOthers(List<String> hit) {
        return step.fences() && hit.stream().anyMatch(one -> !one.equals(node));
    }

    private Request hitInstead(List<String> hit) {
        return new ResetEffect.Fail(String.join(", ", hit.stream().filter(one -> !one.equals(node)).toList())
                + " went down during the fencing of " + node + "; check the plugs of both");
    }

    private Request read(Phase purpose) {
        phase = purpose;
        return new ResetEffect.Read(Subject.NODES);
    }

    private Request await(Phase purpose, Subject subject) {
        phase = purpose;
        return new ResetEffect.Await(subject, limit);
    }

    private Request awaitDepartures(Phase purpose) {
        phase = purpose;
        return new ResetEffect.Await(Subject.MEMBERS, silence);
    }

    private Request awaitReturn() {
        return await(Phase.AWAITING_RETURN, Subject.NODES);
    }
}
