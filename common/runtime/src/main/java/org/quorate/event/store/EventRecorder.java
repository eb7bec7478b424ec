package org.quorate.event.store;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Recorded;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.quorate.system.Version;

/**
 * Takes events for this node's record, from any thread of a process of root. It never fails; what cannot be recorded is
 * dropped. Another thread encodes and writes, since even loading a class can hang with a disk. That thread exists only
 * while events wait, so a recorder needs no closing.
 */
public final class EventRecorder {
    /** Events that may wait. Those of services may use all but {@link #RESERVED} places. */
    static final int MOST_WAITING = 8192;
    static final int RESERVED = 512;
    /** Gathers the events of a burst into one batch, and leaves the processor to the burst's own work. */
    private static final Duration GATHERING = Duration.ofMillis(50);
    private static final Duration BEFORE_RESET = Duration.ofMillis(100);
    private static final Duration DAEMONS_LIMIT = Duration.ofMillis(200);
    /** A command has yet to load the encoder. */
    private static final Duration COMMANDS_LIMIT = Duration.ofSeconds(2);

    private final Sink spool;
    private final Duration limit;
    /** The events for the next batch. Guarded by this, like the other two. */
    private List<Recorded> waiting = new ArrayList<>();
    /** Whether a thread is about to take the waiting events, or writes a batch. */
    private boolean writing;
    /** Whether somebody waits for that thread. */
    private boolean hurried;

    /** Where the batches go. */
    interface Sink {
        void add(List<Recorded> batch) throws IOException;
    }

    /** A recorder for a daemon. No call waits longer than a moment. */
    public EventRecorder(Paths paths) {
        this(new EventSpool(paths)::add, DAEMONS_LIMIT);
        // A daemon may later report a disk from which no class can be loaded any more.
        var _ = List.of(ClusterEvent.class.getNestMembers(), Recorded.class);
    }

    EventRecorder(Sink spool, Duration limit) {
        this.spool = spool;
        this.limit = limit;
    }

    /** A recorder for a command, which waits longer for its events to be written. */
    public static EventRecorder ofCommand(Paths paths) {
        return new EventRecorder(new EventSpool(paths)::add, COMMANDS_LIMIT);
    }

    /** Records an event with the present time, and returns at once. */
    public synchronized void record(ClusterEvent event) {
        if (waiting.size() < MOST_WAITING - (event instanceof ClusterEvent.OfService ? RESERVED : 0)) {
            waiting.add(new Recorded("", System.currentTimeMillis(), event));
        }
        if (!writing) {
            try {
                // A virtual thread that hung in loading a class would take a carrier away from all others.
                Thread.ofPlatform().daemon().name("events").start(this::write);
                writing = true;
            } catch (OutOfMemoryError noMoreThreads) {
                // The next event tries again.
            }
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

    /** Records an event just before the machine is reset. It takes a fixed moment, in which ccsd may store it. */
    public synchronized void recordLast(ClusterEvent event) {
        record(event);
        hurry();
        await(BEFORE_RESET, () -> false);
    }

    /** Waits until the waiting events are in the spool, but no longer than this recorder's limit. */
    public synchronized void flush() {
        hurry();
        await(limit, () -> !writing);
    }

    private void hurry() {
        hurried = writing;
        notifyAll();
    }

    private void write() {
        for (var batch = next(); !batch.isEmpty(); batch = next()) {
            try {
                spool.add(batch);
            } catch (IOException | RuntimeException unrecordable) {
                // The caller is not root, or /run is full. No work may fail for the sake of its record.
            }
        }
    }

    /** The next batch; an empty one ends the thread. */
    private synchronized List<Recorded> next() {
        await(GATHERING, () -> hurried || waiting.isEmpty());
        var batch = waiting;
        waiting = new ArrayList<>();
        writing = !batch.isEmpty();
        hurried &= writing;
        notifyAll();
        return batch;
    }

    /** The caller holds the monitor, which is free while it waits. */
    private void await(Duration most, BooleanSupplier done) {
        long end = System.nanoTime() + most.toNanos();
        try {
            for (long left = most.toNanos(); left > 0 && !done.getAsBoolean(); left = end - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
