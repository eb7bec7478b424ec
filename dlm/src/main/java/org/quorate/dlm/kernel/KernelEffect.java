package org.quorate.dlm.kernel;

import java.util.List;
import org.quorate.dlm.range.RangeMessage;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.time.Moment;

/** An action that the controller asks for: each once, in the order given. */
public sealed interface KernelEffect {
    /** An action for the controller's own shell. dlmd carries out the others as it does its own. */
    sealed interface ForShell extends KernelEffect {}

    /** An action that can block. Each is carried out after the one before has ended; a failure ends dlmd. */
    sealed interface Queued extends ForShell {}

    /** Opens the kernel's port to the kernels at these addresses, and to nobody else. */
    record FilterPort(List<String> addresses) implements Queued {}

    /** Gives the kernel the address of a node. */
    record AddPeer(NodeId node, String address) implements Queued {}

    /** Makes the kernel forget a node. If it is then dropped from a lockspace, GFS2 replays its journal. */
    record RemovePeer(NodeId node) implements Queued {}

    /** Gives a lockspace the number by which all kernels know it. */
    record Identify(String lockspace, int id) implements Queued {}

    /** Ends the granting of locks. Programs can go on writing under those that the node has. */
    record Stop(String lockspace) implements Queued {}

    /** Aborts the kernel's connections, which would otherwise wait up to two minutes for their next attempt. */
    record ResetConnections() implements Queued {}

    /**
     * Starts a stopped lockspace.
     *
     * @param dropped the former members. Newer kernels must be told of each removal at every start, because they lose
     *                it with a start that is overtaken by the next
     */
    record Start(String lockspace, List<NodeId> members, List<NodeId> dropped) implements Queued {}

    /** Removes the list of a stopped lockspace that is being unmounted. */
    record Forget(String lockspace) implements Queued {}

    /** Lets a mount or unmount go on. */
    record Answer(String lockspace, Verdict verdict) implements Queued {}

    /** The answer to a mount or unmount, with the errno that the mount then fails with. */
    enum Verdict {
        DONE(0), NAME_IN_USE(16), BAD_NAME(22), CLOSING(108), TIMED_OUT(110);

        private final int errno;

        Verdict(int errno) {
            this.errno = errno;
        }

        public int errno() {
            return errno;
        }
    }

    /** Comes back as {@link KernelEvent.RecoveryRead}. */
    record ReadRecovery(String lockspace, long start) implements Queued {}

    /** Sends to all controllers of the epoch. It is queued because it tells what the earlier actions have done. */
    record Say(long epoch, KernelMessage message) implements Queued {}

    /** Comes back as this event. */
    record Confirm(KernelEvent then) implements Queued {}

    /** Connects to the kernel's port of a node, and comes back as {@link KernelEvent.PortTested} in a few seconds. */
    record TestPort(long number, NodeId peer, String address) implements ForShell {}

    /** Reads the disk of a file system, and comes back as {@link KernelEvent.DiskRead} unless that hangs. */
    record ReadDisk(String lockspace, long mount) implements ForShell {}

    /** Has another node taken out of the cluster and fenced. */
    record RemoveNode(NodeId node, String why) implements KernelEffect {}

    /** Comes back at a moment. */
    record WakeAt(Moment when, KernelEvent then) implements KernelEffect {}

    /** Sends to another dlmd, once and in order. */
    record SendRange(NodeId to, String lockspace, RangeMessage message) implements KernelEffect {}

    /** Gives the kernel the answer to a request for a POSIX lock. */
    record AnswerRange(RangeRequest answer) implements ForShell {}

    /** Stores the status for the commands and rgmanager. */
    record Publish(KernelStatus status) implements ForShell {}

    /** Logs a decision. */
    record Log(boolean warning, String line) implements ForShell {}

    /** Ends dlmd at once, so that this node is fenced. */
    record Abort(String why) implements ForShell {}
}
