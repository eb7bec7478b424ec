package org.quorate.dlm.core.message;

import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.protocol.cman.NodeId;

/**
 * A granted or queued lock as deadlock detection sees it.
 *
 * @param node      the holder's node
 * @param number    the lock's number on that node
 * @param turn      the number of its latest operation
 * @param requested the mode that it is queued for; IV for none
 * @param ticket    its place in the queue
 */
public record TransactionLock(NodeId node, long number, int turn, long transaction, LockResource resource,
        LockMode granted, LockMode requested, LockFlags flags, long ticket) {
    /** Whether it is in the convert or wait queue. */
    public boolean waits() {
        return requested != LockMode.IV;
    }
}
