package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;
import org.quorate.simulation.world.WorldEvent;

/**
 * The claim of the watchdog: a node that the others have waited out holds no lock, and gets none before it is in a
 * later quorate epoch. It may well have power, if it released its locks in time.
 */
public final class NothingHeldOnceSettled implements Invariant {
    private final LockLedger locks = new LockLedger();
    /** The last quorate epoch that each node has installed. */
    private final SortedMap<NodeId, Long> quorateIn = new TreeMap<>();
    /** The last epoch through which each node was waited out. */
    private final SortedMap<NodeId, Long> settledThrough = new TreeMap<>();
    /** The nodes whose present epoch is a takeover that waits until all others are off. */
    private final SortedSet<NodeId> waiting = new TreeSet<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        locks.on(happening);
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            followWait(node, epoch);
        }
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch) && epoch.quorate()) {
            quorateIn.put(node, epoch.number());
        } else if (happening instanceof WorldEvent.PoweredOff(var node)) {
            // With its files, a node may lose the count of epochs.
            settledThrough.remove(node);
        } else if (happening instanceof WorldEvent.WaitedOut(_, var node, var through)) {
            settledThrough.merge(node, through, Math::max);
            return check(node);
        } else if (happening instanceof WorldEvent.LockHeld(var node, _, _, _)) {
            return check(node);
        }
        return Optional.empty();
    }

    /** The end of such a wait is later than all epochs of the nodes that are off, whatever numbers they had reached. */
    private void followWait(NodeId node, Epoch epoch) {
        if (epoch.takeover().kind() == Takeover.Kind.WAITING) {
            waiting.add(node);
        } else if (waiting.remove(node) && epoch.quorate() && !epoch.takeover().underWay()) {
            settledThrough.remove(node);
        }
    }

    private Optional<String> check(NodeId node) {
        return Optional.ofNullable(settledThrough.get(node))
                .filter(through -> quorateIn.getOrDefault(node, 0L) <= through && locks.holdsAny(node))
                .map(through -> "node " + node + " holds a lock, although the wait for its watchdog has settled it in"
                        + " epoch " + through);
    }
}
