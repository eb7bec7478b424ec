package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/**
 * A node reported as fenced has lost power since it failed, and was fenced by a node that was quorate without it,
 * or was taking over. A takeover replaces quorum by fencing all others; {@link CutOffByMore} checks that it is not the
 * smaller side that does so.
 *
 * <p>An administrator's {@code fence_node} needs no quorum: cutting power is always safe, and only the automatic
 * choice of a victim needs a majority.
 */
public final class FencedByRight implements Invariant {
    /** The start of each cmand that its machine's power has ended last. */
    private final SortedMap<NodeId, Long> ended = new TreeMap<>();
    /** The last start of each cmand, whether it has been in an epoch or not. */
    private final SortedMap<NodeId, Long> started = new TreeMap<>();
    /** Which start of each other node a node was in an epoch with last. */
    private final SortedMap<NodeId, SortedMap<NodeId, Long>> known = new TreeMap<>();
    /** The same of those that it has lost. */
    private final SortedMap<NodeId, SortedMap<NodeId, Long>> lost = new TreeMap<>();
    /** Whom each node has been quorate without: all starts of it before that number, which the next one had. */
    private final SortedMap<NodeId, SortedMap<NodeId, Long>> mayFence = new TreeMap<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        return switch (happening) {
            case WorldEvent.EpochInstalled(var node, var epoch) -> {
                install(node, epoch);
                yield Optional.empty();
            }
            case WorldEvent.CmandStarted(var node, var start) -> {
                started.put(node, start);
                known.remove(node);
                lost.remove(node);
                yield Optional.empty();
            }
            case WorldEvent.PoweredOff(var node) -> {
                ended.put(node, started.getOrDefault(node, 0L));
                yield Optional.empty();
            }
            case WorldEvent.ReportedFenced(var at, var node, _, var how, var by) ->
                    how.equals("member") ? Optional.empty() : fenced(at, node, by, how.equals("external"));
            case WorldEvent.PoweredOn _, WorldEvent.ResourceStarted _, WorldEvent.ResourceStopped _,
                    WorldEvent.LockHeld _, WorldEvent.LockReleased _, WorldEvent.ProcessEnded _,
                    WorldEvent.CmandEnded _, WorldEvent.ServiceMoved _, WorldEvent.Explaining _ -> Optional.empty();
        };
    }

    private void install(NodeId node, Epoch epoch) {
        var others = known.computeIfAbsent(node, _ -> new TreeMap<>());
        var without = mayFence.computeIfAbsent(node, _ -> new TreeMap<>());
        var gone = new TreeMap<>(others);
        epoch.members().forEach(member -> {
            gone.remove(member.id(), member.incarnation());
            others.put(member.id(), member.incarnation());
            // A delayed report can bring a start back into an epoch after it was fenced. That start is off and stays
            // off, so the report of its fencing is still true.
            long firstSpared = Math.max(member.incarnation(), ended.getOrDefault(member.id(), 0L) + 1);
            without.computeIfPresent(member.id(), (_, before) -> Math.min(before, firstSpared));
        });
        lost.computeIfAbsent(node, _ -> new TreeMap<>()).putAll(gone);
        if (epoch.mayFence()) {
            epoch.victims().forEach(victim -> without.put(victim.id(), Long.MAX_VALUE));
        }
    }

    private Optional<String> fenced(NodeId at, NodeId node, NodeId by, boolean manually) {
        long start = lost.getOrDefault(at, new TreeMap<>()).getOrDefault(node, 0L);
        if (start > ended.getOrDefault(node, 0L)) {
            return Optional.of("node " + at + " is told that node " + node + " is fenced, which has had power ever "
                    + "since it was lost");
        }
        return manually || start < mayFence.getOrDefault(by, new TreeMap<>()).getOrDefault(node, 0L)
                ? Optional.empty()
                : Optional.of("node " + by + " has fenced node " + node + " without having been quorate without it");
    }
}
