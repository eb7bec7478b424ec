package org.quorate.dlm.core.state;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/** The current victims, as reported by cmand. */
public final class UnfencedNodes {
    /** Victims with the epoch of their failure; within an epoch it only shrinks. */
    private final SortedMap<NodeId, Long> failedAt = new TreeMap<>();

    public void install(Epoch epoch) {
        failedAt.clear();
        epoch.victims().forEach(victim -> failedAt.put(victim.id(), victim.failedAt()));
    }

    /** Whether the node was a victim and is none any more. */
    public boolean settle(NodeId node, long through) {
        var failed = failedAt.get(node);
        if (failed == null || failed > through) {
            return false;
        }
        failedAt.remove(node);
        return true;
    }

    public boolean has(NodeId node) {
        return failedAt.containsKey(node);
    }

    public boolean isEmpty() {
        return failedAt.isEmpty();
    }

    public SortedSet<NodeId> all() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(failedAt.keySet()));
    }

    /** Those of these nodes that are victims. */
    public SortedSet<NodeId> among(SortedSet<NodeId> nodes) {
        // Called for every resource, so the usual results share their sets.
        if (nodes.isEmpty() || failedAt.keySet().containsAll(nodes)) {
            return nodes;
        }
        var still = new TreeSet<>(nodes);
        still.retainAll(failedAt.keySet());
        return still.isEmpty() ? Collections.emptySortedSet() : still;
    }

    /**
     * Whom something that waits for these nodes has to wait for in a new epoch.
     *
     * @param more whether other partitions may have acted meanwhile, so that any victim may have got it from there;
     *             also from a node that is settled by now
     */
    public SortedSet<NodeId> carried(SortedSet<NodeId> until, boolean more) {
        return more ? all() : among(until);
    }

    /** A copy, to compare with later. */
    public SortedMap<NodeId, Long> failures() {
        return new TreeMap<>(failedAt);
    }
}
