package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply.Completed;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.core.LocalLock.Phase;
import org.quorate.dlm.core.LocalLock.Then;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.PeerMessage.Kind;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.dlm.core.message.StoredValue;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.MasterHints;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Refused;

/** The locks of this node. Each has at most one operation under way; between epochs the operations wait here. */
final class LocalLocks {
    private final Outbox outbox;
    private final Consumer<LocalLock> ended;
    /** All locks of this node by number. */
    private final Map<Long, LocalLock> locks = new LinkedHashMap<>();
    /** Remote masters seen in this epoch. Only hints for new locks: a wrong one answers NotMaster. */
    private final MasterHints hints;
    /** Locks that wait for the directory, by resource; may include some that have ended since. */
    private final Map<LockResource, List<LocalLock>> homeless = new LinkedHashMap<>();
    private final PendingRequests unanswered;
    private final Predicate<LockResource> masteredHere;
    /** The members of the last recovered epoch, over which the directory is spread. */
    private EpochMembers roster = EpochMembers.NONE;
    /** Whether recovery of the current epoch is finished; no operation is sent before. */
    private boolean open;
    /** The latest lock number; only grows, so none is reused. */
    private long lastNumber;

    /** {@code ended} is told of each lock that is no more. */
    LocalLocks(Outbox outbox, PendingRequests unanswered, Predicate<LockResource> masteredHere,
            Consumer<LocalLock> ended, int mostHints) {
        hints = new MasterHints(mostHints);
        this.outbox = outbox;
        this.unanswered = unanswered;
        this.masteredHere = masteredHere;
        this.ended = ended;
    }

    LocalLock create(LockResource resource, long client, int clientLock) {
        var lock = new LocalLock(++lastNumber, resource, client, clientLock);
        locks.put(lock.number, lock);
        return lock;
    }

    Optional<LocalLock> find(long number) {
        return Optional.ofNullable(locks.get(number));
    }

    Collection<LocalLock> all() {
        return locks.values();
    }

    /** Whether the directory has been asked for a resource's master, and may name this node any moment. */
    boolean isAsking(LockResource resource) {
        return unanswered.isLookingUp(resource);
    }

    boolean isEmpty() {
        return locks.isEmpty();
    }

    boolean holdsAny() {
        return locks.values().stream().anyMatch(lock -> lock.granted != LockMode.IV);
    }

    /** Begins an operation; the client is answered when it has ended. */
    void begin(LocalLock lock, Kind kind, LockMode mode, LockFlags flags, ValueBlock offered, long request) {
        lock.begin(kind, mode, flags, offered, request);
        push(lock);
    }

    private void push(LocalLock lock) {
        if (!open || lock.phase != Phase.PARKED) {
            return;
        }
        if (lock.master == null) {
            lock.master = masteredHere.test(lock.resource) ? outbox.self() : hints.find(lock.resource).orElse(null);
        }
        if (lock.master == null && lock.direct) {
            lock.master = Rendezvous.directoryOf(lock.resource, roster.members().keySet());
        }
        if (lock.master == null) {
            lookUp(lock);
            return;
        }
        lock.phase = Phase.SENT;
        lock.wasSent = true;
        if (!lock.master.equals(outbox.self())) {
            unanswered.sent(lock.master, lock);
        }
        outbox.send(lock.master, lock.operation());
    }

    private void lookUp(LocalLock lock) {
        homeless.computeIfAbsent(lock.resource, _ -> new ArrayList<>(1)).add(lock);
        if (unanswered.lookUp(lock.resource)) {
            outbox.send(Rendezvous.directoryOf(lock.resource, roster.members().keySet()),
                    new PeerMessage.Lookup(lock.resource));
        }
    }

    /** Gives a lock up. {@code force}: whatever is under way. */
    void unlock(LocalLock lock, LockFlags flags, ValueBlock offered, long request) {
        boolean force = flags.has(LockFlag.FORCEUNLOCK);
        if (lock.phase == Phase.IDLE) {
            begin(lock, Kind.UNLOCK, LockMode.IV, flags.without(LockFlag.FORCEUNLOCK), offered, request);
        } else if (!force) {
            complete(lock, request, LockStatus.EBUSY);
        } else if (lock.kind == Kind.UNLOCK || lock.then == Then.UNLOCK) {
            complete(lock, request, LockStatus.EINVAL);
        } else if (lock.mayHaveReachedMaster()) {
            lock.then = Then.UNLOCK;
            lock.thenRequest = request;
            lock.thenFlags = flags;
            lock.thenOffered = offered;
        } else {
            boolean queued = lock.phase == Phase.QUEUED;
            abandon(lock, LockStatus.EUNLOCK);
            if (lock.granted == LockMode.IV && !queued) {
                end(lock);
                complete(lock, request, LockStatus.EUNLOCK);
            } else {
                begin(lock, Kind.UNLOCK, LockMode.IV, flags.without(LockFlag.FORCEUNLOCK), offered, request);
            }
        }
    }

