package org.quorate.dlm.core.message;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.api.dlm.LockResource;
import org.quorate.protocol.cman.NodeId;

/**
 * Names about which nobody left can say that no victim masters them: their directory node is gone.
 *
 * @param nodes the nodes that the directory was spread over; empty: this is about every name
 * @param gone  those of them that are gone
 * @param until victims that must be fenced before a name of this region can be given to a new master
 */
public record Region(SortedSet<NodeId> nodes, SortedSet<NodeId> gone, SortedSet<NodeId> until) {
    public Region {
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        gone = Collections.unmodifiableSortedSet(new TreeSet<>(gone));
        until = Collections.unmodifiableSortedSet(new TreeSet<>(until));
    }

    /** Every name, where nobody knows what the victims did. */
    public static Region everything(Collection<NodeId> victims) {
        return new Region(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(victims));
    }

    public boolean covers(LockResource resource) {
        return nodes.isEmpty() || gone.contains(Rendezvous.directoryOf(resource, nodes));
    }

    /** The same names, waiting for others. */
    public Region until(SortedSet<NodeId> victims) {
        return new Region(nodes, gone, victims);
    }
}
