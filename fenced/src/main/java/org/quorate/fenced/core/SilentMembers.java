package org.quorate.fenced.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.ReportOff;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.time.Moment;

/**
 * Members that have fallen silent, but do not count as failed yet. The node that would fence them queries their first
 * fence method meanwhile. The answer "off" ends the wait for the token, and nothing else: fencing follows as usual.
 */
final class SilentMembers {
    /** A node that is merely slow falls silent again and again, and its device has other things to do. */
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(10);
    /** A member that is removed so soon after "off" was removed because of it. */
    private static final Duration FRESH = Duration.ofSeconds(3);

    private final LongSupplier attempts;
    private final ConfirmedDevices confirmed;
    /** Since when each has been silent, as last told; a member that speaks again stays here until the next epoch. */
    private final SortedMap<NodeId, Moment> since = new TreeMap<>();
    /** The last question to each one's device. */
    private final SortedMap<NodeId, Question> asked = new TreeMap<>();
    /** Questions without an answer, by their attempts. */
    private final SortedMap<Long, NodeId> open = new TreeMap<>();
    /** When each was found off; only members, and those that the current epoch has removed. */
    private final SortedMap<NodeId, Moment> off = new TreeMap<>();

    /** A question, and whether it was the second one about the same silence. */
    private record Question(Moment at, boolean repeated) {}

    SilentMembers(LongSupplier attempts, ConfirmedDevices confirmed) {
        this.confirmed = confirmed;
        this.attempts = attempts;
    }

    /** An answer holds for the start of a node that was asked about, and for no later one. */
    void install(Epoch epoch) {
        since.clear();
        open.clear();
        off.keySet().removeIf(node -> epoch.joined().contains(node)
                || !epoch.has(node) && epoch.left().stream().noneMatch(gone -> gone.id().equals(node)));
    }

    /** One fell silent; all are asked about whose turn it is with that. */
    void fell(DomainView view, NodeId node, Moment now, List<FenceEffect> todo) {
        since.put(node, now);
        if (!view.inDomain() || !view.epoch().mayFence() || !isNext(view, now)) {
            return;
        }
        for (var silent : since.keySet()) {
            var member = view.epoch().member(silent);
            var lately = Optional.ofNullable(asked.get(silent))
                    .filter(before -> now.isBefore(before.at().plus(BETWEEN_QUESTIONS)));
            boolean due = lately.map(before -> silent.equals(node) && !open.containsValue(node)
                    && wasEarly(before, view.policy(), now)).orElse(true);
            if (member.isPresent() && due && isWorthAsking(view.policy(), member.get().name())) {
                long attempt = attempts.getAsLong();
                asked.put(silent, new Question(now, lately.isPresent()));
                open.put(attempt, silent);
                todo.add(new AskPower(attempt, silent, member.get().name()));
            }
        }
    }

    /**
     * cmand reports a member early if its kernel does not answer, and again after a third of the token timeout. A
     * device that needs a moment to notice the loss of power has said "on" the first time.
     */
    private static boolean wasEarly(Question question, FencePolicy policy, Moment now) {
        return !question.repeated() && now.isBefore(question.at().plus(policy.token().multipliedBy(3).dividedBy(10)));
    }

    /** A machine that may only be suspended gets the whole token timeout: fencing would not keep it from resuming. */
    private boolean isWorthAsking(FencePolicy policy, NodeName node) {
        return confirmed.has(policy, node) && policy.node(node).filter(FencePolicy.Node::offWhenSuspended).isEmpty();
    }

    /** Whether this node works the victims off if all that are silent have failed. */
    private boolean isNext(DomainView view, Moment now) {
        return view.epoch().groupMembers(DomainView.GROUP).stream()
                .filter(id -> !view.silent().contains(id))
                .filter(id -> !isSilent(id, now))
                .min(NodeId::compareTo).filter(view.self()::equals).isPresent();
    }

    private boolean isSilent(NodeId node, Moment now) {
        return Optional.ofNullable(since.get(node))
                .filter(begin -> now.isBefore(begin.plus(BETWEEN_QUESTIONS))).isPresent();
    }

    /** A fence device has answered; false when that was no question of ours. */
    boolean told(DomainView view, long attempt, Power power, Moment now, List<FenceEffect> todo) {
        var node = open.remove(attempt);
        if (node == null) {
            return false;
        }
        if (power == Power.OFF) {
            off.put(node, now);
            view.epoch().member(node).ifPresent(member -> todo.add(new ReportOff(member.name())));
        }
        return true;
    }

    /** Whether a victim was found off before it counted as failed; said once. */
    boolean wasOff(NodeId victim, Moment now) {
        return Optional.ofNullable(off.remove(victim)).filter(found -> now.isBefore(found.plus(FRESH))).isPresent();
    }
}
