package org.quorate.dlm.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockMode;
import org.quorate.dlm.core.LocalLock.Phase;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.LockEvent.Asked;
import org.quorate.dlm.core.state.LockEvent.ClientGone;
import org.quorate.dlm.core.state.LockEvent.EpochInstalled;
import org.quorate.dlm.core.state.LockEvent.Heard;
import org.quorate.dlm.core.state.LockEvent.LookDue;
import org.quorate.dlm.core.state.LockEvent.NodeFenced;
import org.quorate.dlm.core.state.LockEvent.StateHeld;
import org.quorate.dlm.core.state.LockEvent.SweepDue;
import org.quorate.dlm.core.state.LockEvent.TimePassed;
import org.quorate.dlm.core.state.LockEvent.Told;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.time.Moment;

/** The lock daemon of one node: clients' requests and other dlmds' messages come in, answers and messages go out. */
public final class LockDaemon {
    private final Outbox outbox;
    private final Directory directory;
    private final Masters masters;
    private final LocalLocks localLocks;
    private final Clients clients;
    private final Recovery recovery;
    private final RollCall rollCall;
    private final Duration keptUnused;
    /** Messages by epoch number, in arrival order; only of epochs later than the current one. */
    private final Map<Long, List<Heard>> early = new LinkedHashMap<>();
    /** Lock traffic of this epoch that waits for recovery; empty between events once that is finished. */
    private final List<Heard> unopened = new ArrayList<>();
    /** The sorted lockspaces in use here, as last passed to {@link Recovery}. */
    private List<String> spaces = List.of();
    /** Whether a SweepDue timer is pending; there is at most one. */
    private boolean sweeping;

    /**
     * The lock daemon of this node.
     *
     * @param tuning {@link Tuning#of} in production
     */
    public LockDaemon(NodeId self, Tuning tuning) {
        var victims = new UnfencedNodes();
        var unanswered = new PendingRequests();
        outbox = new Outbox(self);
        directory = new Directory(victims);
        masters = new Masters(outbox, victims);
        localLocks = new LocalLocks(outbox, unanswered, masters::has, lock -> clients().forget(lock));
        clients = new Clients(outbox, localLocks);
        recovery = new Recovery(outbox, victims, directory, masters, localLocks, tuning.part());
        rollCall = new RollCall(outbox, recovery, unanswered, localLocks, tuning.round());
        keptUnused = tuning.keptUnused();
    }

    private Clients clients() {
        return clients;
    }

    /** Takes one event; gives back what is to be done, in this order. */
    public List<LockEffect> on(LockEvent event, Moment now) {
        switch (event) {
            case EpochInstalled(var epoch) -> install(epoch);
            case NodeFenced(var node, var through) -> recovery.settle(node, through);
            case StateHeld(var number) -> clients.stateHeld(number);
            case Heard heard -> hear(heard);
            case Asked asked -> ask(asked, now);
            case ClientGone(var client) -> clients.gone(client);
            case TimePassed(var lock, var turn) ->
                localLocks.find(lock).filter(known -> known.turn == turn).ifPresent(localLocks::timeOut);
            case SweepDue() -> sweep();
            case Told(var epoch, var from, GroupMessage.Present said) when epoch == recovery.epoch() ->
                rollCall.heard(from, said, now);
            case Told _ -> { /* of an epoch that is over */ }
            case LookDue(var number) -> rollCall.look(number, now);
        }
        settleDown(now);
        return outbox.drain();
    }

    /** Hears out what the node says to itself, and tells others what changed on the way. */
    private void settleDown(Moment now) {
        for (var next = outbox.nextToSelf(); next.isPresent(); next = outbox.nextToSelf()) {
            hear(new Heard(outbox.self(), recovery.epoch(), next.get()));
        }
        clients.holdStateIfNeeded();
        clients.changedSpaces().filter(open -> !open.equals(spaces)).ifPresent(open -> {
            spaces = open;
            recovery.spacesChanged(open);
            settleDown(now);
        });
        if (!sweeping && !masters.names().isEmpty()) {
            sweeping = true;
            outbox.add(new LockEffect.WakeAt(now.plus(keptUnused), new SweepDue()));
        }
        assert !recovery.isOpen() || unopened.isEmpty() : "lock traffic is left waiting after recovery";
        rollCall.keepLooking(now);
    }

