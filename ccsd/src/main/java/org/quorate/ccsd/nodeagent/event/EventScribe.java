package org.quorate.ccsd.nodeagent.event;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Recorded;
import org.quorate.event.store.EventFiles;
import org.quorate.event.store.EventSpool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the spool's batches to the disk, on a thread that exists only while it has work. */
final class EventScribe implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(EventScribe.class);
    /** A failover syncs the voting record on the same disk, and goes first. */
    private static final Duration SYNC_DELAY = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration CLOSING = Duration.ofMillis(300);

    private final String self;
    private final EventSpool spool;
    private final EventFiles files;
    /** A virtual thread that hung on the disk would take a carrier away from all others. */
    private final ScheduledThreadPoolExecutor disk = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().daemon().name("write-events").factory(), new ThreadPoolExecutor.DiscardPolicy());
    /** Each of the three says that its task is waiting, so that a disk that hangs piles up no others. */
    private final AtomicBoolean drainDue = new AtomicBoolean();
    private final AtomicBoolean syncDue = new AtomicBoolean();
    private final AtomicBoolean retryDue = new AtomicBoolean();
    private final Consumer<List<Recorded>> relay;
    /** The batches of the last look. Their events have gone to the relay, and only they may be removed. */
    private volatile List<Path> seen = List.of();
    /** Whether the last write has failed, which is logged once. Only for the disk's thread. */
    private boolean failing;

    EventScribe(String self, EventSpool spool, EventFiles files, Consumer<List<Recorded>> relay) {
        this.relay = relay;
        this.self = self;
        this.spool = spool;
        this.files = files;
        disk.setKeepAliveTime(RETRY.toSeconds(), TimeUnit.SECONDS);
        disk.allowCoreThreadTimeOut(true);
        disk.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Takes the spool's new batches. It does not wait for the disk, so they are relayed while that hangs. */
    synchronized void look() {
        try {
            var batches = spool.batches();
            if (!batches.equals(seen) && !batches.isEmpty()) {
                relay.accept(read(batches.stream().filter(batch -> !seen.contains(batch)).toList()));
                seen = batches;
                once(drainDue, Duration.ZERO, this::drain);
            }
        } catch (IOException failed) {
            LOG.debug("cannot read {}: {}", spool.folder(), failed.getMessage());
        }
    }

    private List<Recorded> read(List<Path> batches) throws IOException {
        var events = new ArrayList<Recorded>();
        for (Path batch : batches) {
            events.addAll(EventSpool.read(batch, self));
        }
        return events;
    }

    private void once(AtomicBoolean due, Duration delay, Runnable task) {
        if (due.compareAndSet(false, true)) {
            var _ = disk.schedule(() -> {
                due.set(false);
                task.run();
            }, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void drain() {
        try {
            var batches = seen;
            var events = read(batches);
            if (!events.isEmpty()) {
                files.append(events);
                once(syncDue, SYNC_DELAY, this::sync);
            }
            // The machine may be reset as soon as this batch is gone.
            if (events.stream().anyMatch(one -> one.event() instanceof ClusterEvent.GaveUp)) {
                files.sync();
            }
            for (Path batch : batches) {
                Files.deleteIfExists(batch);
            }
            failing = false;
        } catch (IOException failed) {
            warn(failed);
            once(retryDue, RETRY, this::drain);
        }
    }

    private void sync() {
        try {
            files.sync();
        } catch (IOException failed) {
            warn(failed);
        }
    }

    private void warn(IOException failed) {
        if (!failing) {
            LOG.warn("cannot store events in {}: {}; the latest ones wait in {} until the next boot", files.folder(),
                    failed.getMessage(), spool.folder());
        }
        failing = true;
    }

    /** What is not written within a moment stays in the spool, for the next ccsd. */
    @Override
    public void close() {
        look();
        disk.execute(() -> {
            drain();
            if (syncDue.get()) {
                sync();
            }
        });
        disk.shutdown();
        try {
            var _ = disk.awaitTermination(CLOSING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
