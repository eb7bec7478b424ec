package org.quorate.dlm.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.LockEvent.Asked;
import org.quorate.dlm.core.state.LockEvent.ClientConnected;
import org.quorate.dlm.core.state.LockEvent.ClientGone;
import org.quorate.dlm.core.state.LockEvent.DeadlockCheckDue;
import org.quorate.dlm.core.state.LockEvent.EpochInstalled;
import org.quorate.dlm.core.state.LockEvent.Heard;
import org.quorate.dlm.core.state.LockEvent.LinkChanged;
import org.quorate.dlm.core.state.LockEvent.LookDue;
import org.quorate.dlm.core.state.LockEvent.NodeFenced;
import org.quorate.dlm.core.state.LockEvent.SliceDue;
import org.quorate.dlm.core.state.LockEvent.StateHeld;
import org.quorate.dlm.core.state.LockEvent.SweepDue;
import org.quorate.dlm.core.state.LockEvent.TimePassed;
import org.quorate.dlm.core.state.LockEvent.Told;
import org.quorate.dlm.core.state.Lockspaces;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.dlm.core.state.UserClass;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/** The lock daemon of one node: clients' requests and other dlmds' messages come in, answers and messages go out. */
public final class LockDaemon {
    /** Between two slices of bulk work; leaves most of the time, here and on the masters, to other clients. */
    private static final Duration SLICE_INTERVAL = Duration.ofNanos(1_250_000);

    private final Outbox outbox;
    private final Directory directory;
    private final Masters masters;
    private final LocalLocks localLocks;
    private final Clients clients;
    private final Recovery recovery;
    private final RollCall rollCall;
    private final Lockspaces lockspaces;
    private final Dormancy dormancy;
    private final AbandonedLocks abandoned;
    private final Deadlines deadlines;
    private final DeadlockSearch deadlocks;
    private final Tuning tuning;
    private final UnfencedNodes victims = new UnfencedNodes();
    /** Present from {@code KernelAttached} on. */
    private Optional<KernelControl> kernel = Optional.empty();
    /** Messages by epoch number, in arrival order; only of epochs later than the current one. */
    private final Map<Long, List<Heard>> early = new LinkedHashMap<>();
    /** Lock traffic of this epoch that waits for recovery; empty between events once that is finished. */
    private final List<Heard> unopened = new ArrayList<>();
    /** Whether a SliceDue timer is pending; there is at most one. */
    private boolean slicing;
    /** Whether a SweepDue timer is pending; there is at most one. */
    private boolean sweeping;

    /**
     * The lock daemon of this node.
     *
     * @param tuning {@link Tuning#of} in production
     */
    public LockDaemon(NodeId self, Tuning tuning) {
        var unanswered = new PendingRequests();
        outbox = new Outbox(self);
        directory = new Directory(victims);
        masters = new Masters(outbox, victims, tuning);
        localLocks = new LocalLocks(outbox, unanswered, masters::has, this::ended, tuning.remembered());
        lockspaces = new Lockspaces(outbox);
        dormancy = new Dormancy(localLocks);
        abandoned = new AbandonedLocks(localLocks);
        deadlines = new Deadlines(outbox, localLocks);
        clients = new Clients(outbox, localLocks, lockspaces, abandoned, deadlines, tuning.lockLimit());
        recovery = new Recovery(outbox, victims, directory, masters, localLocks, lockspaces, tuning.part());
        rollCall = new RollCall(outbox, recovery, unanswered, localLocks, tuning.round(),
                () -> kernel.isEmpty() ? List.of() : kernel.get().unreachable());
        deadlocks = new DeadlockSearch(outbox, recovery, localLocks, tuning);
        this.tuning = tuning;
    }

    private void ended(LocalLock lock) {
        clients.forget(lock);
        deadlocks.assign(lock, 0);
    }

    /** Takes one event; gives back what is to be done, in this order. */
    public List<LockEffect> on(LockEvent event, Moment now) {
        switch (event) {
            case EpochInstalled(var epoch) -> install(epoch, now);
            case NodeFenced(var node, var through) -> {
                recovery.settle(node, through);
                kernel.ifPresent(control -> control.review(now));
            }
            case StateHeld(var number) -> {
                lockspaces.stateHeld(number);
                recovery.advance();
            }
            case Heard heard -> hear(heard, now);
            case Asked asked -> ask(asked, now);
            case ClientGone(var client) -> clients.gone(client);
            case ClientConnected(var client, var pid, var user) -> clients.connected(client, pid, user);
            case TimePassed(var until) -> deadlines.passed(until);
            case SliceDue() -> slicing = false;
            case DeadlockCheckDue() -> deadlocks.check();
            case SweepDue() -> sweep();
            case Told(var epoch, var from, GroupMessage.Present said) when epoch == recovery.epoch() ->
                rollCall.heard(from, said, now);
            case Told _ -> { /* of an epoch that is over */ }
            case LookDue(var number) -> rollCall.look(number, now);
            case LinkChanged(var peer, var state) -> rollCall.linkChanged(peer, state);
            case LockEvent.RoundChanged(var round) -> rollCall.useRound(round);
            case LockEvent.KernelAttached() -> {
                kernel = Optional.of(new KernelControl(outbox, victims, recovery, lockspaces));
                kernel.get().install(now);
            }
            case LockEvent.Kernel(var inner) -> kernel.orElseThrow().on(inner, now);
        }
        settleDown(now);
        return outbox.drain();
    }

