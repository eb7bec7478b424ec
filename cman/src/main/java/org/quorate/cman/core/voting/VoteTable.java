package org.quorate.cman.core.voting;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * The votes of a record.
 *
 * @param nodes      by name, without those that have none
 * @param disk       the votes of the quorum disk
 * @param spare      votes that are expected, and that nobody has. If it is negative, an administrator expects fewer
 *                   than are present, which is only shown
 * @param tieBreaker the node that has one vote more than {@code nodes} says; empty for none
 * @param source     the fingerprint of the cluster.conf that these votes started from
 */
public record VoteTable(SortedMap<String, Integer> nodes, int disk, int spare, String tieBreaker, int source)
        implements Positional {

    public VoteTable {
        var voting = new TreeMap<>(nodes);
        voting.values().removeIf(votes -> votes == 0);
        nodes = Collections.unmodifiableSortedMap(voting);
    }

    /** The votes of a node. */
    public int of(NodeName node) {
        return nodes.getOrDefault(node.name(), 0) + (tieBreaker.equals(node.name()) ? 1 : 0);
    }

    /** The votes of these nodes, and of the disk if it is with them. */
    public int of(Collection<NodeName> present, boolean withDisk) {
        return present.stream().mapToInt(this::of).sum() + (withDisk ? disk : 0);
    }

    /** The sum of all votes. */
    public int total() {
        return nodes.values().stream().mapToInt(votes -> votes).sum() + disk + Math.max(spare, 0)
                + (tieBreaker.isEmpty() ? 0 : 1);
    }

    /** The expected votes as the commands show them. */
    public int expected() {
        return Math.max(1, total() + Math.min(spare, 0));
    }

    /** The least that is more than half. */
    public int quorum() {
        return total() / 2 + 1;
    }

    public boolean isMajority(Collection<NodeName> present, boolean withDisk) {
        return of(present, withDisk) >= quorum();
    }

    /** Whether the last of two nodes holds its peer's vote. No other table has a tie-breaker beside a disk. */
    public boolean isLent() {
        return !tieBreaker.isEmpty() && disk > 0 && nodes.size() == 1;
    }

    /** Whether all votes are with two nodes, or one. */
    public boolean hasTwoVotersAtMost() {
        return nodes.size() <= 2 && disk == 0;
    }
}
