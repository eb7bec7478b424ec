package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage.Present;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Reason;
import org.quorate.fencing.StatusCheck;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.HeadStart;

/**
 * Which of two nodes that lost each other goes first: the one that runs more services, then the lower id.
 *
 * <p>The split may come between the telling of a number and its hearing, so the halves may know different numbers.
 * A node therefore remembers all its numbers that the other has not confirmed. Where they would lead to different
 * answers it goes neither first nor second but at a moment of its own, and the two nodes at different ones: whatever
 * the other heard, no two of the four moments that are possible then are the same. A node that has not heard the
 * other's number, as just after its start, is unsure too.
 */
final class Race {
    /** What may come between a decision and the agent's first word to the device. */
    private static final Duration MARGIN = Duration.ofSeconds(1);
    /** Lets a backup method follow in the same slot if the first one fails at once. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final NodeId self;
    private final FencingTimes times;
    /** How many services run on the other nodes, as last heard. */
    private final SortedMap<NodeId, Integer> others = new TreeMap<>();
    /** How long the others need to switch this node off, as last heard. */
    private final SortedMap<NodeId, Duration> cutUsWithin = new TreeMap<>();
    /** The other nodes that begin a race at once, as last heard. Both must count their slots from the same moment. */
    private final SortedSet<NodeId> prompt = new TreeSet<>();
    /** The other member of the last epoch that had others; empty if it had several. */
    private Optional<Member> rival = Optional.empty();
    /** Whether only this node was in the fence domain in that epoch, so that the other cannot have heard its number. */
    private boolean rivalKnowsNothing;
    /** The number of services running here, as rgmanager last reported it. */
    private int count;
    /** Grows by one with each change of {@link #count}. */
    private long revision;
    /** The lowest count that the other node may believe; at most {@link #count}. */
    private int lowestUnconfirmed;
    /** The highest count that the other node may believe; at least {@link #count}. */
    private int highestUnconfirmed;

    Race(NodeId self, FencingTimes times) {
        this.self = self;
        this.times = times;
    }

    void install(Epoch epoch) {
        var peers = epoch.members().stream().filter(member -> !member.id().equals(self)).toList();
        if (!peers.isEmpty()) {
            rival = peers.size() == 1 ? Optional.of(peers.getFirst()) : Optional.empty();
            rivalKnowsNothing = epoch.groupMembers(DomainView.GROUP).equals(List.of(self));
        }
    }

    /**
     * The node whose turn decides when a victim is fenced. Nodes that failed earlier wait for it too: the loser of the
     * race would switch them off and never on again.
     */
    NodeId rivalFor(NodeId victim, Epoch epoch) {
        return rival.map(Member::id).filter(epoch::isVictim).orElse(victim);
    }

    int count() {
        return count;
    }

    long revision() {
        return revision;
    }

    /** So many services run here now; false when that is no news. */
    boolean counted(int services) {
        if (services == count) {
            return false;
        }
        count = services;
        revision++;
        lowestUnconfirmed = Math.min(lowestUnconfirmed, services);
        highestUnconfirmed = Math.max(highestUnconfirmed, services);
        return true;
    }

    /** So many run there. */
    void heard(NodeId from, int services) {
        others.put(from, services);
    }

    /** Another node has told how long it needs to switch this one off. */
    void heardSpeed(NodeId from, Present present) {
        cutUsWithin.put(from, Duration.ofMillis(Math.max(0, present.cutsMillis())));
        prompt.remove(from);
        if (!present.defersRace()) {
            prompt.add(from);
        }
    }

    private static Duration guess() {
        return StatusCheck.UNTIMED_ORDER.plus(FencingTimes.GUESS);
    }

    /** How long this node needs to switch its rival off. Among more than two members, that is a guess. */
    Duration needed(FencePolicy policy) {
        return rivalIn(policy).map(times::untilOff).orElseGet(Race::guess);
    }

    private Optional<FencePolicy.Node> rivalIn(FencePolicy policy) {
        return rival.flatMap(member -> policy.node(member.name()));
    }

    /** The head start against the rival; empty if this node has no method that switches it. */
    Optional<HeadStart> headStart(FencePolicy policy) {
        return rivalIn(policy).filter(node -> !node.switching().isEmpty()).map(node -> new HeadStart(
                node.name().name(), against(node.id(), policy).slot().toMillis(),
                covering(needed(policy), policy).toMillis(), times.slowest(node).toMillis(),
                policy.raceDelay().isPresent(), times.untimed(node)));
    }