    /** Ends an operation of which the master knows nothing, or which it drops with the lock. */
    private void abandon(LocalLock lock, LockStatus status) {
        if (lock.phase == Phase.PARKED) {
            lock.turn--;
        }
        lock.phase = Phase.IDLE;
        complete(lock, lock.request, status);
        if (lock.then == Then.CANCEL) {
            complete(lock, lock.thenRequest, LockStatus.GRANTED);
        }
        lock.then = Then.NOTHING;
    }

    /** Gives up what is asked for; without effect where nothing is. */
    void cancel(LocalLock lock, long request) {
        if (lock.phase == Phase.IDLE) {
            complete(lock, request, LockStatus.GRANTED);
        } else if (lock.kind == Kind.UNLOCK) {
            complete(lock, request, LockStatus.EBUSY);
        } else if (lock.then != Then.NOTHING) {
            complete(lock, request, LockStatus.EINVAL);
        } else if (lock.phase == Phase.QUEUED || lock.mayHaveReachedMaster()) {
            lock.then = Then.CANCEL;
            lock.thenRequest = request;
            sendCancel(lock);
        } else {
            abandon(lock, lock.cancelledAs);
            complete(lock, request, LockStatus.GRANTED);
            endIfNothingIsLeft(lock);
        }
    }

    private void sendCancel(LocalLock lock) {
        if (open && lock.phase == Phase.QUEUED && lock.then == Then.CANCEL) {
            outbox.send(lock.master, new PeerMessage.Operate(Kind.CANCEL, lock.number, lock.turn, lock.resource,
                    LockMode.IV, LockFlags.NONE, ValueBlock.ZERO));
        }
    }

    /** Cancels the operation of this turn, if it is still under way, so that it ends with the given status. */
    void abort(LocalLock lock, int turn, LockStatus status) {
        if (lock.turn == turn && lock.isAsking() && lock.then == Then.NOTHING) {
            lock.cancelledAs = status;
            cancel(lock, 0);
        }
    }

    /** Releases a lock that nobody answers for: what its client was writing may be half done. */
    void release(LocalLock lock) {
        if (lock.isBeingUnlocked() || !locks.containsKey(lock.number)) {
            return;
        }
        lock.then = Then.NOTHING;
        unlock(lock, LockFlags.of(LockFlag.FORCEUNLOCK, LockFlag.IVVALBLK), ValueBlock.ZERO, 0);
    }

    /** The directory says who masters a resource. */
    void mastered(LockResource name, NodeId master) {
        unanswered.lookedUp(name);
        if (!master.equals(outbox.self())) {
            hints.put(name, master);
        }
        var waiting = homeless.remove(name);
        if (waiting != null) {
            waiting.forEach(this::push);
        }
    }

    /** Who was asked does not master the resource. */
    void notMaster(NodeId from, long number, int turn) {
        unanswered.refusedBy(from);
        var lock = locks.get(number);
        if (lock == null || lock.turn != turn || lock.phase != Phase.SENT && lock.phase != Phase.QUEUED) {
            return;
        }
        boolean cancelled = lock.phase == Phase.QUEUED && lock.then == Then.CANCEL;
        if (lock.kind == Kind.UNLOCK || cancelled) {
            // What nobody knows of is over, though the answer of the master that ended it was lost.
            var status = cancelled ? LockStatus.ECANCEL : LockStatus.EUNLOCK;
            settle(lock, new PeerMessage.Answer(number, turn, status, LockMode.IV, 0, lock.value, 0));
            return;
        }
        assert lock.kind == Kind.REQUEST : "node " + from + " lost lock " + number;
        boolean wasHinted = hints.remove(lock.resource, from);
        lock.direct &= wasHinted;
        lock.master = null;
        askAgain(lock);
    }

    private void askAgain(LocalLock lock) {
        lock.phase = Phase.PARKED;
        lock.wasSent = false;
        follow(lock);
        push(lock);
    }

    /**
     * Forgets all masters, since the other dlmds know different ones. Granted locks are reported to new masters with
     * their queued conversions. A queued request is made again, as its master may stay and not know it.
     */
    void forgetMasters() {
        locks.values().forEach(lock -> lock.master = null);
        List.copyOf(locks.values()).stream()
                .filter(lock -> lock.phase == Phase.QUEUED && lock.granted == LockMode.IV).forEach(this::askAgain);
    }

    /** The master answers. */
    void answered(NodeId from, PeerMessage.Answer answer) {
        var lock = locks.get(answer.lock());
        if (lock == null || lock.turn != answer.turn() || lock.phase != Phase.SENT && lock.phase != Phase.QUEUED) {
            return;
        }
        if ((answer.flags() & PeerMessage.Answer.FULL) != 0 && lock.request != 0) {
            outbox.add(new LockEffect.Refuse(lock.client, lock.request, new Refused("ENOMEM",
                    "node " + from + " masters this name and has reached its limit of locks", "release some first")));
            lock.request = 0;
        }
        lock.master = from;
        settle(lock, answer);
    }

