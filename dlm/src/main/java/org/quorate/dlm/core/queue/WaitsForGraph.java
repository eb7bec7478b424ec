package org.quorate.dlm.core.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.dlm.core.message.TransactionLock;

/**
 * Finds deadlocks between transactions. A queued lock waits for the transactions that hold conflicting modes and for
 * the lock ahead of it; a transaction waits for all its queued locks.
 */
public final class WaitsForGraph {
    private static final Comparator<TransactionLock> QUEUE_ORDER = Comparator
            .comparing((TransactionLock lock) -> lock.granted() == LockMode.IV)
            .thenComparingLong(TransactionLock::ticket);

    /** The highest transaction id loses, so that every node picks the same victim from a cycle. */
    private static final Comparator<TransactionLock> VICTIM_ORDER =
            Comparator.comparing(TransactionLock::transaction, Long::compareUnsigned);

    /** By resource, the locks that hold more than NL. */
    private final Map<LockResource, List<TransactionLock>> holders = new LinkedHashMap<>();
    /** By transaction, its queued locks. */
    private final Map<Long, List<TransactionLock>> queued = new TreeMap<>();
    /** For each queued lock that may not overtake, the nearest such lock ahead of it. */
    private final Map<TransactionLock, TransactionLock> ahead = new LinkedHashMap<>();
    /** Queued locks from which no cycle can be reached, and victims. */
    private final Set<TransactionLock> settled = new LinkedHashSet<>();
    /** The locks chosen so far. */
    private final Set<TransactionLock> victims = new LinkedHashSet<>();

    private WaitsForGraph(Collection<TransactionLock> locks) {
        var last = new LinkedHashMap<LockResource, TransactionLock>();
        for (var lock : locks.stream().sorted(QUEUE_ORDER).toList()) {
            if (lock.granted().number() > LockMode.NL.number()) {
                holders.computeIfAbsent(lock.resource(), _ -> new ArrayList<>()).add(lock);
            }
            if (lock.waits() && !lock.flags().has(LockFlag.NOQUEUE)) {
                queued.computeIfAbsent(lock.transaction(), _ -> new ArrayList<>()).add(lock);
                if (!lock.flags().hasAny(LockFlag.NOORDER, LockFlag.EXPEDITE)) {
                    ahead.put(lock, last.put(lock.resource(), lock));
                }
            }
        }
    }

    /** The requests to cancel so that no cycle is left. Each is on a cycle; those that only wait for one are spared. */
    public static List<TransactionLock> victims(Collection<TransactionLock> locks) {
        var graph = new WaitsForGraph(locks);
        graph.queued.values().forEach(waiting -> waiting.forEach(lock -> {
            while (!graph.settled.contains(lock)) {
                graph.search(lock);
            }
        }));
        return List.copyOf(graph.victims);
    }

    /** Searches depth first until the start is settled or one cycle is broken. Chains can be too long to recurse. */
    private void search(TransactionLock start) {
        var path = new LinkedHashMap<TransactionLock, Iterator<TransactionLock>>();
        path.put(start, successors(start));
        while (!path.isEmpty()) {
            var rest = path.lastEntry().getValue();
            if (!rest.hasNext()) {
                settled.add(path.pollLastEntry().getKey());
                continue;
            }
            var next = rest.next();
            if (path.containsKey(next)) {
                breakCycle(path.keySet().stream().dropWhile(lock -> !lock.equals(next)).toList());
                return;
            }
            if (!settled.contains(next)) {
                path.put(next, successors(next));
            }
        }
    }

    /** Cancelling a lock that merely stands in a queue would only let the one behind it close the cycle again. */
    private void breakCycle(List<TransactionLock> cycle) {
        var blocking = new ArrayList<TransactionLock>();
        var before = cycle.getLast();
        for (var lock : cycle) {
            if (blockers(before).contains(lock.transaction())) {
                blocking.add(lock);
            }
            before = lock;
        }
        var victim = Collections.max(blocking, VICTIM_ORDER);
        victims.add(victim);
        settled.add(victim);
    }

    private Iterator<TransactionLock> successors(TransactionLock lock) {
        var next = new ArrayList<TransactionLock>();
        blockers(lock).forEach(transaction -> next.addAll(queued.getOrDefault(transaction, List.of())));
        var before = ahead.get(lock);
        while (victims.contains(before)) {
            before = ahead.get(before);
        }
        if (before != null) {
            next.add(before);
        }
        return next.iterator();
    }

    private List<Long> blockers(TransactionLock lock) {
        var alternative = lock.flags().has(LockFlag.ALTPR) ? LockMode.PR
                : lock.flags().has(LockFlag.ALTCW) ? LockMode.CW : lock.requested();
        return holders.getOrDefault(lock.resource(), List.of()).stream()
                .filter(holder -> holder.transaction() != lock.transaction()
                        && !holder.granted().isCompatibleWith(lock.requested())
                        && !holder.granted().isCompatibleWith(alternative))
                .map(TransactionLock::transaction).toList();
    }
}
