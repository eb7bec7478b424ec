package org.quorate.dlm.core.state;

import java.time.Duration;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** An input to dlmd's core. */
public sealed interface LockEvent {
    /** cmand has installed an epoch. */
    record EpochInstalled(Epoch epoch) implements LockEvent {}

    /** A victim is none any more, for failures up to an epoch. */
    record NodeFenced(NodeId node, long through) implements LockEvent {}

    /** cmand knows that this node holds state; the number is that of {@link LockEffect.HoldState}. */
    record StateHeld(long number) implements LockEvent {}

    /** Another dlmd said something. */
    record Heard(NodeId from, long epoch, PeerMessage message) implements LockEvent {}

    /**
     * A client asks.
     *
     * @param client  which, never the same number twice
     * @param request to be named in the answer
     * @param asked   what for
     */
    record Asked(long client, long request, DlmRequest asked) implements LockEvent {}

    /** A client is gone. */
    record ClientGone(long client) implements LockEvent {}

    /** A client has connected from this process. */
    record ClientConnected(long client, int pid, UserClass user) implements LockEvent {}

    /** The time limits up to this moment have passed. */
    record TimePassed(Moment until) implements LockEvent {}

    /** It is time for the next slice of bulk work: releasing abandoned locks, dropping unused resources. */
    record SliceDue() implements LockEvent {}

    /** It is time to look for transactions that have waited too long. */
    record DeadlockCheckDue() implements LockEvent {}

    /** It is time to look for resources that nobody uses. */
    record SweepDue() implements LockEvent {}

    /** Another dlmd, or this one, said something through cmand. */
    record Told(long epoch, NodeId from, GroupMessage message) implements LockEvent {}

    /** An attempt to connect to another dlmd has come this far. */
    record LinkChanged(NodeId peer, LinkState state) implements LockEvent {}

    /** An update has changed the token timeout, and with it the length of a round of the roll call. */
    record RoundChanged(Duration round) implements LockEvent {}

    /** It is time to look who keeps this node waiting; the number is that of the looking. */
    record LookDue(long number) implements LockEvent {}

    /** dlmd controls the kernel's lock manager from now on. It comes at most once. */
    record KernelAttached() implements LockEvent {}

    /** An event for the controller of the kernel's lock manager, after {@link KernelAttached}. */
    record Kernel(KernelEvent event) implements LockEvent {}
}
