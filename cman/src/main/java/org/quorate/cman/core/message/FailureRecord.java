package org.quorate.cman.core.message;

import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * The record of a node's failures and departures. Every number in it only grows; merging two is taking the greater
 * of each, so that a lost message delays knowledge and never loses it.
 *
 * @param id       its number when it failed last
 * @param name     its name
 * @param failedAt largest epoch at which it is known to have failed (left uncleanly); 0 if it never did
 * @param lost     the greatest incarnation of it that ended so
 * @param settled  largest epoch through which its failures are settled
 * @param how      {@code agent}, {@code override}, {@code external} or {@code member}
 * @param by       number of the node that saw to it; 0 if none did
 * @param atMillis wall-clock time of that, for display only
 * @param left     the greatest incarnation of it that left cleanly
 * @param removed  whether that one asked the others to lower their quorum
 */
public record FailureRecord(
        NodeId id,
        NodeName name,
        long failedAt,
        long lost,
        long settled,
        String how,
        int by,
        long atMillis,
        long left,
        boolean removed) implements Positional {
    public static FailureRecord unknown(NodeId id, NodeName name) {
        return new FailureRecord(id, name, 0, 0, 0, "", 0, 0, 0, false);
    }

    /** Whether it failed and is not known to be cut off since. */
    public boolean victim() {
        return failedAt > settled;
    }

    /** Whether its last settled failure ended in fencing, and not in its return. */
    public boolean fenced() {
        return settled > 0 && !how.equals("member");
    }

    public FailureRecord merge(FailureRecord other) {
        var settledLater = other.settled > settled ? other : this;
        var leftLater = other.left > left ? other : this;
        boolean failedLater = other.failedAt > failedAt
                || other.failedAt == failedAt && other.id.compareTo(id) > 0;
        return new FailureRecord(failedLater ? other.id : id, name, Math.max(failedAt, other.failedAt),
                Math.max(lost, other.lost),
                settledLater.settled, settledLater.how, settledLater.by, settledLater.atMillis,
                leftLater.left, leftLater.left > 0 && (leftLater.removed || left == other.left && other.removed));
    }

    public FailureRecord failed(NodeId as, long epoch, long incarnation) {
        return new FailureRecord(epoch > failedAt ? as : id, name, Math.max(failedAt, epoch),
                Math.max(lost, incarnation), settled, how, by, atMillis, left, removed);
    }

    public FailureRecord settle(long through, String newHow, int newBy, long newAtMillis) {
        return through <= settled ? this
                : new FailureRecord(id, name, failedAt, lost, through, newHow, newBy, newAtMillis, left, removed);
    }

    public FailureRecord leave(long incarnation, boolean toRemove) {
        return incarnation <= left ? this
                : new FailureRecord(id, name, failedAt, lost, settled, how, by, atMillis, incarnation, toRemove);
    }
}
