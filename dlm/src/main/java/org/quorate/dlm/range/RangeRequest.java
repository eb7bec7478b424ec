package org.quorate.dlm.range;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.quorate.protocol.cman.NodeId;

/**
 * A request that is read from /dev/dlm_plock, or the answer that is written there: {@code struct dlm_plock_info} of
 * linux/dlm_plock.h. An answer repeats the request's version, since the kernel refuses one that is newer than its own.
 *
 * @param operation {@link #LOCK}, {@link #UNLOCK}, {@link #TEST}, {@link #CANCEL}, or one that a later kernel adds
 * @param waits whether this is F_SETLKW. The kernel matches the answer to such a request by its fields, and any other
 *     answer with the oldest request of the lockspace that does not wait
 * @param nodeId in the answer to a test, the node of the conflicting range
 * @param result in an answer, 0 or a negative errno; 1 if a test has found a conflict
 * @param end the last byte of the range
 */
public record RangeRequest(int minorVersion, int patchVersion, int operation, boolean exclusive, boolean waits,
        int flags, int pid, int nodeId, int result, int lockspaceId, long inode, long start, long end, long owner) {
    /** The size of a request and of an answer. */
    public static final int BYTES = 64;

    /** F_SETLK or F_SETLKW with a read lock or a write lock. */
    public static final int LOCK = 1;
    /** An unlock by the program, or by the kernel when a file is closed. */
    public static final int UNLOCK = 2;
    /** F_GETLK. */
    public static final int TEST = 3;
    /** A signal has interrupted a waiting request. Linux 6.1 does not send this. */
    public static final int CANCEL = 4;

    /** The errno of a cancel that finds no waiting request. */
    public static final int ENOENT = 2;
    /** The errno of a waiting request whose process seems to have been killed. */
    public static final int EINTR = 4;
    /** The errno of a lock that conflicts and does not wait. */
    public static final int EAGAIN = 11;
    /** The errno of an unknown operation, or of a range without bytes. */
    public static final int EINVAL = 22;
    /** The errno of a request beyond the limit, or without a lockspace. */
    public static final int ENOLCK = 37;

    private static final int MAJOR_VERSION = 1;
    private static final int MINOR_VERSION = 2;
    private static final int CLOSE_FLAG = 1;
    private static final int CONFLICT = 1;

    /** A request for a lock. */
    public static RangeRequest lock(int lockspaceId, long inode, long owner, int pid, long start, long end,
            boolean exclusive, boolean waits) {
        return new RangeRequest(MINOR_VERSION, 0, LOCK, exclusive, waits, 0, pid, 0, 0, lockspaceId, inode, start, end,
                owner);
    }

    /** A program's unlock. */
    public static RangeRequest unlock(int lockspaceId, long inode, long owner, int pid, long start, long end) {
        return lock(lockspaceId, inode, owner, pid, start, end, false, false).as(UNLOCK, 0);
    }

    /**
     * The unlock of a whole file. The kernel sends it when an owner closes a file in which it has locks. Linux 6.1
     * also sends one for each waiting request of a killed process, before the files are closed.
     */
    public static RangeRequest close(int lockspaceId, long inode, long owner, int pid) {
        return unlock(lockspaceId, inode, owner, pid, 0, Long.MAX_VALUE).as(UNLOCK, CLOSE_FLAG);
    }

    /** A question for a range that conflicts with this one. */
    public static RangeRequest test(int lockspaceId, long inode, long owner, int pid, long start, long end,
            boolean exclusive) {
        return lock(lockspaceId, inode, owner, pid, start, end, exclusive, false).as(TEST, 0);
    }

    /** The cancel of a waiting request. If its result is 0, the waiting request gets no answer. */
    public static RangeRequest cancel(RangeRequest waiting) {
        return waiting.as(CANCEL, 0);
    }

    /**
     * Reads {@link #BYTES} bytes in the machine's order, whatever the order of the buffer, and moves its position.
     * The result is empty if the major version is unknown or bytes are missing.
     */
    public static Optional<RangeRequest> read(ByteBuffer buffer) {
        var fields = buffer.slice().order(ByteOrder.nativeOrder());
        buffer.position(buffer.position() + Math.min(BYTES, buffer.remaining()));
        if (fields.remaining() < BYTES || fields.getInt() != MAJOR_VERSION) {
            return Optional.empty();
        }
        return Optional.of(new RangeRequest(fields.getInt(), fields.getInt(), Byte.toUnsignedInt(fields.get()),
                fields.get() != 0, fields.get() != 0, Byte.toUnsignedInt(fields.get()), fields.getInt(),
                fields.getInt(), fields.getInt(), fields.getInt(), fields.getLong(), fields.getLong(),
                fields.getLong(), fields.getLong()));
    }

    /** The bytes for one write to the device. */
    public byte[] toBytes() {
        return ByteBuffer.allocate(BYTES).order(ByteOrder.nativeOrder())
                .putInt(MAJOR_VERSION).putInt(minorVersion).putInt(patchVersion)
                .put((byte) operation).put((byte) (exclusive ? 1 : 0)).put((byte) (waits ? 1 : 0)).put((byte) flags)
                .putInt(pid).putInt(nodeId).putInt(result).putInt(lockspaceId)
                .putLong(inode).putLong(start).putLong(end).putLong(owner)
                .array();
    }

    /** False for a close. The kernel would take an answer to it for the answer to the next request. */
    public boolean wantsAnswer() {
        return (flags & CLOSE_FLAG) == 0;
    }

    /** The answer to this request, with 0 or a negative errno. */
    public RangeRequest answered(int result) {
        return new RangeRequest(minorVersion, patchVersion, operation, exclusive, waits, flags, pid, nodeId, result,
                lockspaceId, inode, start, end, owner);
    }

    /** The answer to a test that has found a conflict. The kernel checks that the owner is still the request's. */
    RangeRequest answered(OwnedRange conflict) {
        return new RangeRequest(minorVersion, patchVersion, operation, conflict.exclusive(), waits, flags,
                conflict.pid(), conflict.node().number(), CONFLICT, lockspaceId, inode, conflict.start(),
                conflict.end(), owner);
    }

    boolean isValid() {
        return operation >= LOCK && operation <= CANCEL && OwnedRange.isValid(start, end)
                && (operation == LOCK || !waits) && (operation == UNLOCK || wantsAnswer());
    }

    OwnedRange rangeOn(NodeId node) {
        return new OwnedRange(node, inode, owner, pid, start, end, exclusive);
    }

    private RangeRequest as(int otherOperation, int otherFlags) {
        return new RangeRequest(minorVersion, patchVersion, otherOperation, exclusive, false, otherFlags, pid, nodeId,
                result, lockspaceId, inode, start, end, owner);
    }
}
