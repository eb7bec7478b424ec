package org.quorate.qdisk.core;

import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;

/**
 * A node's place in the cluster according to its cmand, as published on the disk.
 *
 * @param incarnation which start of cmand this is
 * @param partition   the members of its epoch that it still reaches
 * @param quorate     all members of its epoch if that is quorate, otherwise empty
 * @param quorum      the votes that it needs
 */
public record NetworkView(long incarnation, NodeSet partition, NodeSet quorate, int quorum) {
    /** The view of a node that is no member. */
    public static final NetworkView NONE = new NetworkView(0, NodeSet.EMPTY, NodeSet.EMPTY, 0);

    static NetworkView of(NodeId self, CmanReply.Partition partition) {
        var epoch = partition.epoch();
        var members = NodeSet.of(epoch.members().stream().map(Member::id).toList());
        return new NetworkView(epoch.member(self).map(Member::incarnation).orElse(0L),
                NodeSet.of(partition.reachable()), epoch.quorate() ? members : NodeSet.EMPTY, epoch.quorum());
    }

    /** The view of the same cmand once it has stopped answering. */
    NetworkView silent() {
        return new NetworkView(incarnation, NodeSet.EMPTY, NodeSet.EMPTY, quorum);
    }
}