    private void settle(LocalLock lock, PeerMessage.Answer answer) {
        if (answer.status() == LockStatus.EINPROG) {
            lock.phase = Phase.QUEUED;
            lock.ticket = answer.ticket();
            lock.granted = answer.mode();
            lock.demoted |= (answer.flags() & Completed.DEMOTED) != 0;
            follow(lock);
            return;
        }
        var before = lock.granted;
        lock.phase = Phase.IDLE;
        lock.granted = answer.mode();
        lock.value = answer.value();
        lock.ticket = 0;
        int flags = answer.flags() | (lock.demoted ? Completed.DEMOTED : 0);
        lock.demoted = false;
        boolean reads = answer.status() == LockStatus.GRANTED && lock.flags.has(LockFlag.VALBLK)
                && answer.value().present() && StoredValue.reads(before, answer.mode());
        var status = answer.status() == LockStatus.ECANCEL ? lock.cancelledAs : answer.status();
        outbox.answer(lock.client, lock.request, new Completed(lock.clientLock, status, lock.granted, flags,
                reads ? Optional.of(answer.value().block()) : Optional.empty()));
        if (lock.kind == Kind.UNLOCK) {
            end(lock);
        } else {
            follow(lock);
            endIfNothingIsLeft(lock);
        }
    }

    /** Does what was put off until the master had answered. */
    private void follow(LocalLock lock) {
        switch (lock.then) {
            case NOTHING -> { /* nobody wanted anything meanwhile */ }
            case CANCEL -> {
                if (lock.phase == Phase.IDLE) {
                    lock.then = Then.NOTHING;
                    complete(lock, lock.thenRequest, LockStatus.GRANTED);
                } else if (lock.phase == Phase.QUEUED) {
                    sendCancel(lock);
                } else {
                    abandon(lock, lock.cancelledAs);
                    endIfNothingIsLeft(lock);
                }
            }
            case UNLOCK -> {
                lock.then = Then.NOTHING;
                if (lock.phase == Phase.IDLE && lock.granted == LockMode.IV) {
                    complete(lock, lock.thenRequest, LockStatus.EUNLOCK);
                } else {
                    unlock(lock, lock.thenFlags, lock.thenOffered, lock.thenRequest);
                }
            }
        }
    }

    private void endIfNothingIsLeft(LocalLock lock) {
        if (lock.phase == Phase.IDLE && lock.granted == LockMode.IV) {
            end(lock);
        }
    }

    private void end(LocalLock lock) {
        if (locks.remove(lock.number) == null) {
            return;
        }
        ended.accept(lock);
    }

    private void complete(LocalLock lock, long request, LockStatus status) {
        outbox.answer(lock.client, request,
                new Completed(lock.clientLock, status, lock.granted, 0, Optional.empty()));
    }

    /** Somebody waits for what a lock excludes. */
    void blocks(long number, LockMode mode) {
        var lock = locks.get(number);
        if (lock != null && lock.client != LocalLock.NOBODY && !lock.flags.has(LockFlag.QUIET)
                && !lock.granted.isCompatibleWith(mode)) {
            outbox.add(new LockEffect.Tell(lock.client, new DlmEvent.Blocking(lock.clientLock, mode)));
        }
    }

    /** A new epoch begins: nothing is under way any more. */
    void interrupt() {
        open = false;
        locks.values().forEach(LocalLock::interrupt);
        unanswered.clear();
        homeless.clear();
        hints.clear();
    }

    /**
     * What this node tells of its locks, by whom it is to be told to: the master, or the directory node of the new
     * epoch where the master is lost. What it masters itself it need not be told.
     */
    SortedMap<NodeId, List<HeldLock>> report(EpochMembers before, EpochMembers now) {
        var told = new TreeMap<NodeId, List<HeldLock>>();
        var stayed = now.stayedSince(before);
        for (var lock : locks.values()) {
            boolean lost = lock.master == null || !stayed.contains(lock.master);
            if (lost) {
                lock.masterLost();
            }
            if (lock.isHeldOrQueued() && (lost || !lock.master.equals(outbox.self()))) {
                var to = lost ? Rendezvous.directoryOf(lock.resource, now.members().keySet()) : lock.master;
                told.computeIfAbsent(to, _ -> new ArrayList<>()).add(lock.held(lost));
            }
        }
        return told;
    }

    /** Everybody knows: from now on the masters are those that were told. */
    void repoint(EpochMembers before, EpochMembers now) {
        var stayed = now.stayedSince(before);
        for (var lock : locks.values()) {
            if (lock.master == null || !stayed.contains(lock.master)) {
                lock.master = lock.isHeldOrQueued()
                        ? Rendezvous.directoryOf(lock.resource, now.members().keySet()) : null;
            }
        }
        roster = now;
    }

    /** The epoch is open: what waited here goes to the masters. */
    void open() {
        open = true;
        for (var lock : locks.values()) {
            push(lock);
            sendCancel(lock);
        }
    }
}
