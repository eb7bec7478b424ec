package org.quorate.dlm.kernel;

import java.util.List;
import org.quorate.config.KernelLocking;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus.Wait;

/** The reason why a lockspace grants no locks or a mount waits, and the nodes that it waits for. */
record LockspaceWait(Wait reason, List<NodeId> awaited) {
    static LockspaceWait of(LocalLockspace local, ControllerContext context) {
        var agreement = local.agreement();
        if (local.isRunning()) {
            // A node that has the only mount is left to the time limits of its agents, so its services can move.
            if (context.epoch().mayGrant() && local.nodes().size() > 1 && !agreement.hanging().isEmpty()) {
                return new LockspaceWait(Wait.DISK, agreement.hanging());
            }
            var recovery = local.recovery();
            return new LockspaceWait(recovery.isReplayOverdue() ? Wait.JOURNAL
                    : recovery.freezesFiles() ? Wait.RECOVERY : Wait.NONE, recovery.awaited().stream().toList());
        }
        if (!context.epoch().mayGrant()) {
            return new LockspaceWait(Wait.QUORUM, List.of());
        }
        if (!local.mayChange()) {
            return new LockspaceWait(Wait.FENCING, List.copyOf(context.locks().victims()));
        }
        if (!context.isAgreed()) {
            return new LockspaceWait(Wait.DAEMONS, context.agreements().unreported());
        }
        if (agreement.isChanging() || local.stage() != LocalLockspace.Stage.CANDIDATE) {
            return new LockspaceWait(Wait.DAEMONS, agreement.unstopped());
        }
        var blocked = agreement.blocked(local.mount());
        return blocked.isEmpty() ? new LockspaceWait(Wait.RECOVERY, agreement.unconfirmed(local.mount()))
                : new LockspaceWait(Wait.PORT, blocked);
    }

    /** The reason for the log, with the remedy. */
    String line(ControllerContext context) {
        String nodes = awaited.isEmpty() ? "other nodes" : String.join(", ", context.namesOf(awaited));
        return switch (reason) {
            case NONE -> "it waits for nothing";
            case QUORUM -> "the cluster has no quorum";
            case FENCING -> "the fencing of " + nodes + " has not succeeded; see fence_tool ls";
            case DAEMONS -> "dlmd of " + nodes + " has not answered";
            case PORT -> "TCP port " + KernelLocking.PORT + " is blocked between this node and " + nodes
                    + "; open it in both directions";
            case RECOVERY -> "the kernel of " + nodes + " has not finished its recovery";
            case JOURNAL -> "GFS2 has not replayed a journal";
            case DISK -> "the disk hangs on " + nodes;
        };
    }
}
