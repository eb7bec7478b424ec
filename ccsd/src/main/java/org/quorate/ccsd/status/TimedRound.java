package org.quorate.ccsd.status;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Questions that run side by side, and share one time limit. */
public final class TimedRound {
    private final long deadline;

    /** Begins the time. */
    public TimedRound(Duration limit) {
        deadline = System.nanoTime() + limit.toNanos();
    }

    /** Asks a question on a thread of its own. */
    public <T> Future<T> start(Callable<T> question) {
        var task = new FutureTask<>(question);
        Thread.ofVirtual().name("readiness").start(task);
        return task;
    }

    /** Empty if it has failed or is late. */
    public <T> Optional<T> result(Future<T> answer) {
        try {
            return Optional.of(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException unanswered) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