    /** Finishes what the event has set off, and sets the timers. */
    private void settleDown(Moment now) {
        hearSelf(now);
        if (!slicing && hasBulkWork()) {
            workOneSlice(now);
        }
        lockspaces.followRecovery(recovery.isQuorate(), recovery.isOpen());
        if (kernel.isPresent()) {
            kernel.get().reviewMounts(now);
        }
        followDormancy();
        if (lockspaces.takeChange()) {
            recovery.spacesChanged(lockspaces.names());
            hearSelf(now);
        }
        if (!sweeping && masters.hasUnused()) {
            sweeping = true;
            outbox.add(new LockEffect.WakeAt(now.plus(tuning.keptUnused()), new SweepDue()));
        }
        assert !recovery.isOpen() || unopened.isEmpty() : "lock traffic is left waiting after recovery";
        rollCall.keepLooking(now);
    }

    private void followDormancy() {
        lockspaces.followDormancy(dormancy.isReached() && (kernel.isEmpty() || !kernel.get().holdsLocks()));
    }

    private void hearSelf(Moment now) {
        deadlocks.advance(now);
        for (var next = outbox.nextToSelf(); next.isPresent(); next = outbox.nextToSelf()) {
            hear(new Heard(outbox.self(), recovery.epoch(), next.get()), now);
            deadlocks.advance(now);
        }
    }

    /** Whether the locks of a departed client are still being released. */
    public boolean isReleasing() {
        return abandoned.isReleasing();
    }

    private boolean hasBulkWork() {
        return abandoned.isReleasing() || recovery.isOpen() && masters.hasSurplus();
    }

    private void workOneSlice(Moment now) {
        abandoned.release(tuning.slice());
        hearSelf(now);
        if (recovery.isOpen()) {
            masters.dropSurplus(localLocks::isAsking).forEach(resource -> outbox.send(Rendezvous.directoryOf(
                    resource, recovery.roster().members().keySet()), new PeerMessage.Remove(resource)));
            hearSelf(now);
        }
        if (hasBulkWork()) {
            slicing = true;
            outbox.add(new LockEffect.WakeAt(now.plus(SLICE_INTERVAL), new SliceDue()));
        }
    }

    private void install(Epoch epoch, Moment now) {
        unopened.clear();
        early.keySet().removeIf(number -> number < epoch.number());
        dormancy.install(epoch.mayGrant());
        followDormancy();
        recovery.install(epoch);
        kernel.ifPresent(control -> control.install(now));
        rollCall.install(now);
        deadlocks.interrupt();
        if (!epoch.quorate()) {
            clients.quorumLost();
        }
        var waiting = early.remove(epoch.number());
        if (waiting != null) {
            waiting.forEach(heard -> hear(heard, now));
        }
    }

    private void hear(Heard heard, Moment now) {
        if (heard.epoch() > recovery.epoch()) {
            early.computeIfAbsent(heard.epoch(), _ -> new ArrayList<>()).add(heard);
            return;
        }
        if (heard.epoch() < recovery.epoch() || !recovery.roster().has(heard.from())) {
            return;
        }
        switch (heard.message()) {
            case PeerMessage.Here here -> recovery.heard(heard.from(), here);
            case PeerMessage.Report report -> recovery.heard(heard.from(), report);
            case PeerMessage.Ready() -> recovery.heardReady(heard.from());
            // A lockspace of the kernel can run without quorum.
            case PeerMessage.Range range -> act(heard.from(), range, now);
            case PeerMessage.Lookup _, PeerMessage.Master _, PeerMessage.Remove _, PeerMessage.Operate _,
                    PeerMessage.Answer _, PeerMessage.Blocking _, PeerMessage.NotMaster _, PeerMessage.Spaces _,
                    PeerMessage.Extension _ -> {
                if (recovery.isOpen()) {
                    act(heard.from(), heard.message(), now);
                } else {
                    unopened.add(heard);
                }
            }
        }
        if (recovery.isOpen() && !unopened.isEmpty()) {
            var waiting = List.copyOf(unopened);
            unopened.clear();
            waiting.forEach(one -> act(one.from(), one.message(), now));
        }
    }

