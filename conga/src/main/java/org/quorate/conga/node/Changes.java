package org.quorate.conga.node;

import java.time.Duration;

/** A counter of changes that threads can wait for. A slow reader skips changes, so nothing queues up. */
public final class Changes {
    private long count;

    public synchronized long count() {
        return count;
    }

    public synchronized void signal() {
        count++;
        notifyAll();
    }

    /** Waits for a change after the one seen, and returns whether there was one. */
    public synchronized boolean await(long seen, Duration limit) throws InterruptedException {
        if (count == seen) {
            wait(limit.toMillis());
        }
        return count != seen;
    }
}
