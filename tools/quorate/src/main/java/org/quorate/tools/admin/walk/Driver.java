package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.protocol.rgmanager.AttributeClient;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.Paths;
import org.quorate.system.PrivateLock;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.admin.report.Redaction;
import org.quorate.walk.Journal;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStore;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import picocli.CommandLine.Command;

/**
 * The process that takes the steps of the open walk. It acts only under the {@link WalkLock}, and halts when it loses
 * that, or its node's rgmanager. It may be killed at any moment: the next one goes on from the journal.
 */
@Command(name = WalkProcesses.DRIVER, hidden = true)
public final class Driver implements Callable<Integer> {
    /** The attribute that has the id of a walk that is to be aborted. */
    static final String ABORT = WalkNote.ATTRIBUTE + "-abort";
    /** The attribute by which a watching command says that it has read the end of the walk with this id. */
    static final String SEEN = WalkNote.ATTRIBUTE + "-seen";

    private static final Duration LOCK_WAIT = Duration.ofSeconds(8);
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration FLUSH = Duration.ofSeconds(5);
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration WATCHER_WAIT = Duration.ofSeconds(3);
    /** After a cold start, the cluster stores nothing until enough nodes are back. They get this long. */
    private static final Duration STORE_WAIT = Duration.ofMinutes(1);

    private final Paths paths = Paths.ofSystem();
    private final WalkStore.Values values = WalkStore.Values.of(paths);
    private final WalkStore store = new WalkStore(values);
    private volatile boolean ending;

    /** For picocli. */
    public Driver() {}

    private interface Chore {
        void run() throws IOException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var alone = PrivateLock.tryTake(paths, WalkProcesses.DRIVER);
        if (alone.isEmpty()) {
            return 0;
        }
        var trouble = DriverHealth.troubleOf(paths);
        if (trouble.isPresent()) {
            DriverLog.lastLine("this node cannot drive: " + trouble.get());
            return 1;
        }
        // rgmanager must be able to find this process before it takes the lock.
        new WalkProcesses(paths).beat();
        repeat("beat", BEAT, new WalkProcesses(paths)::beat);
        try (var _ = alone.get(); var _ = bindToRgmanager()) {
            var lock = WalkLock.tryTake(paths, LOCK_WAIT, this::halt);
            try {
                if (lock.isPresent()) {
                    stepDownWhenHung(lock.get());
                    attend();
                }
            } catch (Walk.Elsewhere | IOException cause) {
                DriverLog.lastLine("the driver steps down: " + cause.getMessage());
            } finally {
                ending = true;
                lock.ifPresent(WalkLock::close);
            }
        }
        DriverLog.flush();
        return 0;
    }

    /** A process with a thread that hangs on a disk keeps its sockets even if it is killed, and so its lock. */
    private void stepDownWhenHung(WalkLock lock) throws IOException {
        var health = DriverHealth.ofThisThread();
        repeat("hang", BEAT, () -> {
            if (health.hangs(Clock.MONOTONIC.now())) {
                DriverLog.lastLine("the driver steps down: a disk of this node hangs");
                lock.close();
                Runtime.getRuntime().halt(1);
            }
        });
    }

    private void attend() throws IOException, InterruptedException, Walk.Elsewhere {
        var open = store.read();
        if (open.flatMap(Journal::terms).isPresent()) {
            drive(open.get());
        } else if (open.isEmpty() && !store.ended().isEmpty()) {
            remove();
        }
    }

