package org.quorate.dlm.core;

import java.util.List;
import java.util.SortedSet;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.Lockspaces;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelLockspaces;
import org.quorate.dlm.kernel.LockManager;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/**
 * The link between dlmd's own lock manager and the controller of the kernel's. A lockspace of the kernel counts as one
 * of dlmd's own, under a name with a prefix, so that cmand, the other nodes and {@code rejoin} know of it.
 */
final class KernelControl implements LockManager {
    private static final String PREFIX = "kernel:";

    private final Outbox outbox;
    private final UnfencedNodes victims;
    private final Recovery recovery;
    private final Lockspaces lockspaces;
    private final KernelLockspaces controller;
    private final Removals removals;
    /** The number of retained lockspaces of the kernel. */
    private int retained;

    KernelControl(Outbox outbox, UnfencedNodes victims, Recovery recovery, Lockspaces lockspaces) {
        this.outbox = outbox;
        this.victims = victims;
        this.recovery = recovery;
        this.lockspaces = lockspaces;
        controller = new KernelLockspaces(outbox.self(), this);
        removals = new Removals(outbox, recovery);
    }

    /** Follows the epoch that the recovery has just installed. */
    void install(Moment now) {
        removals.install();
        carryOut(controller.install(recovery.installed(), now));
    }

    void on(KernelEvent event, Moment now) {
        carryOut(controller.on(event, now));
    }

    /** Follows a fencing. */
    void review(Moment now) {
        carryOut(controller.review(now));
    }

    /** Lets a mount go on that has waited for dlmd's recovery or for cmand. */
    void reviewMounts(Moment now) {
        if (controller.hasWaitingMount()) {
            review(now);
        }
    }

    private void carryOut(List<KernelEffect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case KernelEffect.SendRange(var to, var lockspace, var message) ->
                    outbox.send(to, new PeerMessage.Range(lockspace, message));
                case KernelEffect.WakeAt(var when, var then) ->
                    outbox.add(new LockEffect.WakeAt(when, new LockEvent.Kernel(then)));
                case KernelEffect.RemoveNode(var node, var why) -> removals.remove(List.of(node), _ -> why);
                case KernelEffect.ForShell action -> outbox.add(new LockEffect.Kernel(action));
            }
        }
    }

    /** Whether this node can have locks of the kernel. A stopped lockspace keeps them, and so keeps the watchdog. */
    boolean holdsLocks() {
        return retained > 0;
    }

    /**
     * Refuses a request that would open or release a lockspace of the kernel, and says whether it has. The two lock
     * managers know nothing of each other's locks, so one name in both would give two owners.
     */
    boolean refuses(LockEvent.Asked asked) {
        String name = switch (asked.asked()) {
            case DlmRequest.OpenLockspace open -> open.name();
            case DlmRequest.CreateLockspace create -> create.name();
            case DlmRequest.AttachLockspace attach -> attach.name();
            case DlmRequest.ReleaseLockspace release -> release.name();
            case DlmRequest _ -> null;
        };
        boolean taken = name != null && (name.startsWith(PREFIX) || !lockspaces.exists(name)
                && hasLockspace(PREFIX + name));
        if (taken) {
            outbox.add(new LockEffect.Refuse(asked.client(), asked.request(), new Refused("EBUSY",
                    "lockspace " + name + " belongs to the kernel's lock manager",
                    "choose another name, or use the distribution's libdlm")));
        }
        return taken;
    }

    List<NodeId> unreachable() {
        return controller.unreachable();
    }

    boolean isHeldUpBy(NodeId node) {
        return controller.isHeldUpBy(node);
    }

    @Override
    public SortedSet<NodeId> victims() {
        return victims.all();
    }

    @Override
    public boolean knowsLockspaces() {
        return recovery.isOpen();
    }

    @Override
    public boolean hasLockspace(String name) {
        return lockspaces.exists(name) || !recovery.membersOf(name).isEmpty();
    }

    @Override
    public void retain(String name) {
        retained++;
        lockspaces.retain(PREFIX + name);
    }

    @Override
    public void release(String name) {
        retained--;
        lockspaces.release(PREFIX + name);
    }

    @Override
    public boolean isStateHeld() {
        return lockspaces.isStateHeld();
    }
}
