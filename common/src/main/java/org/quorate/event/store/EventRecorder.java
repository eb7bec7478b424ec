package org.quorate.event.store;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Recorded;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.quorate.system.Version;

/**
 * Takes events for this node's record, from any thread of a process of root. It never fails and never waits for a
 * disk; what cannot be recorded is dropped. It has a thread only while events wait, so it needs no closing.
 */
public final class EventRecorder {
    /** Events that may wait. Those of services may use all but {@link #RESERVED} places. */
    static final int MOST_WAITING = 8192;
    private static final int RESERVED = 512;
    /** Gathers the events of a burst into one batch, and leaves the processor to the burst's own work. */
    private static final Duration GATHERING = Duration.ofMillis(50);
    private static final Duration BEFORE_RESET = Duration.ofMillis(100);

    private final EventSpool spool;
    /** Keeps the batches in order, and makes {@link #flush} wait for one that is under way. */
    private final ReentrantLock writing = new ReentrantLock();
    /** The events for the next batch. While there are any, a thread is about to take them. Guarded by this. */
    private List<Recorded> waiting = new ArrayList<>();

    public EventRecorder(Paths paths) {
        spool = new EventSpool(paths);
    }

    /** Records an event with the present time, and returns at once. */
    public synchronized void record(ClusterEvent event) {
        if (waiting.isEmpty()) {
            Thread.ofVirtual().name("events").start(() -> {
                LockSupport.parkNanos(GATHERING.toNanos());
                flush();
            });
        }
        if (waiting.size() < MOST_WAITING - (Series.of(event) == Series.SERVICES ? RESERVED : 0)) {
            waiting.add(new Recorded("", System.currentTimeMillis(), event));
        }
    }

    /** Records an event so that it outlasts this process: for a command, or a daemon that is about to end. */
    public void recordNow(ClusterEvent event) {
        record(event);
        flush();
    }

    /** Records the start of the calling daemon. */
    public void recordStart(String daemon) {
        String boot;
        try {
            boot = Boot.ofUserSpace();
        } catch (IOException noProc) {
            boot = "";
        }
        record(new ClusterEvent.DaemonStarted(daemon, Version.NUMBER, boot));
    }

    /** Records an event just before the machine is reset. ccsd gets a moment to store it and to send its copies. */
    public void recordLast(ClusterEvent event) {
        recordNow(event);
        try {
            Thread.sleep(BEFORE_RESET);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the waiting events into the spool. */
    public void flush() {
        writing.lock();
        try {
            var batch = take();
            if (!batch.isEmpty()) {
                spool.add(batch);
            }
        } catch (IOException | IllegalArgumentException unrecordable) {
            // The caller is not root, or /run is full. No work may fail for the sake of its record.
        } finally {
            writing.unlock();
        }
    }

    private synchronized List<Recorded> take() {
        var batch = waiting;
        waiting = new ArrayList<>();
        return batch;
    }
}
