package org.quorate.simulation.invariant;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.Victim;
import org.quorate.simulation.world.WorldEvent;

/** Where nodes fail, quorum sinks only if those that are left would have had it before. */
public final class QuorumKept implements Invariant {
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The epoch that each node had before its present one. */
    private final SortedMap<NodeId, Epoch> previous = new TreeMap<>();
    private final OrderedFencing ordered = new OrderedFencing();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        ordered.on(happening);
        if (happening instanceof WorldEvent.CmandEnded(var node)) {
            present.remove(node);
        }
        if (!(happening instanceof WorldEvent.EpochInstalled(var node, var epoch))) {
            return Optional.empty();
        }
        var before = Optional.ofNullable(present.put(node, epoch)).orElse(Epoch.NONE);
        previous.put(node, before);
        boolean failed = epoch.victims().stream().anyMatch(victim -> before.has(victim.id())
                && !wasKnownToAdministrator(victim, epoch));
        // The same epoch may give the survivors fewer votes. If their old ones reach the old quorum, the lost nodes
        // cannot reach it too.
        int had = before.members().stream().filter(one -> epoch.has(one.id()))
                .mapToInt(one -> Math.max(one.votes(), ownVotesBefore(one.id(), epoch))).sum();
        // An inquorate node that joins a quorate partition adopts its quorum. That makes no second quorum.
        boolean joins = !before.quorate() && epoch.members().stream().filter(one -> !before.has(one.id()))
                .anyMatch(one -> present.getOrDefault(one.id(), Epoch.NONE).quorate());
        // This node may have skipped the epoch in which all, itself included, lowered quorum. The lost nodes were
        // part of that decision, so it is the quorum that they count by.
        int needed = epoch.members().stream().map(one -> lastBefore(one.id(), epoch))
                .filter(last -> last.number() > before.number() && last.has(node))
                .mapToInt(Epoch::quorum).reduce(before.quorum(), Math::min);
        return failed && !joins && epoch.quorate() && Math.max(had, epoch.votes()) < needed
                ? Optional.of("quorum sinks from " + before.quorum() + " to " + epoch.quorum() + " as " + epoch.names()
                        + " with " + epoch.votes() + " votes lose " + epoch.victims())
                : Optional.empty();
    }

    /**
     * Another member may have seen the loss first, and an administrator there have lowered quorum since. That is the
     * command's purpose: it was given for exactly these members, in the knowledge of this loss.
     */
    private boolean wasKnownToAdministrator(Victim victim, Epoch epoch) {
        return ordered.includes(epoch, List.of(victim.name()))
                && epoch.members().stream().map(one -> lastBefore(one.id(), epoch))
                        .anyMatch(last -> last.isVictim(victim.id()) && last.names().containsAll(epoch.names()));
    }

    /** A survivor that skipped the epoch that lowered its votes still had them when the others were lost. */
    private int ownVotesBefore(NodeId node, Epoch epoch) {
        return lastBefore(node, epoch).member(node).map(Member::votes).orElse(0);
    }

    private Epoch lastBefore(NodeId node, Epoch epoch) {
        var own = present.getOrDefault(node, Epoch.NONE);
        return own.number() < epoch.number() ? own : previous.getOrDefault(node, Epoch.NONE);
    }
}
