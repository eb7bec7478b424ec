package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Reason;

/**
 * Which of two nodes that lost each other goes first: the one that runs more services, then the lower id.
 *
 * <p>The split may come between the telling of a number and its hearing, so the halves may know different numbers.
 * A node therefore remembers all its numbers that the other has not confirmed. Where they would lead to different
 * answers it goes neither first nor second but at a moment of its own, and the two nodes at different ones: whatever
 * the other heard, no two of the four moments that are possible then are the same.
 */
final class Race {
    /** How far apart the moments are where nobody knows how fast the fence devices are. */
    static final Duration USUAL = Duration.ofSeconds(5);
    /** What may come between a decision and the agent's first word to the device. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private final NodeId self;
    /** How many services run on the other nodes, as last heard. */
    private final SortedMap<NodeId, Integer> others = new TreeMap<>();
    /** How long others need to cut this node off, the longest that each has told since it joined. */
    private final SortedMap<NodeId, Duration> cutUsWithin = new TreeMap<>();
    /** How long this node needs to cut others off, as measured; none for those whose device cannot be asked. */
    private SortedMap<NodeId, Duration> weCutWithin = new TreeMap<>();
    /** The other member of the last epoch that had others; empty if it had several. */
    private Optional<NodeId> rival = Optional.empty();
    /** The number of services running here, as rgmanager last reported it. */
    private int count;
    /** Grows by one with each change of {@link #count}. */
    private long revision;
    /** The lowest count that the other node may believe; at most {@link #count}. */
    private int lowestUnconfirmed;
    /** The highest count that the other node may believe; at least {@link #count}. */
    private int highestUnconfirmed;

    /**
     * When to act.
     *
     * @param later  how long to wait for the other to act
     * @param why    the reason if that is more than nothing
     * @param slot   how long each of the two then has for itself, in turns; zero where nobody else acts
     */
    record Turn(Duration later, Optional<Reason> why, Duration slot) {
        static final Turn FIRST = new Turn(Duration.ZERO, Optional.empty(), Duration.ZERO);
    }

    Race(NodeId self) {
        this.self = self;
    }

    void install(Epoch epoch) {
        var peers = epoch.members().stream().map(Member::id).filter(id -> !id.equals(self)).toList();
        if (!peers.isEmpty()) {
            rival = peers.size() == 1 ? Optional.of(peers.getFirst()) : Optional.empty();
        }
    }

    /**
     * The node whose turn decides when a victim is fenced. Nodes that failed earlier wait for it too: the loser of the
     * race would switch them off and never on again.
     */
    NodeId rivalFor(NodeId victim, Epoch epoch) {
        return rival.filter(epoch::isVictim).orElse(victim);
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

    /** It would need so long to cut this node off; zero: it does not know. */
    void heardSpeed(NodeId from, Duration needed) {
        if (!needed.isZero()) {
            cutUsWithin.merge(from, needed, (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    /** This node's fence devices were asked; false when the others need not hear of it. */
    boolean measured(SortedMap<NodeId, Duration> needed) {
        var before = slowest();
        weCutWithin = new TreeMap<>(needed);
        return !slowest().equals(before);
    }

    /** What this node would need for the slowest. */
    Duration slowest() {
        return weCutWithin.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** Whatever ran there runs no more. */
    void forget(NodeId node) {
        others.remove(node);
        cutUsWithin.remove(node);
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
        if (policy.raceDelay().isPresent()) {
            return against(other, policy.raceDelay().get());
        }
        var apart = apart(other, policy.noticing());
        return turn(other, apart, apart, apart.multipliedBy(isLower(other) ? 2 : 3));
    }

    /** The same with a written delay. */
    Turn against(NodeId other, Duration raceDelay) {
        return turn(other, raceDelay, raceDelay,
                isLower(other) ? raceDelay.dividedBy(2) : raceDelay.multipliedBy(3).dividedBy(4));
    }

    /** Long enough for the other to notice the loss and to have cut this node off, if it is alive. */
    private Duration apart(NodeId other, Duration noticing) {
        var theirs = cutUsWithin.getOrDefault(other, Duration.ZERO);
        // The same two numbers as the other has, so that the turns are equally long on both nodes.
        var ours = slowest();
        var needed = theirs.compareTo(ours) > 0 ? theirs : ours;
        var apart = noticing.plus(needed).plus(MARGIN);
        return theirs.isZero() && apart.compareTo(USUAL) < 0 ? USUAL : apart;
    }

    private Turn turn(NodeId other, Duration slot, Duration second, Duration unsure) {
        assert lowestUnconfirmed <= count && count <= highestUnconfirmed : "service count outside its known range";
        boolean firstAtLeast = isFirst(lowestUnconfirmed, other);
        boolean firstAtMost = isFirst(highestUnconfirmed, other);
        if (slot.isZero() || firstAtLeast) {
            return new Turn(Duration.ZERO, Optional.empty(), slot);
        }
        return firstAtMost ? new Turn(unsure, Optional.of(Reason.RACE_UNSURE), slot)
                : new Turn(second, Optional.of(Reason.RACE_SECOND), slot);
    }

    private boolean isFirst(int own, NodeId other) {
        int theirs = others.getOrDefault(other, 0);
        return own > theirs || own == theirs && isLower(other);
    }

    private boolean isLower(NodeId other) {
        return self.compareTo(other) < 0;
    }
}
