package org.quorate.dlm.core.queue;

import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.protocol.cman.NodeId;

/** A lock as the resource's master knows it. Belongs to its {@link LockQueues}. */
public final class MasterCopy {
    // The id and the flags are stored unboxed, which saves 32 bytes a lock.
    private final NodeId node;
    private final long number;
    /** The mode held; IV for none. */
    public LockMode granted = LockMode.IV;
    /** The mode waited for; IV for none. */
    public LockMode requested = LockMode.IV;
    /** The flags of operation {@link #turn}. */
    private int flags;
    /** The value block that operation {@link #turn} may write when it is granted. */
    ValueBlock offered = ValueBlock.ZERO;
    /** The holder's number of the last operation seen here; recovery tells by it whether one was lost. */
    int turn;
    /** The last answer to operation {@link #turn}; repeated in recovery if the holder still waits. */
    LockStatus lastStatus = LockStatus.EINPROG;
    /** The result flags that go with {@link #lastStatus}; reset by each operation. */
    int statusFlags;
    /** Its place in a queue, lower first; reset to 0 by each operation. */
    long ticket;
    /** The strongest mode that the holder was told of as blocked since it was granted. */
    LockMode told = LockMode.IV;

    /** The queue that it is linked into; null if none. Its modes, but for a request not yet queued, are then fixed. */
    GrantRule.Queue queue;
    /** Its successor in {@link #queue}, which is a ring. */
    MasterCopy next;
    /** Its predecessor in {@link #queue}. */
    MasterCopy previous;

    MasterCopy(LockId id) {
        node = id.node();
        number = id.number();
    }

    public LockId id() {
        return new LockId(node, number);
    }

    public LockFlags flags() {
        return new LockFlags(flags);
    }

    /** Whether its request or conversion has not been granted yet. */
    public boolean isQueued() {
        return requested != LockMode.IV;
    }

    boolean isOf(NodeId holder) {
        return node.number() == holder.number();
    }

    boolean has(LockFlag flag) {
        return (flags & flag.bit()) != 0;
    }

    /** A new operation begins. */
    MasterCopy asks(int newTurn, LockMode mode, LockFlags newFlags, ValueBlock value) {
        turn = newTurn;
        requested = mode;
        flags = newFlags.bits();
        offered = value;
        statusFlags = 0;
        ticket = 0;
        lastStatus = LockStatus.EINPROG;
        return this;
    }

    boolean isWriter() {
        return granted == LockMode.PW || granted == LockMode.EX;
    }

    /** Whether the holder is owed a blocking notification if somebody waits for this mode. */
    boolean needsNotice(LockMode wanted) {
        return told.number() < wanted.number() && !granted.isCompatibleWith(wanted);
    }

    /** Starts over with blocking notifications; a QUIET lock counts as told of everything. */
    void resetNotices() {
        told = has(LockFlag.QUIET) ? LockMode.EX : LockMode.IV;
    }

    boolean ignoresOrder() {
        return has(LockFlag.NOORDER) || has(LockFlag.EXPEDITE);
    }
}
