package org.quorate.dlm.core.state;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.dlm.core.message.BaseEpoch;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/**
 * The dlmds of an epoch.
 *
 * @param epoch   its number
 * @param members by node, which start of which dlmd it is
 * @param anew    those that have forgotten what they knew: it was of a course of events that the others do not share
 */
public record EpochMembers(long epoch, SortedMap<NodeId, Joining> members, SortedSet<NodeId> anew) {
    /** The group of cman that dlmds join. */
    public static final String GROUP = "dlm";

    /** No epoch yet. */
    public static final EpochMembers NONE = new EpochMembers(0, new TreeMap<>(), new TreeSet<>());

    /** Which start of a node's dlmd; a later one knows nothing of what an earlier one did. */
    public record Joining(long incarnation, long number) {}

    public EpochMembers {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        anew = Collections.unmodifiableSortedSet(new TreeSet<>(anew));
    }

    public static EpochMembers of(Epoch epoch) {
        var members = new TreeMap<NodeId, Joining>();
        for (var member : epoch.members()) {
            if (member.isIn(GROUP)) {
                members.put(member.id(), new Joining(member.incarnation(), member.groups().get(GROUP)));
            }
        }
        return new EpochMembers(epoch.number(), members, new TreeSet<>());
    }

    public BaseEpoch basis() {
        return members.isEmpty() ? BaseEpoch.NONE : new BaseEpoch(epoch, members.firstKey().number());
    }

    public boolean has(NodeId node) {
        return members.containsKey(node);
    }

    /** The same, where these have forgotten what they knew. */
    public EpochMembers anew(SortedSet<NodeId> nodes) {
        return new EpochMembers(epoch, members, nodes);
    }

    /** Whether a dlmd of the other roster is in this one, never having stopped or forgotten in between. */
    public boolean hasStill(NodeId node, EpochMembers other) {
        var here = members.get(node);
        return here != null && !anew.contains(node) && here.equals(other.members.get(node));
    }

    /** The nodes for which {@link #hasStill} holds. */
    public SortedSet<NodeId> stayedSince(EpochMembers other) {
        var stayed = other.nodes();
        stayed.removeAll(goneSince(other));
        return stayed;
    }

    /** Those of the other roster that are not in this one, or have started anew. */
    public SortedSet<NodeId> goneSince(EpochMembers other) {
        var gone = new TreeSet<NodeId>();
        for (var node : other.members.keySet()) {
            if (!hasStill(node, other)) {
                gone.add(node);
            }
        }
        return gone;
    }

    public SortedSet<NodeId> nodes() {
        return new TreeSet<>(members.keySet());
    }
}
