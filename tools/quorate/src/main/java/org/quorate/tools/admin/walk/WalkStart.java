package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.event.read.HistoryReader;
import org.quorate.event.store.EventRecorder;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.AttributeClient;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Patience;
import org.quorate.walk.Journal;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStore;

/** Gives the cluster a walk, or the order to abort it. */
record WalkStart(Paths paths) {
    /** A driver that has just ended takes a moment to lose its lock. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(5);
    /** For so long, the repeated command of a walk whose end nobody has seen means that walk, and no new one. */
    private static final Duration UNSEEN = Duration.ofHours(1);
    /** A member keeps the report a moment after the walk has been removed. */
    private static final Duration KEEPING = Duration.ofSeconds(3);

    private WalkStore store() {
        return new WalkStore(WalkStore.Values.of(paths));
    }

    private WalkLock lock() throws IOException, InterruptedException {
        return WalkLock.tryTake(paths, LOCK_WAIT, _ -> { }).orElseThrow(() -> new IOException("a drill or patch is"
                + " running; follow it with " + Watcher.HOW_TO_FOLLOW + ", or wait for its end"));
    }

    static IOException occupiedBy(Journal open) {
        return new IOException("a drill or patch is running: 'quorate " + open.command() + "' has not finished; follow"
                + " it with " + Watcher.HOW_TO_FOLLOW + ", or end it with 'quorate drill --abort'");
    }

    /** The walk that has ended last, as far as this node knows. */
    Optional<Journal> last() {
        var past = new PastWalks(paths);
        return past.ids().stream().findFirst().flatMap(past::find);
    }

    /** The walk that has ended last in the cluster. It fails if this node has not kept that one. */
    Optional<Journal> lastOfCluster() throws IOException, InterruptedException {
        var missing = new Patience(KEEPING).await(() -> begunAfter(last()));
        if (missing.isPresent()) {
            throw new IOException("this node has no report of the last one, '" + missing.get() + "'; ask a member that"
                    + " has seen its end, or run 'quorate history'");
        }
        return last();
    }

    /** The command of the latest walk that has begun after this one, by the record of events. */
    private Optional<String> begunAfter(Optional<Journal> kept) {
        long overMs = kept.map(Journal::overMs).orElse(System.currentTimeMillis() - HistoryReader.RECENT.toMillis());
        try {
            var history = new HistoryReader(paths, ActiveConfig.PROGRAM).since(overMs);
            // The journal has the times of another node's clock.
            long skewMs = history.sources().stream().mapToLong(one -> Math.abs(one.aheadMillis())).max().orElse(0);
            return history.events().reversed().stream().filter(one -> one.atMillis() > overMs + skewMs)
                    .flatMap(one -> one.event() instanceof WalkChanged walk && walk.stage() == WalkChanged.Stage.BEGAN
                            ? Stream.of(walk.text()) : Stream.empty()).findFirst();
        } catch (IOException noRecord) {
            return Optional.empty();
        }
    }

    /** Whether the same request means this ended walk: a script that has lost its node repeats it to continue. */
    static boolean isRepeatedBy(Journal ended, WalkRequest request, long nowMs) {
        return ended.digest().equals(request.digest()) && !ended.isSeen() && !ended.isAborted()
                && Math.abs(nowMs - ended.overMs()) < UNSEEN.toMillis();
    }

    /** Notes on this node that the end of a walk has been shown. */
    void see(Journal ended) {
        try {
            ended.see();
            new PastWalks(paths).keep(ended);
        } catch (IOException _) {
            // Without room on the disk, the repeated command shows the report once more.
        }
    }

    /** Stores a new walk, and starts its driver. */
    void order(Journal journal, WalkRequest request) throws IOException, InterruptedException {
        var orders = new NodeOrders(paths, journal);
        boolean mayBeStored = false;
        try {
            orders.leave(request);
            try (var _ = lock()) {
                var open = store().read();
                if (open.isPresent()) {
                    throw occupiedBy(open.get());
                }
                mayBeStored = true;
                store().write(journal, "it begins", journal.step(0).node());
            }
        } finally {
            if (!mayBeStored) {
                orders.withdraw();
            }
        }
        EventRecorder.ofCommand(paths).recordNow(DriverLog.event(journal, WalkChanged.Stage.BEGAN, "",
                "quorate " + journal.command()));
        new WalkProcesses(paths).startDriver();
    }

    /**
     * Makes a walk of release 0.5.0 one that a driver takes. That release has stored no command on the nodes. It fails
     * while a command of that release is at the walk.
     *
     * @param request empty unless the administrator has repeated it
     */
    Journal adopt(Journal old, Optional<WalkRequest> request, Journal.Terms terms, boolean aborts)
            throws IOException, InterruptedException {
        if (!aborts && request.isEmpty() && !old.cleansUp() && old.indexes()
                .anyMatch(index -> old.step(index).kind() == WalkStep.Kind.RUN && old.ending(index).isEmpty())) {
            throw new IOException("release 0.5.0 has begun 'quorate " + old.command() + "', and has not kept the"
                    + " command; repeat it with the real command, or end it with 'quorate drill --abort'");
        }
        if (!aborts) {
            new NodeOrders(paths, old).leave(request.orElse(new WalkRequest(old.mode(), List.of())));
        } else {
            new NodeOrders(paths, old).offer();
        }
        try (var _ = lock()) {
            var store = store();
            var journal = store.read().orElseThrow(() -> new IOException("it has just ended"));
            if (journal.terms().isEmpty()) {
                journal.agree(terms);
                if (aborts) {
                    journal.abort();
                }
                store.write(journal, "it is taken up again", "");
            }
            return journal;
        }
    }

    void abort(Journal open, ClusterStatus status) throws IOException {
        open.indexes().filter(index -> open.step(index).kind() == WalkStep.Kind.RUN && open.ending(index).isEmpty()
                        && open.beginning(index).isPresent()).map(index -> open.step(index).node())
                .filter(node -> status.nodes().stream().noneMatch(one -> one.name().equals(node) && one.rgmanager()))
                .forEach(new NodeOrders(paths, open)::endCommandOn);
        var values = WalkStore.Values.of(paths);
        String id = Long.toString(open.beganMs());
        try {
            values.write("", Driver.ABORT, id);
            if (store().note().isEmpty()) {
                values.write("", Driver.ABORT, "");
            }
        } catch (IOException unstored) {
            values.write(AttributeClient.PASSING, Driver.ABORT, id);
        }
    }

    /** Removes a walk that cannot be read. */
    void discard() throws IOException, InterruptedException {
        try (var _ = lock()) {
            store().delete();
        }
    }
}
