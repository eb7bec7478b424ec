package org.quorate.dlm.core;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockStatus;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.time.Moment;

/** The time limits of operations with TIMEOUT. They share a timer, so an operation that ends leaves nothing behind. */
final class Deadlines {
    private final Outbox outbox;
    private final LocalLocks localLocks;
    /** The limits, earliest first; at most one a lock. */
    private final TreeSet<Deadline> pending = new TreeSet<>(
            Comparator.comparing(Deadline::when).thenComparingLong(deadline -> deadline.lock().number));
    /** The same limits by lock number. */
    private final Map<Long, Deadline> byLock = new LinkedHashMap<>();
    /** The moments of the timers that are set; the first is not after the first limit. */
    private final TreeSet<Moment> timers = new TreeSet<>();

    private record Deadline(Moment when, LocalLock lock, int turn) {}

    Deadlines(Outbox outbox, LocalLocks localLocks) {
        this.outbox = outbox;
        this.localLocks = localLocks;
    }

    /** A lock has begun an operation; the limit of its previous one no longer applies. */
    void begun(LocalLock lock, int centis, Moment now) {
        forget(lock);
        if (lock.flags.has(LockFlag.TIMEOUT)) {
            var deadline = new Deadline(now.plus(Duration.ofMillis(10L * Math.max(0, centis))), lock, lock.turn);
            pending.add(deadline);
            byLock.put(lock.number, deadline);
            setTimer();
        }
    }

    void forget(LocalLock lock) {
        var deadline = byLock.remove(lock.number);
        if (deadline != null) {
            pending.remove(deadline);
        }
    }

    void passed(Moment until) {
        timers.remove(until);
        while (!pending.isEmpty() && !until.isBefore(pending.first().when())) {
            var deadline = pending.first();
            forget(deadline.lock());
            localLocks.abort(deadline.lock(), deadline.turn(), LockStatus.ETIMEDOUT);
        }
        setTimer();
    }

    private void setTimer() {
        if (!pending.isEmpty() && (timers.isEmpty() || pending.first().when().isBefore(timers.first()))) {
            var when = pending.first().when();
            timers.add(when);
            outbox.add(new LockEffect.WakeAt(when, new LockEvent.TimePassed(when)));
        }
    }
}
