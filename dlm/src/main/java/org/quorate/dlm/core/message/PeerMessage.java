package org.quorate.dlm.core.message;

import java.util.List;
import java.util.SortedSet;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.range.RangeMessage;
import org.quorate.protocol.cman.NodeId;

/**
 * What dlmds say to each other. Each message belongs to one epoch; between two nodes the messages of an epoch come in
 * the order in which they were sent, each once.
 */
public sealed interface PeerMessage {
    /** Whether a client may be waiting for this message. Others can wait to share a packet with the next one. */
    default boolean isUrgent() {
        return !(this instanceof Answer answer
                && (answer.status() == LockStatus.EINPROG || (answer.flags() & Answer.UNAWAITED) != 0));
    }

    /**
     * First word in an epoch.
     *
     * @param opened   the last epoch in which the sender had heard that everybody was ready
     * @param prepared the epoch in which it last said that it was ready itself
     * @param holding  whether its clients have locks
     */
    record Here(BaseEpoch opened, BaseEpoch prepared, boolean holding) implements PeerMessage {}

    /**
     * A part of what the sender knows that concerns the receiver: as directory, as master, or as anybody.
     *
     * @param masters resources that the sender masters, for the directory
     * @param lost    resources whose master is lost, for the directory
     * @param locks   the sender's locks on what the receiver masters
     * @param regions names that nothing is known about; in the last part
     * @param spaces  lockspaces open at the sender; in the last part
     * @param last    whether nothing follows
     */
    record Report(List<LockResource> masters, List<Lost> lost, List<HeldLock> locks, List<Region> regions,
            List<String> spaces, boolean last) implements PeerMessage {
        public Report {
            masters = List.copyOf(masters);
            lost = List.copyOf(lost);
            locks = List.copyOf(locks);
            regions = List.copyOf(regions);
            spaces = List.copyOf(spaces);
        }
    }

    /** A resource that must not be granted until these nodes are fenced. Many share one set, which must not change. */
    record Lost(LockResource resource, SortedSet<NodeId> until) {}

    /** The sender has heard everybody's reports. */
    record Ready() implements PeerMessage {}

    /** Asks the directory who masters a resource; if nobody does, the sender shall. */
    record Lookup(LockResource resource) implements PeerMessage {}

    /** The directory's answer. */
    record Master(LockResource resource, NodeId master) implements PeerMessage {}

    /** The sender masters a resource no more; nobody used it. */
    record Remove(LockResource resource) implements PeerMessage {}

    /** What a holder can ask of a master. */
    enum Kind {
        /** A new lock. */
        REQUEST,
        /** Another mode. */
        CONVERT,
        /** The lock's end. */
        UNLOCK,
        /** The end of waiting. */
        CANCEL
    }

    /**
     * A holder asks a master.
     *
     * @param kind     what for
     * @param lock     the holder's number of its lock
     * @param turn     counts the operations on that lock
     * @param resource what the lock is on
     * @param mode     what is asked for
     * @param flags    how
     * @param value    what is offered as value block, with VALBLK
     */
    record Operate(Kind kind, long lock, int turn, LockResource resource, LockMode mode, LockFlags flags,
            ValueBlock value) implements PeerMessage {
        /** A flag: a master at its limit may refuse this request. */
        public static final LockFlags REFUSABLE = new LockFlags(0x20000000);
        /** A flag: the request was sent to the directory node, which is to master the resource if it can. */
        public static final LockFlags DIRECT = new LockFlags(0x10000000);

        public boolean isDirect() {
            return kind == Kind.REQUEST && (flags.bits() & DIRECT.bits()) != 0;
        }

        public boolean isRefusable() {
            return kind == Kind.REQUEST && (flags.bits() & REFUSABLE.bits()) != 0;
        }
    }

    /** A master answers; see {@code QueueOutcome.Answered}. */
    record Answer(long lock, int turn, LockStatus status, LockMode mode, int flags, StoredValue value, long ticket)
            implements PeerMessage {
        /** A flag: this answers an unlock that was sent as QUIET, because no client waits for it. */
        public static final int UNAWAITED = 0x40;
        /** A flag with EAGAIN: the master is at its limit of locks. */
        public static final int FULL = 0x20;
    }

    /** Somebody waits for what the receiver's lock excludes. */
    record Blocking(long lock, LockMode mode) implements PeerMessage {}

    /** The receiver took us for a master that we are not (any more). */
    record NotMaster(long lock, int turn) implements PeerMessage {}

    /** Lockspaces that are open at the sender now. */
    record Spaces(List<String> open) implements PeerMessage {
        public Spaces {
            open = List.copyOf(open);
        }
    }

    /** A message beside the lock protocol itself: for purges, deadlocks, tests of a connection or POSIX locks. */
    sealed interface Extension extends PeerMessage {}

    /** Release the orphans of a process (0: all) in a lockspace. */
    record Purge(String lockspace, int pid) implements Extension {}

    /** Asks for the receiver's locks that belong to transactions. */
    record Survey(String lockspace) implements Extension {}

    /** A part of the answer to a {@link Survey}. */
    record Surveyed(List<TransactionLock> locks, boolean last) implements Extension {
        public Surveyed {
            locks = List.copyOf(locks);
        }
    }

    /** This operation is deadlocked: cancel it if it still waits. */
    record Deadlocked(long lock, int turn) implements Extension {}

    /** Asks for a {@link Pong}. */
    record Ping() implements Extension {}

    /** The sender's core runs, and the connections work in both directions. */
    record Pong() implements Extension {}

    /** A message about the POSIX locks in a lockspace of the kernel. Only members of that lockspace get one. */
    record Range(String lockspace, RangeMessage message) implements Extension {}
}
