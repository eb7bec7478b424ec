package org.quorate.dlm.range;

import org.quorate.protocol.cman.NodeId;

/**
 * Bytes of a file that an owner holds or asks for.
 *
 * @param owner the kernel's number for a process or an open file description, which is unique only on its node
 * @param pid the process that F_GETLK names
 * @param end the last byte; {@link Long#MAX_VALUE} reaches to the end of the file, however it grows
 */
public record OwnedRange(NodeId node, long inode, long owner, int pid, long start, long end, boolean exclusive) {
    /** Refuses a range without bytes. */
    public OwnedRange {
        if (!isValid(start, end)) {
            throw new IllegalArgumentException("no range begins at " + start + " and ends at " + end);
        }
    }

    static boolean isValid(long start, long end) {
        return 0 <= start && start <= end;
    }

    /** Whether both ranges are in the same file and have the same owner. */
    boolean isSiblingOf(OwnedRange other) {
        return inode == other.inode && owner == other.owner && node.equals(other.node);
    }

    boolean overlaps(OwnedRange other) {
        return start <= other.end && other.start <= end;
    }

    OwnedRange between(long first, long last) {
        return new OwnedRange(node, inode, owner, pid, first, last, exclusive);
    }
}
