package org.quorate.dlm.kernel;

import org.quorate.dlm.range.RangeMessage;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.protocol.cman.NodeId;

/** An input to the controller. */
public sealed interface KernelEvent {
    /** The kernel has made a lockspace, and waits for the answer. */
    record MountBegan(String lockspace) implements KernelEvent {}

    /**
     * The kernel has released all its locks in a lockspace, and waits for the answer.
     *
     * @param withdrawn whether the file system has given up after an error, so that its journal needs a replay
     */
    record UnmountBegan(String lockspace, boolean withdrawn) implements KernelEvent {}

    /** The kernel has got the answer to an unmount. */
    record Unmounted(String lockspace) implements KernelEvent {}

    /** A controller has said something, perhaps this one. */
    record Told(long epoch, NodeId from, KernelMessage message) implements KernelEvent {}

    /** The result of {@link KernelEffect.TestPort}. */
    record PortTested(long number, NodeId peer, boolean open) implements KernelEvent {}

    /**
     * The result of {@link KernelEffect.ReadRecovery}.
     *
     * @param awaited the id of the node that the kernel asked last, or 0
     */
    record RecoveryRead(String lockspace, long start, RecoveryStage stage, int awaited) implements KernelEvent {}

    /** How far the kernel has come since a start. */
    enum RecoveryStage {
        /** It has not reached the kernels of all members yet. */
        CONNECTING,
        REBUILDING,
        /** It has its locks, but GFS2 uses none until the journals of failed members are replayed. */
        REPLAYING,
        DONE
    }

    /** It is time to look at the mounts that wait and the recoveries that are under way. */
    record LookDue() implements KernelEvent {}

    /** It is time to read the disks. */
    record DisksDue() implements KernelEvent {}

    /**
     * The result of {@link KernelEffect.ReadDisk}.
     *
     * @param succeeded false after an error, and for a lockspace without a file system
     * @param journals  their number on the disk; 0 unless the mount had ended before the read
     */
    record DiskRead(String lockspace, long mount, boolean succeeded, int journals) implements KernelEvent {}

    /** A program asks for a POSIX lock. */
    record RangeAsked(RangeRequest request) implements KernelEvent {}

    /** Another dlmd has said something about POSIX locks. */
    record RangeHeard(NodeId from, String lockspace, RangeMessage message) implements KernelEvent {}

    /** dlmd is about to end, and a mount that it leaves unanswered would hang until a reboot. */
    record Closing() implements KernelEvent {}
}