    private void act(NodeId from, PeerMessage message, Moment now) {
        switch (message) {
            case PeerMessage.Here _, PeerMessage.Report _, PeerMessage.Ready _ ->
                throw new AssertionError("duplicate message: " + message);
            case PeerMessage.Lookup(var resource) -> directory.lookUp(resource, from).ifPresent(master ->
                    outbox.send(from, new PeerMessage.Master(resource, master)));
            case PeerMessage.Master(var resource, var master) -> {
                if (master.equals(outbox.self())) {
                    masters.begin(resource);
                }
                localLocks.mastered(resource, master);
            }
            case PeerMessage.Remove(var resource) -> directory.remove(resource, from);
            case PeerMessage.Operate asked -> operate(from, asked);
            case PeerMessage.Answer answer -> localLocks.answered(from, answer);
            case PeerMessage.Blocking(var lock, var mode) -> localLocks.blocks(lock, mode);
            case PeerMessage.NotMaster(var lock, var turn) -> localLocks.notMaster(from, lock, turn);
            case PeerMessage.Spaces(var open) -> recovery.spaces(from, open);
            case PeerMessage.Ping() -> outbox.send(from, new PeerMessage.Pong());
            case PeerMessage.Pong() -> rollCall.pingAnswered(from, now);
            case PeerMessage.Purge(var lockspace, var pid) -> abandoned.purge(lockspace, pid);
            case PeerMessage.Survey(var lockspace) -> deadlocks.answer(from, lockspace);
            case PeerMessage.Surveyed part -> deadlocks.heard(from, part);
            case PeerMessage.Deadlocked(var number, var turn) ->
                localLocks.find(number).ifPresent(lock -> localLocks.abort(lock, turn, LockStatus.EDEADLK));
            case PeerMessage.Range(var lockspace, var range) ->
                kernel.ifPresent(control -> control.on(new KernelEvent.RangeHeard(from, lockspace, range), now));
        }
    }

    private void operate(NodeId from, PeerMessage.Operate asked) {
        var resource = asked.resource();
        if (asked.isDirect() && !masters.has(resource)
                && Rendezvous.directoryOf(resource, recovery.roster().members().keySet()).equals(outbox.self())
                && directory.assign(resource, outbox.self())) {
            masters.begin(resource);
        }
        masters.operate(from, asked);
    }

    private void ask(Asked asked, Moment now) {
        long client = asked.client();
        long request = asked.request();
        if (ArgumentRules.lacksLockspace(asked.asked())) {
            outbox.add(new LockEffect.Refuse(client, request, new Refused("EINVAL", "the request names no lockspace")));
        } else if (!lockspaces.permits(clients.userOf(client), asked.asked())) {
            outbox.add(new LockEffect.Refuse(client, request, new Refused("EACCES", "permission denied",
                    "only root may do this; others may lock where dlm_tool join -m allows it")));
        } else if (kernel.isEmpty() || !kernel.get().refuses(asked)) {
            serve(asked, now);
        }
    }

    private void serve(Asked asked, Moment now) {
        long client = asked.client();
        long request = asked.request();
        switch (asked.asked()) {
            case DlmRequest.OpenLockspace open -> clients.open(client, request, open);
            case DlmRequest.CloseLockspace close -> clients.close(client, request, close);
            case DlmRequest.Lock lock -> clients.lock(client, request, lock, now);
            case DlmRequest.Convert convert -> clients.convert(client, request, convert, now);
            case DlmRequest.Unlock unlock -> clients.unlock(client, request, unlock);
            case DlmRequest.OrphansQuery(var lockspace) -> clients.orphans(client, request, lockspace);
            case DlmRequest.Purge(var lockspace) -> purge(asked, new DlmRequest.PurgeProcess(lockspace, 0, 0));
            case DlmRequest.PurgeProcess purge -> purge(asked, purge);
            case DlmRequest.CreateLockspace create -> clients.create(client, request, create);
            case DlmRequest.ReleaseLockspace release -> clients.release(client, request, release);
            case DlmRequest.AttachLockspace(var name) -> {
                if (clients.require(client, request, name)) {
                    clients.open(client, request, new DlmRequest.OpenLockspace(name, false));
                }
            }
            case DlmRequest.JoinTransaction(var number, var transaction) ->
                clients.withLock(client, request, number, lock -> deadlocks.assign(lock, transaction));
            case DlmRequest.CancelDeadlocked(var number) -> clients.withLock(client, request, number,
                    lock -> localLocks.abort(lock, lock.turn, LockStatus.EDEADLK));
            case DlmRequest.CheckDeadlocks(var lockspace) -> {
                if (clients.require(client, request, lockspace)) {
                    deadlocks.request(lockspace);
                    outbox.answer(client, request, new DlmReply.Done());
                }
            }
            case DlmRequest.WatchQuorum() -> clients.watchQuorum(client, request);
            case DlmRequest.LockspacesQuery() -> outbox.answer(client, request, lockspaces());
            case DlmRequest.LocksQuery(var lockspace, var mastered) ->
                outbox.answer(client, request, locks(lockspace, mastered, 0));
            case DlmRequest.MoreLocksQuery(var lockspace, var mastered, var skip) ->
                outbox.answer(client, request, locks(lockspace, mastered, Math.max(0, skip)));
        }
    }

