package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.ReportOff;
import org.quorate.fenced.core.state.Power;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * Members that have fallen silent, but do not count as failed yet. The node that would fence them queries their first
 * fence method meanwhile. The answer "off" ends the wait for the token, and nothing else: fencing follows as usual.
 */
final class SilentMembers {
    /** cmand does not tell when a silence ends, so a silence and a question are remembered for this long. */
    private static final Duration LATELY = Duration.ofSeconds(10);
    /**
     * The most questions to one device in that time, since a slow node falls silent again and again. One is too few:
     * it may have come before the device noticed the loss of power, or have been about a short fault of the network.
     */
    private static final int MOST_QUESTIONS = 2;
    /** A member that is removed so soon after "off" was removed because of it. */
    private static final Duration FRESH = Duration.ofSeconds(3);

    private final LongSupplier attempts;
    private final ConfirmedDevices confirmed;
    /** Since when each has been silent, as last told; a member that speaks again stays here for a while. */
    private final SortedMap<NodeId, Moment> since = new TreeMap<>();
    /** When each one's device was asked lately. */
    private final SortedMap<NodeId, List<Moment>> asked = new TreeMap<>();
    /** Questions without an answer, by their attempts. */
    private final SortedMap<Long, NodeId> open = new TreeMap<>();
    /** When each was found off; only members, and those that the current epoch has removed. */
    private final SortedMap<NodeId, Moment> off = new TreeMap<>();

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

    /** A member has fallen silent. If that makes this node the next to fence, it asks about the earlier ones too. */
    void fell(DomainView view, NodeId node, Moment now, List<FenceEffect> todo) {
        since.values().removeIf(begin -> !now.isBefore(begin.plus(LATELY)));
        asked.values().forEach(moments -> moments.removeIf(at -> !now.isBefore(at.plus(LATELY))));
        since.put(node, now);
        if (!view.inDomain() || !view.epoch().mayFence() || !isNext(view)) {
            return;
        }
        for (var silent : since.keySet()) {
            var member = view.epoch().member(silent);
            var earlier = asked.computeIfAbsent(silent, _ -> new ArrayList<>());
            boolean due = earlier.isEmpty()
                    || silent.equals(node) && !open.containsValue(node) && earlier.size() < MOST_QUESTIONS;
            if (member.isPresent() && due && confirmed.has(view.policy(), member.get().name())) {
                long attempt = attempts.getAsLong();
                earlier.add(now);
                open.put(attempt, silent);
                todo.add(new AskPower(attempt, silent, member.get().name()));
            }
        }
    }

    /** Whether this node works the victims off if all that are silent have failed. */
    private boolean isNext(DomainView view) {
        return view.epoch().groupMembers(DomainView.GROUP).stream()
                .filter(id -> !view.silent().contains(id))
                .filter(id -> !since.containsKey(id))
                .min(NodeId::compareTo).filter(view.self()::equals).isPresent();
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
