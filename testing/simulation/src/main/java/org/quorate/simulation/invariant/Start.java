package org.quorate.simulation.invariant;

import java.util.List;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/** One start of a node's cmand. */
record Start(NodeId id, long incarnation) {
    /** The starts that are members of an epoch, in the order of their ids. */
    static List<Start> of(Epoch epoch) {
        return epoch.members().stream().map(member -> new Start(member.id(), member.incarnation())).toList();
    }

    /** Whether two epochs have the same number and the same starts. Partitions count for themselves. */
    static boolean sameEpoch(Epoch one, Epoch other) {
        return one.number() == other.number() && of(one).equals(of(other));
    }
}