    /** Whatever ran there runs no more. */
    void forget(NodeId node) {
        others.remove(node);
        cutUsWithin.remove(node);
        prompt.remove(node);
    }

    /** The other has heard this revision; only the newest settles what it may believe. */
    void confirmed(long heardRevision) {
        if (heardRevision == revision) {
            lowestUnconfirmed = count;
            highestUnconfirmed = count;
        }
    }

    /** When this node may fence the other, by the configuration or, without a written delay, by the devices' speed. */
    Turn against(NodeId other, FencePolicy policy) {
        // The same two numbers as the other has, so that the slots are equally long on both nodes.
        var needed = Collections.max(List.of(needed(policy), cutUsWithin.getOrDefault(other, guess())));
        return policy.raceDelay().map(written -> against(other, written, isTested(other, policy)))
                .orElseGet(() -> byDevices(other, needed, policy)).after(lead(other, needed, policy));
    }

    /**
     * How much later the race begins where fencing resumes a suspended machine. That machine cannot know of its
     * suspension, and may miss its peer at once, as by a farewell. It must be off again before it gives an order.
     */
    private Duration lead(NodeId other, Duration needed, FencePolicy policy) {
        if (prompt.contains(other) || policy.nodes().stream().noneMatch(FencePolicy.Node::resumable)) {
            return Duration.ZERO;
        }
        var untilOff = needed.plus(MARGIN);
        return policy.raceDelay().filter(written -> written.compareTo(untilOff) < 0).orElse(untilOff);
    }

    private Turn byDevices(NodeId other, Duration needed, FencePolicy policy) {
        var grace = policy.nodes().stream().anyMatch(node -> node.switching().size() > 1) ? GRACE : Duration.ZERO;
        var slot = covering(needed, policy).plus(grace);
        // A node that is off gives no order.
        var ifOff = Optional.of(Duration.ZERO).filter(_ -> isTested(other, policy));
        return turn(other, slot, afterBoth(other, slot), ifOff, grace);
    }

    /** Whether "off" of the other counts. A wrong plug can say that too, and would then report a success. */
    private boolean isTested(NodeId other, FencePolicy policy) {
        return rivalIn(policy).or(() -> policy.nodes().stream().filter(one -> one.id().equals(other)).findAny())
                .filter(times::hasSwitchedOff).isPresent();
    }

    /** The same with a written delay, which holds even after "off", and never keeps one method from the next. */
    Turn against(NodeId other, Duration raceDelay, boolean tested) {
        return turn(other, raceDelay, isLower(other) ? raceDelay.dividedBy(2) : raceDelay.multipliedBy(3).dividedBy(4),
                Optional.of(raceDelay).filter(_ -> tested), raceDelay.multipliedBy(2));
    }

    /** Long enough for a node to notice the loss, and then to do something that takes this time. */
    private static Duration covering(Duration needed, FencePolicy policy) {
        return policy.noticing().plus(needed).plus(MARGIN);
    }

    private Turn turn(NodeId other, Duration slot, Duration unsure, Optional<Duration> ifOff, Duration grace) {
        assert lowestUnconfirmed <= count && count <= highestUnconfirmed : "service count outside its known range";
        boolean unheard = !others.containsKey(other);
        boolean first = unheard ? rivalKnowsNothing || lowestUnconfirmed > 0 : isFirst(lowestUnconfirmed, other);
        if (slot.isZero() || first) {
            return Turn.first(slot, grace);
        }
        if (unheard) {
            return new Turn(afterBoth(other, slot), ifOff, Optional.of(Reason.RACE_UNHEARD), slot, grace);
        }
        boolean firstAtMost = isFirst(highestUnconfirmed, other);
        var later = firstAtMost ? unsure : slot;
        return new Turn(later, ifOff.map(wait -> Collections.min(List.of(wait, later))),
                Optional.of(firstAtMost ? Reason.RACE_UNSURE : Reason.RACE_SECOND), slot, grace);
    }

    /** The start of a slot that follows those of the first and of the second, and that only this node can have. */
    private Duration afterBoth(NodeId other, Duration slot) {
        return slot.multipliedBy(isLower(other) ? 2 : 3);
    }

    private boolean isFirst(int own, NodeId other) {
        int theirs = others.get(other);
        return own > theirs || own == theirs && isLower(other);
    }

    private boolean isLower(NodeId other) {
        return self.compareTo(other) < 0;
    }
}
