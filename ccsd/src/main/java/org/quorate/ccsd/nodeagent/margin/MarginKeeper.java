package org.quorate.ccsd.nodeagent.margin;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.margin.Margin;
import org.quorate.margin.MarginBook;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's peaks. Any thread may add and read, from memory. Only a thread of its own touches the disk. */
final class MarginKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(MarginKeeper.class);
    /** The least time between two writes. */
    private static final Duration REST = Duration.ofSeconds(2);
    /** How long a peak that is not notable may wait for the disk, and a failed write for the next. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Store store;
    /** Guarded by this, as are the fields below. */
    private final MarginBook book = new MarginBook();
    private boolean unwritten;
    /** The {@link System#nanoTime} of the next write, while there is something unwritten. */
    private long dueAt;
    private long restUntil = System.nanoTime();
    private boolean closed;

    /** The lasting copy. */
    interface Store {
        List<Margin> read() throws IOException;

        void write(List<Margin> margins) throws IOException;
    }

    MarginKeeper(Store store) {
        this.store = store;
    }

    void start() {
        // A virtual thread would hang together with its carrier.
        Thread.ofPlatform().daemon().name("margins").start(this::work);
    }

    synchronized void add(List<Margin> peaks) {
        peaks.forEach(book::add);
        book.trim(System.currentTimeMillis());
        writeWithin(peaks.stream().anyMatch(Margin::isNotable) ? Duration.ZERO : PATIENCE);
    }

    synchronized List<Margin> all() {
        return book.all();
    }

    private synchronized void writeWithin(Duration time) {
        long now = System.nanoTime();
        long at = now + Math.max(time.toNanos(), restUntil - now);
        dueAt = unwritten && dueAt - at < 0 ? dueAt : at;
        unwritten = true;
        notifyAll();
    }

    private void work() {
        try {
            restore(store.read());
        } catch (IOException unreadable) {
            LOG.warn("{}: the record of margins begins anew: {}", store, unreadable.getMessage());
        }
        try {
            for (boolean failing = false; awaitDue();) {
                failing = !write(failing);
            }
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    /** What has come meanwhile is added last, since it has the newer limits. */
    private synchronized void restore(List<Margin> stored) {
        var fresh = book.all();
        stored.forEach(book::add);
        fresh.forEach(book::add);
        book.trim(System.currentTimeMillis());
    }

    /** Returns false at the end. */
    private synchronized boolean awaitDue() throws InterruptedException {
        while (!closed && (!unwritten || dueAt - System.nanoTime() > 0)) {
            wait(unwritten ? Math.max(1, (dueAt - System.nanoTime()) / 1_000_000) : 0);
        }
        unwritten = false;
        restUntil = System.nanoTime() + REST.toNanos();
        return !closed;
    }

    private boolean write(boolean failedBefore) {
        try {
            store.write(all());
            return true;
        } catch (IOException failed) {
            if (!failedBefore) {
                LOG.warn("{}: cannot write, so a reboot would lose the latest margins: {}", store, failed.getMessage());
            }
            writeWithin(PATIENCE);
            return false;
        }
    }

    /** It does not wait, and begins no write that the end of the process would cut short. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
