package org.quorate.ccsd.nodeagent;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Gives the members a rest between two rounds of one kind, however often users other than root ask. Root's rounds do
 * not pass through here, so they never wait.
 *
 * @param <T> the result of a round
 */
public final class SparingRounds<T> {
    private final Duration rest;
    private T last;
    private long restUntil = System.nanoTime();

    /** No round has been made yet. */
    public SparingRounds(Duration rest) {
        this.rest = rest;
    }

    /** The last result during the rest, and else that of a new round. */
    public synchronized T recent(Supplier<T> round) {
        if (System.nanoTime() - restUntil >= 0) {
            last = fresh(round);
        }
        return last;
    }

    /** The result of a new round, which waits for the end of the rest. */
    public synchronized T fresh(Supplier<T> round) {
        for (long left = restUntil - System.nanoTime(); left > 0; left = restUntil - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        T result = round.get();
        restUntil = System.nanoTime() + rest.toNanos();
        return result;
    }
}