    private void purge(Asked asked, DlmRequest.PurgeProcess purge) {
        var other = recovery.roster().nodes().stream().filter(node -> node.number() == purge.node()).findAny();
        if (purge.node() == 0 || purge.node() == outbox.self().number()) {
            abandoned.purge(purge.lockspace(), purge.pid());
        } else if (other.filter(recovery::hasHeard).isPresent() && lockspaces.exists(purge.lockspace())) {
            outbox.send(other.get(), new PeerMessage.Purge(purge.lockspace(), purge.pid()));
        } else {
            outbox.add(new LockEffect.Refuse(asked.client(), asked.request(), new Refused("EINVAL",
                    "cannot purge orphans on node " + purge.node() + " from here", "purge them on that node")));
            return;
        }
        outbox.answer(asked.client(), asked.request(), new DlmReply.Done());
    }

    private DlmReply lockspaces() {
        return new DlmReply.Lockspaces(lockspaces.names().stream().map(name -> new DlmReply.Lockspace(name,
                recovery.membersOf(name).stream().map(NodeId::number).toList(), recovery.epoch(),
                recovery.isOpen() && recovery.isQuorate(),
                recovery.waitsFor().stream().map(NodeId::number).toList())).toList());
    }

    private DlmReply locks(String lockspace, boolean mastered, int skip) {
        var own = localLocks.all().stream().filter(lock -> lock.resource.lockspace().equals(lockspace))
                .map(lock -> new DlmReply.LockLine(lock.number, outbox.self().number(),
                        lock.master == null ? 0 : lock.master.number(), lock.resource, lock.granted,
                        lock.isAsking() ? lock.mode : LockMode.IV, lock.client == LocalLock.NOBODY, lock.pid,
                        lock.value.hex(), lock.value.sequence(), lock.flags.bits()));
        var all = mastered ? Stream.concat(own, masters.othersLocks(lockspace)) : own;
        return new DlmReply.Locks(all.skip(skip).limit(DlmReply.Locks.PAGE).toList());
    }

    private void sweep() {
        sweeping = false;
        masters.sweep();
    }

    /** The answer for cmand. It looks at the locks only while another dlmd is silent. */
    public Pulse.Waits waits(PulseQuestion question) {
        return new Pulse.Waits(question.silent().stream().filter(node -> holdsUpALock(node)
                || kernel.isPresent() && kernel.get().isHeldUpBy(node)).toList(), rollCall.absent(), false);
    }

    private boolean holdsUpALock(NodeId node) {
        var dlmds = recovery.roster().members().keySet();
        return recovery.isQuorate() && dlmds.contains(node) && (masters.isBlockedBy(node) || localLocks.all().stream()
                .filter(lock -> lock.phase != LocalLock.Phase.IDLE).anyMatch(lock -> !recovery.isOpen()
                        || node.equals(lock.master == null ? Rendezvous.directoryOf(lock.resource, dlmds)
                                : lock.master)));
    }

    /** The lockspaces in use on this node, sorted. Cheap enough to ask after each event. */
    public List<String> lockspacesInUse() {
        return recovery.spacesHere();
    }

    /** Whether this dlmd has what no other node must be given. */
    boolean holdsState() {
        return !lockspaces.names().isEmpty();
    }

    List<LocalLock> orphans(String lockspace) {
        return abandoned.orphans(lockspace);
    }

    int locksHere() {
        return localLocks.all().size();
    }

    /** Whether a user may take locks in any lockspace of this node. */
    public boolean admits(UserClass user) {
        return lockspaces.anyAdmits(user);
    }

    /** Whether a program may still rely on a lock of this node. */
    public boolean hasLocksInUse() {
        return localLocks.all().stream().anyMatch(lock -> !lock.isBeingUnlocked());
    }
}