    private FrameClient<?, ?, RgEvent> bindToRgmanager() throws IOException {
        return FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of(ActiveConfig.PROGRAM),
                new FrameClient.Listener<>() {
                    @Override
                    public void told(RgEvent event) {
                        // It has not subscribed.
                    }

                    @Override
                    public void ended(String why) {
                        halt("rgmanager has ended");
                    }
                });
    }

    private void halt(String why) {
        if (!ending) {
            DriverLog.lastLine("the driver ends: " + why);
            Runtime.getRuntime().halt(1);
        }
    }

    private static Thread repeat(String name, Duration pause, Chore chore) {
        return Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                while (true) {
                    try {
                        chore.run();
                    } catch (IOException _) {
                        // The cluster is changing. The next round repeats it.
                    }
                    Thread.sleep(pause);
                }
            } catch (InterruptedException _) {
                // The walk is over.
            }
        });
    }

    private void drive(Journal journal) throws IOException, InterruptedException, Walk.Elsewhere {
        var active = ActiveConfig.read(paths);
        String self = active.quorateStatus().node();
        var scrub = Redaction.of(paths, active.draft().bytes());
        var ledger = new Ledger(journal, store, System::currentTimeMillis);
        var watch = new OutageWatch(journal);
        var log = new DriverLog(paths, journal, scrub);
        values.write(self, WalkNote.DRIVER, log.waiting());
        System.setErr(log.waits());
        Chore abort = () -> {
            if (List.of(values.read("", ABORT), values.read(AttributeClient.PASSING, ABORT))
                    .contains(Long.toString(journal.beganMs()))) {
                ledger.aborts().abort();
            }
        };
        abort.run();
        Chore flush = () -> {
            ledger.noteDriver();
            ledger.flush();
        };
        var chores = List.of(repeat("abort", LOOK, abort), repeat("flush", FLUSH, flush),
                repeat("waits", BEAT, () -> values.write(self, WalkNote.DRIVER, log.waiting())));
        try {
            awaitStore(ledger, active);
            if (journal.overMs() == 0) {
                try (var _ = ServiceFeed.start(active, journal, watch)) {
                    new Walk(ledger, new StepActions(paths, ledger, watch, scrub), self, log).run();
                }
                ledger.save("it is over");
                log.over();
            }
            finish(ledger);
        } finally {
            for (var chore : chores) {
                chore.interrupt();
                chore.join();
            }
            values.write(self, WalkNote.DRIVER, "");
        }
    }

    private void awaitStore(Ledger ledger, ActiveConfig active) throws IOException, InterruptedException {
        var refusal = new Patience(STORE_WAIT).await(() -> {
            try {
                ledger.save(store.note().orElseThrow(() -> new IOException("it has ended")));
            } catch (Ledger.Unstored refused) {
                active.quorateStatus();
                if (!ledger.journal().isAborted()) {
                    return Optional.of(refused.getMessage());
                }
                ledger.giveUpStoring();
            }
            return Optional.empty();
        });
        if (refusal.isPresent()) {
            ledger.giveUpStoring();
        }
    }

    /** Each rgmanager keeps the journal as it is stored last. */
    private void finish(Ledger ledger) throws IOException, InterruptedException {
        var journal = ledger.journal();
        var limit = Clock.MONOTONIC.now().plus(WATCHER_WAIT);
        while (!journal.isSeen() && Clock.MONOTONIC.now().isBefore(limit)) {
            if (values.read("", SEEN).equals(Long.toString(journal.beganMs()))) {
                journal.see();
                ledger.save("it is over");
            } else {
                Thread.sleep(LOOK);
            }
        }
        // This node's disk may be slow, so the removal comes first.
        if (ledger.stores()) {
            remove();
        }
        try {
            new PastWalks(paths).keep(journal);
        } catch (IOException full) {
            DriverLog.line("cannot keep the report: " + full.getMessage());
        }
        if (!ledger.stores()) {
            store.hide(journal);
        }
    }

    private void remove() throws IOException {
        for (String name : List.of(ABORT, SEEN, NodeTurns.RELAYED, WalkNote.ADOPTED, WalkNote.SOFT)) {
            values.write("", name, "");
        }
        values.write(AttributeClient.PASSING, ABORT, "");
        store.delete();
        // A watcher may have come too late.
        values.write("", SEEN, "");
    }
}
