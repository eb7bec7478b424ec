package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockMode;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.TransactionLock;
import org.quorate.dlm.core.queue.WaitsForGraph;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * Searches the cluster for deadlocks between transactions, without stopping it. All nodes are surveyed twice, and only
 * locks that are the same in both surveys count: they all existed at once, so a cycle among them is real.
 */
final class DeadlockSearch {
    private final Outbox outbox;
    private final Recovery recovery;
    private final LocalLocks localLocks;
    private final Tuning tuning;
    /** The transactions of this node's locks, by lock number; only of locks that exist. */
    private final Map<Long, Long> transactions = new LinkedHashMap<>();
    /** Lockspaces to search, each at most once behind the first, which is being searched while nodes are awaited. */
    private final List<String> wanted = new ArrayList<>();
    /** Nodes that have not finished their answer to the current survey. */
    private final Set<NodeId> awaited = new TreeSet<>();
    /** The answers to the current survey. */
    private Set<TransactionLock> found = new LinkedHashSet<>();
    /** The answers to the first survey, during the second. */
    private Optional<Set<TransactionLock>> first = Optional.empty();
    /** This node's locks that were queued at the last periodic check. */
    private Set<TransactionLock> waitedBefore = Collections.emptySet();
    /** Whether a DeadlockCheckDue timer is pending; there is at most one. */
    private boolean timerSet;

    DeadlockSearch(Outbox outbox, Recovery recovery, LocalLocks localLocks, Tuning tuning) {
        this.outbox = outbox;
        this.recovery = recovery;
        this.localLocks = localLocks;
        this.tuning = tuning;
    }

    /** Assigns a lock to a transaction; 0 for none. */
    void assign(LocalLock lock, long transaction) {
        if (transaction == 0) {
            transactions.remove(lock.number);
        } else {
            transactions.put(lock.number, transaction);
        }
    }

    void request(String lockspace) {
        if (wanted.lastIndexOf(lockspace) < (awaited.isEmpty() ? 0 : 1)) {
            wanted.add(lockspace);
        }
    }

    /** Requests a search wherever a lock has waited since the last check. */
    void check() {
        timerSet = false;
        var waiting = ownLocks().filter(lock -> lock.waits() && !lock.flags().has(LockFlag.NODLCKWT)).toList();
        waiting.stream().filter(waitedBefore::contains).forEach(lock -> request(lock.resource().lockspace()));
        waitedBefore = new LinkedHashSet<>(waiting);
    }

    /** A new epoch: the current search starts over. */
    void interrupt() {
        awaited.clear();
        first = Optional.empty();
    }

    /** Starts the next survey and the timer, if they are needed. */
    void advance(Moment now) {
        // Queues that wait for quorum or fencing are not in their final order.
        if (!wanted.isEmpty() && awaited.isEmpty() && recovery.isSettled()) {
            found = new LinkedHashSet<>();
            awaited.addAll(recovery.roster().nodes());
            awaited.forEach(node -> outbox.send(node, new PeerMessage.Survey(wanted.getFirst())));
        }
        if (!timerSet && !transactions.isEmpty() && tuning.deadlockAfter().isPresent()) {
            timerSet = true;
            outbox.add(new LockEffect.WakeAt(now.plus(tuning.deadlockAfter().get()), new LockEvent.DeadlockCheckDue()));
        }
    }

    void answer(NodeId to, String lockspace) {
        var locks = ownLocks().filter(lock -> lock.resource().lockspace().equals(lockspace)).toList();
        for (int from = 0; from < locks.size(); from += tuning.part()) {
            var part = locks.subList(from, Math.min(locks.size(), from + tuning.part()));
            outbox.send(to, new PeerMessage.Surveyed(part, false));
        }
        outbox.send(to, new PeerMessage.Surveyed(List.of(), true));
    }

    void heard(NodeId from, PeerMessage.Surveyed part) {
        found.addAll(part.locks());
        if (!part.last() || !awaited.remove(from) || !awaited.isEmpty()) {
            return;
        }
        if (first.isEmpty()) {
            first = Optional.of(found);
            return;
        }
        found.retainAll(first.get());
        for (var victim : WaitsForGraph.victims(found)) {
            outbox.add(new LockEffect.DeadlockBroken(victim));
            outbox.send(victim.node(), new PeerMessage.Deadlocked(victim.number(), victim.turn()));
        }
        found.clear();
        first = Optional.empty();
        wanted.removeFirst();
    }

    private Stream<TransactionLock> ownLocks() {
        return transactions.keySet().stream().map(number -> localLocks.find(number).orElseThrow())
                .filter(lock -> lock.client != LocalLock.NOBODY && lock.then == LocalLock.Then.NOTHING)
                .filter(lock -> lock.phase == LocalLock.Phase.IDLE || lock.phase == LocalLock.Phase.QUEUED)
                .map(lock -> new TransactionLock(outbox.self(), lock.number, lock.turn, transactions.get(lock.number),
                        lock.resource, lock.granted, lock.isAsking() ? lock.mode : LockMode.IV, lock.flags,
                        lock.ticket));
    }
}
