package org.quorate.dlm.core;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The state of a node that has no lock in an epoch that grants none. Such a node needs no watchdog.
 *
 * <p>A request that was under way when granting ended counts as a lock, as its master may have granted it.
 */
final class Dormancy {
    private final LocalLocks localLocks;
    /** Whether the present epoch forbids granting. */
    private boolean barred = true;
    /** The locks from before that, except some that have ended; empty unless {@link #barred}. */
    private final Deque<LocalLock> remaining = new ArrayDeque<>();

    Dormancy(LocalLocks localLocks) {
        this.localLocks = localLocks;
    }

    void install(boolean mayGrant) {
        if (mayGrant) {
            remaining.clear();
        } else if (!barred) {
            remaining.addAll(localLocks.all());
        }
        barred = !mayGrant;
    }

    boolean isReached() {
        while (!remaining.isEmpty() && hasEnded(remaining.getFirst())) {
            remaining.removeFirst();
        }
        return barred && remaining.isEmpty();
    }

    private boolean hasEnded(LocalLock lock) {
        return lock.isBeingUnlocked() || localLocks.find(lock.number).isEmpty();
    }
}
