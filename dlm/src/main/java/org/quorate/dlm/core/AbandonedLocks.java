package org.quorate.dlm.core;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;

/** Locks without a client. Persistent ones are kept as orphans; the rest are released in slices, so nobody stalls. */
final class AbandonedLocks {
    private final LocalLocks localLocks;
    /** Granted persistent locks without a client, by resource and number; no inner map is empty. */
    private final Map<LockResource, SortedMap<Long, LocalLock>> orphans = new LinkedHashMap<>();
    /** Locks that are yet to be released; none is an orphan. */
    private final ArrayDeque<LocalLock> releasing = new ArrayDeque<>();

    AbandonedLocks(LocalLocks localLocks) {
        this.localLocks = localLocks;
    }

    /** Takes a lock away from its client; {@code mayPersist}: it becomes an orphan if it asked for that. */
    void add(LocalLock lock, boolean mayPersist) {
        lock.client = LocalLock.NOBODY;
        lock.request = 0;
        lock.thenRequest = 0;
        lock.persistent &= mayPersist && lock.granted != LockMode.IV && !lock.isBeingUnlocked();
        if (lock.persistent) {
            orphans.computeIfAbsent(lock.resource, _ -> new TreeMap<>()).put(lock.number, lock);
            localLocks.abort(lock, lock.turn, LockStatus.ECANCEL);
        } else {
            releasing.add(lock);
        }
    }

    /** A lock is adopted, or has ended. */
    void remove(LocalLock lock) {
        orphans.computeIfPresent(lock.resource, (_, locks) -> {
            locks.remove(lock.number);
            return locks.isEmpty() ? null : locks;
        });
    }

    Collection<LocalLock> orphans(LockResource resource) {
        return orphans.getOrDefault(resource, Collections.emptySortedMap()).values();
    }

    List<LocalLock> orphans(String lockspace) {
        return orphans.values().stream().flatMap(locks -> locks.values().stream())
                .filter(lock -> lock.resource.lockspace().equals(lockspace)).toList();
    }

    /** Gives up the orphans of a process; 0 stands for all. */
    void purge(String lockspace, int pid) {
        for (var lock : orphans(lockspace)) {
            if (pid == 0 || lock.pid == pid) {
                remove(lock);
                add(lock, false);
            }
        }
    }

    boolean isReleasing() {
        return !releasing.isEmpty();
    }

    /** Releases up to so many locks. The newest go first, so that a small client does not wait behind a large one. */
    void release(int most) {
        for (int i = 0; i < most && isReleasing(); i++) {
            localLocks.release(releasing.removeLast());
        }
    }
}