    private void install(Epoch epoch) {
        unopened.clear();
        early.keySet().removeIf(number -> number < epoch.number());
        recovery.install(epoch);
        rollCall.install();
        var waiting = early.remove(epoch.number());
        if (waiting != null) {
            waiting.forEach(this::hear);
        }
    }

    private void hear(Heard heard) {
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
            case PeerMessage.Lookup _, PeerMessage.Master _, PeerMessage.Remove _, PeerMessage.Operate _,
                    PeerMessage.Answer _, PeerMessage.Blocking _, PeerMessage.NotMaster _, PeerMessage.Spaces _ -> {
                unopened.add(heard);
            }
        }
        if (recovery.isOpen() && !unopened.isEmpty()) {
            var waiting = List.copyOf(unopened);
            unopened.clear();
            waiting.forEach(one -> act(one.from(), one.message()));
        }
    }

    private void act(NodeId from, PeerMessage message) {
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
            case PeerMessage.Operate asked -> masters.operate(from, asked);
            case PeerMessage.Answer answer -> localLocks.answered(from, answer);
            case PeerMessage.Blocking(var lock, var mode) -> localLocks.blocks(lock, mode);
            case PeerMessage.NotMaster(var lock, var turn) -> localLocks.notMaster(from, lock, turn);
            case PeerMessage.Spaces(var open) -> recovery.spaces(from, open);
        }
    }

    private void ask(Asked asked, Moment now) {
        long client = asked.client();
        long request = asked.request();
        switch (asked.asked()) {
            case DlmRequest.OpenLockspace open -> clients.open(client, request, open);
            case DlmRequest.CloseLockspace close -> clients.close(client, request, close);
            case DlmRequest.Lock lock -> clients.lock(client, request, lock, now);
            case DlmRequest.Convert convert -> clients.convert(client, request, convert, now);
            case DlmRequest.Unlock unlock -> clients.unlock(client, request, unlock);
            case DlmRequest.OrphansQuery(var lockspace) -> clients.orphans(client, request, lockspace);
            case DlmRequest.Purge(var lockspace) -> clients.purge(client, request, lockspace);
            case DlmRequest.LockspacesQuery() -> outbox.answer(client, request, lockspaces());
            case DlmRequest.LocksQuery(var lockspace, var mastered) ->
                outbox.answer(client, request, locks(lockspace, mastered));
        }
    }

    private DlmReply lockspaces() {
        return new DlmReply.Lockspaces(spaces.stream().map(name -> new DlmReply.Lockspace(name,
                recovery.membersOf(name).stream().map(NodeId::number).toList(), recovery.epoch(),
                recovery.isOpen() && recovery.isQuorate(),
                recovery.waitsFor().stream().map(NodeId::number).toList())).toList());
    }

    private DlmReply locks(String lockspace, boolean mastered) {
        var lines = new ArrayList<DlmReply.LockLine>();
        for (var lock : localLocks.all()) {
            if (lock.resource.lockspace().equals(lockspace)) {
                boolean asks = lock.phase != Phase.IDLE && lock.kind != PeerMessage.Kind.UNLOCK;
                lines.add(new DlmReply.LockLine(lock.number, outbox.self().number(),
                        localLocks.masterOf(lock.resource).map(NodeId::number).orElse(0), lock.resource, lock.granted,
                        asks ? lock.mode : LockMode.IV, lock.client == LocalLock.NOBODY));
            }
        }
        if (mastered) {
            masters.othersLocks(lockspace).forEach(known -> lines.add(new DlmReply.LockLine(known.id().number(),
                    known.id().node().number(), outbox.self().number(), known.resource(), known.granted(),
                    known.requested(), false)));
        }
        return new DlmReply.Locks(lines);
    }

    private void sweep() {
        sweeping = false;
        if (recovery.isOpen()) {
            masters.sweep(localLocks::isAsking).forEach(resource -> outbox.send(Rendezvous.directoryOf(
                    resource, recovery.roster().members().keySet()), new PeerMessage.Remove(resource)));
        }
    }

    /** Whether this dlmd has what no other node must be given. */
    boolean holdsState() {
        return !localLocks.isEmpty() || !spaces.isEmpty();
    }

    List<LocalLock> orphans(String lockspace) {
        return localLocks.orphans(lockspace);
    }

    int locksHere() {
        return localLocks.all().size();
    }

    /** Whether a program may still rely on a lock of this node. */
    public boolean hasLocksInUse() {
        return localLocks.all().stream().anyMatch(lock -> !lock.isBeingUnlocked());
    }
}
