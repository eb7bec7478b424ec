package org.quorate.dlm.core;

import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.StoredValue;
import org.quorate.protocol.cman.NodeId;

/** A lock of this node: the process copy. What it says is granted is the truth about this node. */
final class LocalLock {
    /** How far the present operation has come. */
    enum Phase {
        /** There is none. */
        IDLE,
        /** It waits for the master to be known, or for the epoch to open. */
        PARKED,
        /** The master has not answered yet. */
        SENT,
        /** It is in one of the master's queues. */
        QUEUED
    }

    /** What is to be done once the master has answered. */
    enum Then { NOTHING, CANCEL, UNLOCK }

    /** The client of a lock whose client is gone. */
    static final long NOBODY = 0;

    final long number;
    final LockResource resource;
    /** The owning connection; {@link #NOBODY} once that is gone, until another adopts the lock. */
    long client;
    /** The number by which {@link #client} knows the lock. */
    int clientLock;
    /** The process that requested or adopted it; 0 if unknown. */
    int pid;
    /** The node that has or is getting the master copy; null while that has to be found out. */
    NodeId master;
    /** Whether it outlives its client as an orphan; set by any operation with PERSISTENT. */
    boolean persistent;
    /** Whether its client had so many locks that a master at its limit may refuse this one. */
    boolean refusable;
    /** Whether its request goes to the directory node without a look-up (NODIR); false once that has refused it. */
    boolean direct;
    /** Whether any operation had VALBLK; never reset. */
    boolean usesValue;
    /** The mode held; IV for none. During a conversion only {@link #sure} can be relied on. */
    LockMode granted = LockMode.IV;
    /** The value block as this holder last saw or wrote it; reported in recovery. */
    StoredValue value = StoredValue.NONE;

    /** The number of the latest operation; only grows, and answers for another are ignored. */
    int turn;
    /** The progress of the latest operation; a new one begins only in IDLE. */
    Phase phase = Phase.IDLE;
    /** The kind of the latest operation. */
    PeerMessage.Kind kind = PeerMessage.Kind.REQUEST;
    /** The mode that the latest operation asks for. */
    LockMode mode = LockMode.IV;
    /** The flags of the latest operation; the value flags go once its write was applied locally. */
    LockFlags flags = LockFlags.NONE;
    /** The value block that the latest operation may write. */
    ValueBlock offered = ValueBlock.ZERO;
    /** The client request to answer when the operation ends; 0 if nobody waits. */
    long request;
    /** Whether the operation was sent, so that a master may have acted on it even if it is PARKED again. */
    boolean wasSent;
    /** The status with which a cancellation of the operation is reported: ECANCEL, ETIMEDOUT or EDEADLK. */
    LockStatus cancelledAs = LockStatus.ECANCEL;
    /** Whether the mode was lowered unasked and the client is yet to be told. */
    boolean demoted;
    /** The place in the master's queue, from which a new master restores the order; 0 for none. */
    long ticket;
    /** A cancel or unlock that arrived during the operation and is not finished. */
    Then then = Then.NOTHING;
    /** The client request behind {@link #then}; 0 if nobody waits. */
    long thenRequest;
    /** The flags of the deferred unlock; meaningful only while {@link #then} is UNLOCK. */
    LockFlags thenFlags = LockFlags.NONE;
    /** The value block of the deferred unlock; meaningful only while {@link #then} is UNLOCK. */
    ValueBlock thenOffered = ValueBlock.ZERO;

    LocalLock(long number, LockResource resource, long client, int clientLock) {
        this.number = number;
        this.resource = resource;
        this.client = client;
        this.clientLock = clientLock;
    }

    void begin(PeerMessage.Kind newKind, LockMode newMode, LockFlags newFlags, ValueBlock newOffer, long newRequest) {
        assert phase == Phase.IDLE : "a second operation on lock " + number;
        turn++;
        phase = Phase.PARKED;
        kind = newKind;
        mode = newMode;
        flags = newFlags.bits() == 0 ? LockFlags.NONE : newFlags;
        offered = newOffer;
        request = newRequest;
        wasSent = false;
        cancelledAs = LockStatus.ECANCEL;
        ticket = 0;
        persistent |= newFlags.has(LockFlag.PERSISTENT);
        usesValue |= newFlags.has(LockFlag.VALBLK);
    }

    PeerMessage.Operate operation() {
        var sent = kind == PeerMessage.Kind.UNLOCK && request == 0 ? flags.with(LockFlag.QUIET) : flags;
        sent = direct ? sent.with(PeerMessage.Operate.DIRECT) : sent;
        return new PeerMessage.Operate(kind, number, turn, resource, mode,
                refusable ? sent.with(PeerMessage.Operate.REFUSABLE) : sent, offered);
    }

    boolean isHeldOrQueued() {
        return granted != LockMode.IV || phase == Phase.QUEUED;
    }

    /** Whether a request or conversion is under way. */
    boolean isAsking() {
        return phase != Phase.IDLE && kind != PeerMessage.Kind.UNLOCK;
    }

    boolean isBeingUnlocked() {
        return kind == PeerMessage.Kind.UNLOCK && phase != Phase.IDLE || then == Then.UNLOCK;
    }

    boolean mayHaveReachedMaster() {
        return phase == Phase.SENT || phase == Phase.PARKED && wasSent;
    }

    /** What the client can rely on: while it changes the mode only what both modes contain. */
    LockMode sure() {
        return phase == Phase.IDLE || kind != PeerMessage.Kind.CONVERT ? granted : leastWhileConverting();
    }

    private LockMode leastWhileConverting() {
        if (flags.has(LockFlag.CONVDEADLK)) {
            return LockMode.NL;
        }
        var least = granted.meet(mode);
        least = flags.has(LockFlag.ALTPR) ? least.meet(LockMode.PR) : least;
        return flags.has(LockFlag.ALTCW) ? least.meet(LockMode.CW) : least;
    }

    /** A new epoch: the master's answer will not come. What the client gave up is given up already. */
    void interrupt() {
        if (phase == Phase.SENT) {
            phase = Phase.PARKED;
        }
        if (phase != Phase.PARKED || !wasSent) {
            return;
        }
        if (kind == PeerMessage.Kind.UNLOCK) {
            lower(LockMode.NL);
        } else if (kind == PeerMessage.Kind.CONVERT && mode.isAtMost(granted)) {
            lower(mode);
        }
    }

    private void lower(LockMode to) {
        if (granted == LockMode.IV) {
            return;
        }
        value = value.after(granted, to, flags, offered);
        granted = to;
        // Written already; a second time it might overwrite what another has written since.
        flags = flags.without(LockFlag.VALBLK).without(LockFlag.IVVALBLK);
    }

    /**
     * The master that may have granted a conversion, or given up what was held for it, is lost: only what every
     * outcome contains is certain to be ours.
     */
    void masterLost() {
        boolean unheard = phase == Phase.QUEUED || phase == Phase.PARKED && wasSent;
        if (unheard && granted != sure()) {
            granted = sure();
            demoted = true;
        }
    }

    HeldLock held(boolean masterLost) {
        boolean neverSent = phase == Phase.PARKED && !wasSent;
        boolean queued = phase == Phase.QUEUED;
        return new HeldLock(number, neverSent ? turn - 1 : turn, resource, granted, queued ? mode : LockMode.IV,
                flags, phase != Phase.IDLE && !neverSent, value, ticket, usesValue,
                masterLost);
    }
}
