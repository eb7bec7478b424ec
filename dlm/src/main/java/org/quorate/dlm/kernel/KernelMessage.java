package org.quorate.dlm.kernel;

import java.util.List;
import org.quorate.protocol.cman.NodeId;

/** A message between the controllers. All hear those of an epoch in the same order, their own too. */
public sealed interface KernelMessage {
    /**
     * The first message of each controller in an epoch. No other is sent before all these have arrived.
     *
     * @param rules the version of this protocol, so that a later release can follow its oldest neighbour
     */
    record Report(int rules, List<Membership> lockspaces) implements KernelMessage {
        /** The version of the protocol in this release. */
        public static final int RULES = 1;

        public Report {
            lockspaces = lockspaces == null ? List.of() : List.copyOf(lockspaces);
        }
    }

    /**
     * A lockspace of which the sender is a member.
     *
     * @param runsWith the members with which it runs, in the order of their nodes; empty while it is stopped
     */
    record Membership(String lockspace, MountId mount, List<MountId> runsWith) {
        public Membership {
            runsWith = runsWith == null ? List.of() : List.copyOf(runsWith);
        }
    }

    /** A message about one lockspace. */
    sealed interface About extends KernelMessage {
        /** Its name. */
        String lockspace();
    }

    /** The sender wants to become a member. */
    record Join(String lockspace, MountId mount) implements About {}

    /**
     * The result of a test of the kernel's port, from a candidate to a member or the other way round. A member sends
     * it only when its kernel has finished a recovery without the candidate's node.
     */
    record Reaches(String lockspace, MountId candidate, NodeId peer, boolean open) implements About {}

    /** The sender is no member or candidate any more. Its lockspace is stopped, and will not start again. */
    record Leave(String lockspace, MountId mount) implements About {}

    /** The sender's lockspace is stopped for this change, and its kernel knows the addresses of all members. */
    record Stopped(String lockspace, int change) implements About {}

    /** A read of the file system's disk has begun to hang on the sender, or has returned. */
    record DiskHangs(String lockspace, boolean hangs) implements About {
        /** The lowest release that knows this message. */
        static final int FIRST_RELEASE = 7;
    }
}
