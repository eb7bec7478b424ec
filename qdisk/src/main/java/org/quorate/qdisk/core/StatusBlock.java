package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/**
 * The record that a node writes in every cycle. Nobody else writes it.
 *
 * @param node        its owner
 * @param incarnation random number of this start of qdiskd
 * @param counter     the heartbeat: grows with every write, also across restarts
 * @param timeout     the silence after which the owner's lease has ended
 * @param state       the owner's state
 * @param claims      whether the owner bids for master, is master, or may still have a master's lease
 * @param score       sum of the heuristics that are up
 * @param maxScore    sum of all heuristics
 * @param network     the owner's partition
 * @param granted     the partition to which the owner, as master, gives the votes
 * @param evictions   the incarnations of other nodes that the owner has evicted
 * @param precedence  empty in a block that a release up to 0.3.0 has written
 */
public record StatusBlock(NodeId node, long incarnation, long counter, Duration timeout, DiskState state,
        boolean claims, int score, int maxScore, NetworkView network, NodeSet granted,
        SortedMap<NodeId, Long> evictions, Optional<Precedence> precedence) {
    public StatusBlock {
        evictions = Collections.unmodifiableSortedMap(new TreeMap<>(evictions));
    }

    /** A block without precedence. */
    public StatusBlock(NodeId node, long incarnation, long counter, Duration timeout, DiskState state, boolean claims,
            int score, int maxScore, NetworkView network, NodeSet granted, SortedMap<NodeId, Long> evictions) {
        this(node, incarnation, counter, timeout, state, claims, score, maxScore, network, granted, evictions,
                Optional.empty());
    }

    /** The block of a node that has never used the disk. */
    public static StatusBlock unused(NodeId node) {
        return new StatusBlock(node, 0, 0, Duration.ZERO, DiskState.STOPPED, false, 0, 0, NetworkView.NONE,
                NodeSet.EMPTY, new TreeMap<>());
    }

    boolean isSameWrite(StatusBlock other) {
        return incarnation == other.incarnation && counter == other.counter;
    }

    /** Whether the owner has evicted this incarnation of that node. */
    public boolean evicts(NodeId victim, long victimIncarnation) {
        return evictions.containsKey(victim) && evictions.get(victim) == victimIncarnation;
    }
}
