package org.quorate.rgmanager.drill;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.crm.ClusterAccess;
import org.quorate.rgmanager.crm.Snapshot;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that an open walk has a driver. It has a thread only while a walk is open. The driver holds a lock, which
 * would get this node fenced if it outlived dlmd, so it never outlives rgmanager.
 */
public final class DriverStarter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DriverStarter.class);
    private static final Duration LOOK = Duration.ofMillis(500);
    /** A process that was started gets this long to show itself, before another is. */
    private static final Duration RETRY = Duration.ofSeconds(10);
    /** A driver without a beat for so long is paused. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final WalkProcesses processes;
    private final PastWalks past;
    private final ClusterAccess cluster;
    private final Supplier<List<String>> managers;
    /** The latest copy with a walk that the thread has not looked at. The next copy may have none. */
    private final AtomicReference<Optional<StoredAttributes>> unread = new AtomicReference<>(Optional.empty());
    /** Whether the latest copy has a walk, and whether the thread runs. Guarded by this. */
    private boolean open;
    private boolean looking;
    private volatile boolean closed;
    /** Whether the cluster has stored a copy since this member last started a driver. */
    private volatile boolean hasStored;
    /** The moment at which each process is next due, by its role; absent while it is not wanted. For the thread. */
    private final Map<String, Moment> due = new HashMap<>();
    private long lastBeat;
    private Moment beatSeen = Clock.MONOTONIC.now();

    /** {@code managers} names the members whose rgmanager takes part. */
    public DriverStarter(Paths paths, ClusterAccess cluster, Supplier<List<String>> managers) {
        this.managers = managers;
        processes = new WalkProcesses(paths);
        past = new PastWalks(paths);
        this.cluster = cluster;
    }

    /** Takes the copy that this node's disk had at the start. A patch that has ended since may have left its files. */
    public synchronized void begin(StoredAttributes copy) {
        if (!looking) {
            take(copy);
        }
        if (!looking && processes.hasCommands()) {
            startThread();
        }
    }

    /** Takes each copy of the stored attributes, and returns at once. */
    public synchronized void stored(StoredAttributes copy) {
        hasStored = true;
        take(copy);
    }

    private void take(StoredAttributes copy) {
        open = copy.values().stream().anyMatch(one -> one.node() == 0 && one.name().equals(WalkNote.ATTRIBUTE));
        if (open) {
            unread.set(Optional.of(copy));
            if (!looking) {
                startThread();
            }
        }
    }

    private void startThread() {
        looking = true;
        Thread.ofPlatform().daemon().name("walk").start(() -> {
            due.clear();
            do {
                try {
                    keepIfOver();
                    look(cluster.snapshot());
                } catch (IOException failed) {
                    LOG.warn("cannot attend to the open drill or patch: {}", failed.getMessage());
                } catch (InterruptedException _) {
                    return;
                }
                LockSupport.parkNanos(LOOK.toNanos());
            } while (goesOn());
        });
    }

    private synchronized boolean goesOn() {
        looking = !closed && (open || unread.get().isPresent());
        return looking;
    }

    private void keepIfOver() throws IOException {
        var copy = unread.getAndSet(Optional.empty());
        if (copy.isPresent()) {
            var values = new HashMap<String, String>();
            copy.get().values().stream().filter(one -> one.node() == 0)
                    .forEach(one -> values.put(one.name(), one.value()));
            var journal = WalkStore.readFrom(values).filter(one -> one.overMs() > 0);
            if (journal.isPresent()) {
                past.keep(journal.get());
            }
        }
    }

    private void look(Snapshot now) throws IOException, InterruptedException {
        var members = managers.get();
        var drivers = members.stream().filter(node -> now.value(node, WalkNote.DRIVER, false).isPresent()).toList();
        var walk = now.value("", WalkNote.ATTRIBUTE, true).flatMap(WalkNote::parse).filter(note -> note.id() != 0);
        endPausedDriver();
        if (drivers.contains(now.self()) && processes.driver().isEmpty()) {
            cluster.write(now.self(), WalkNote.DRIVER, false, Optional.empty());
        }
        boolean hasWork = processes.hasCommands() || walk.flatMap(note -> now
                .value(now.self(), WalkProcesses.TURN, false).filter(turn -> turn.startsWith(note.id() + " ")))
                .isPresent();
        if (isDue("serve", hasWork && !processes.isServed(), Duration.ZERO)) {
            processes.startServer();
        }
        // All that is left to do for such a walk is its removal, which has to be stored.
        boolean ended = walk.filter(note -> note.has(now.value("", WalkNote.ENDED, false).orElse(""))).isPresent();
        boolean vacant = walk.isPresent() && now.quorate() && members.contains(now.self()) && drivers.isEmpty()
                && (!ended || hasStored);
        if (isDue("drive", vacant, Vacancy.waitOf(now.self(), members, walk.map(WalkNote::node).orElse("")))
                && processes.driver().isEmpty()) {
            LOG.info("starting a driver for 'quorate {}', which has none", walk.orElseThrow().command());
            hasStored = false;
            processes.startDriver();
        }
    }

    private boolean isDue(String role, boolean wanted, Duration wait) {
        var now = Clock.MONOTONIC.now();
        if (!wanted || closed) {
            due.remove(role);
            return false;
        } else if (now.isBefore(due.computeIfAbsent(role, _ -> now.plus(wait)))) {
            return false;
        }
        due.put(role, now.plus(RETRY));
        return true;
    }

    private void endPausedDriver() {
        var now = Clock.MONOTONIC.now();
        if (processes.lastBeat() != lastBeat || processes.driver().isEmpty()) {
            lastBeat = processes.lastBeat();
            beatSeen = now;
        } else if (!now.isBefore(beatSeen.plus(SILENCE))) {
            LOG.warn("ending the driver of the open drill or patch: it has stood still for {} s", SILENCE.toSeconds());
            endDriver();
        }
    }

    /** The signal also ends a process that is paused. A fence agent that it has started runs to its end. */
    private void endDriver() {
        processes.driver().ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Ends the driver, and starts no other. It may be called again. */
    @Override
    public void close() {
        closed = true;
        endDriver();
    }
}
