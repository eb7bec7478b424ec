package org.quorate.cman.core.voting;

import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * One start of a node that may hold locks. A fencing names the holders that it ends, so it never covers a later return.
 *
 * @param id          the node id under which its locks are known
 * @param name        its name
 * @param incarnation of that start; 0 if it is unknown
 * @param since       the number of the last record that had it as a member, or of the decision that listed it anew
 */
public record Holder(NodeId id, NodeName name, long incarnation, long since) implements Positional {

    /** Whether this is that start of that node. */
    public boolean is(NodeName node, long start) {
        return incarnation == start && name.equals(node);
    }

    /** Whether both are the same entry, whatever id each was given. */
    public boolean isSame(Holder other) {
        return since == other.since && is(other.name, other.incarnation);
    }

    public Holder withId(NodeId other) {
        return new Holder(other, name, incarnation, since);
    }

    /** The same node as an entry that no earlier fencing covers. */
    public Holder renewed(long number) {
        return new Holder(id, name, incarnation, number);
    }
}
