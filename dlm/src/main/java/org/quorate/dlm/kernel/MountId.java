package org.quorate.dlm.kernel;

import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/**
 * One node's use of a lockspace, from a mount to the unmount. A later mount knows nothing of an earlier one's locks.
 *
 * @param incarnation of the node's cmand
 * @param number      differs between all mounts of that incarnation
 */
public record MountId(NodeId node, long incarnation, long number) {
    /** Whether the node is a member of the epoch, and has not restarted since the mount. */
    boolean isIn(Epoch epoch) {
        return epoch.member(node).filter(member -> member.incarnation() == incarnation).isPresent();
    }
}
