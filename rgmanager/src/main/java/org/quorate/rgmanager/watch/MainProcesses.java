package org.quorate.rgmanager.watch;

import java.io.Closeable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.ProcessExited;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;
import org.quorate.system.FileNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main processes of the resources on this node. Each is looked up after a successful start or check, in the
 * resource's pid file or in what its agent wrote to the file that {@value #VARIABLE} names.
 *
 * <p>Only a process that was seen alive is reported. A dead pid may be left from an earlier run while the daemon is
 * still starting, and a check at that moment would restart it for ever.
 */
public final class MainProcesses implements Closeable {
    static final String VARIABLE = "QUORATE_MAIN_PROCESS";

    private static final Logger LOG = LoggerFactory.getLogger(MainProcesses.class);
    private static final int LONGEST_NOTE_BYTES = 4096;
    private static final int LONGEST_FILE_NAME = 255;
    /** The pauses before each look-up. Many daemons write their pid file after their start script has returned. */
    private static final List<Duration> PAUSES = List.of(Duration.ZERO, Duration.ofMillis(100), Duration.ofMillis(400),
            Duration.ofMillis(1500), Duration.ofSeconds(6));
    /** After this look-up, an exit is reported again: the first check may have come before systemd knew of it. */
    private static final int REPEAT_AFTER = 2;

    private final Path folder;
    private final Consumer<ProcessExited> events;
    /** By path in the tree. Guarded by this, as are the entries and the field below. */
    private final Map<String, Entry> entries = new HashMap<>();
    private boolean closed;
    /** Opened on first use, because native calls cost memory; not under our lock, because that takes a while. */
    private final Object opening = new Object();
    private volatile Optional<ProcessExits> exits = Optional.empty();
    private boolean opened;

    /** One resource, from a successful call until a call that may end its process. */
    private static final class Entry {
        private final ProcessExited event;
        private Optional<ProcessExits.Watch> watch = Optional.empty();
        /** Whether a thread is looking the process up; there is at most one. */
        private boolean searching;
        /** Whether an exit was reported once, and no other process has been found since. */
        private boolean reportedOnce;

        Entry(ProcessExited event) {
            this.event = event;
        }
    }

    /**
     * Nothing is watched yet.
     *
     * @param folder in memory; where agents name their processes
     * @param events told of each exit, by any thread
     */
    public MainProcesses(Path folder, Consumer<ProcessExited> events) {
        this.folder = folder;
        this.events = events;
        try {
            Files.createDirectories(folder);
        } catch (IOException unwritable) {
            LOG.warn("cannot create {}, so agents cannot name their processes: {}", folder, unwritable.toString());
        }
    }

    /** Prepares a call, and returns it as it is to be run. Does not block. */
    public synchronized RunAgent before(RunAgent call) {
        if (!isCheck(call) && !isNotification(call)) {
            Optional.ofNullable(entries.remove(call.node())).ifPresent(this::unwatch);
        }
        return call.with(VARIABLE, noteOf(call).toString());
    }

    /** A call has ended. Call it before the core hears of that. */
    public void after(ServiceName service, RunAgent call, int exitCode) {
        if (call.operation().equals("stop") || call.operation().equals("migrate")) {
            removeNote(call);
        } else if ((exitCode == 0 || exitCode == AgentExit.PROMOTED) && !isNotification(call)
                && call.pidFile().map(MainProcesses::isPath).orElseGet(() -> hasNote(call))) {
            beginSearch(service, call);
        }
    }

    /** It is not made in the name of the instance, whose worker has to hear of the exit. */
    private static boolean isNotification(RunAgent call) {
        return call.operation().equals("notify");
    }

    private synchronized void beginSearch(ServiceName service, RunAgent call) {
        var entry = entries.computeIfAbsent(call.node(), node -> new Entry(new ProcessExited(service, node)));
        if (!entry.searching) {
            entry.searching = true;
            int lookUps = !isCheck(call) || entry.reportedOnce ? PAUSES.size() : 1;
            Thread.ofVirtual().name("main-process-" + call.name()).start(() -> search(entry, call, lookUps));
        }
    }

    private void search(Entry entry, RunAgent call, int lookUps) {
        try {
            for (int i = 0; i < lookUps; i++) {
                Thread.sleep(PAUSES.get(i));
                if (!isCurrent(entry) || find(entry, call)) {
                    return;
                }
                if (i == REPEAT_AFTER && takeRepeat(entry)) {
                    events.accept(entry.event);
                }
            }
        } catch (IOException unreadable) {
            LOG.info("cannot look up the main process of {}: {}", call.node(), unreadable.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                entry.searching = false;
            }
        }
    }

    /** Looks the process up once; whether it is watched now. */
    private boolean find(Entry entry, RunAgent call) throws IOException, InterruptedException {
        String named = call.pidFile().isPresent() ? call.pidFile().get() : readNote(call);
        OptionalLong pid = isPath(named) ? PidFiles.read(named) : PidFiles.pidIn(named);
        return pid.isPresent() && open() && watch(entry, pid.getAsLong());
    }

    /** The old watch stays unless there is a new one: a daemon removes its pid file just before it exits. */
    private synchronized boolean watch(Entry entry, long pid) {
        if (!isCurrent(entry) || entry.watch.filter(watch -> watch.pid() == pid).isPresent()) {
            return true;
        }
        var next = exits.orElseThrow().watch(pid, watch -> exited(entry, watch));
        if (next.isPresent()) {
            unwatch(entry);
            entry.watch = next;
            entry.reportedOnce = false;
            LOG.debug("watching process {} of {}", pid, entry.event.node());
        }
        return next.isPresent();
    }

    private void unwatch(Entry entry) {
        entry.watch.ifPresent(watch -> exits.orElseThrow().cancel(watch));
        entry.watch = Optional.empty();
    }

    private void exited(Entry entry, ProcessExits.Watch watch) {
        synchronized (this) {
            if (!entry.watch.equals(Optional.of(watch))) {
                return;
            }
            entry.watch = Optional.empty();
            entry.reportedOnce = true;
        }
        events.accept(entry.event);
    }

    private synchronized boolean takeRepeat(Entry entry) {
        boolean repeat = entry.reportedOnce && isCurrent(entry);
        entry.reportedOnce = false;
        return repeat;
    }

    private synchronized boolean isCurrent(Entry entry) {
        return !closed && entries.get(entry.event.node()) == entry;
    }

    private boolean open() {
        synchronized (opening) {
            if (!opened) {
                opened = true;
                exits = ProcessExits.open();
                if (exits.isEmpty()) {
                    LOG.warn("cannot open a pidfd, which needs Linux 5.3: only the regular checks notice that a"
                            + " process has exited");
                }
            }
            return exits.isPresent();
        }
    }

    private static boolean isCheck(RunAgent call) {
        return ActionRule.hasDepths(call.operation());
    }

    private static boolean isPath(String text) {
        return text.startsWith("/");
    }

    /** The file into which the agent may write a pid, or the path of a pid file. */
    private Path noteOf(RunAgent call) {
        return folder.resolve(FileNames.within(LONGEST_FILE_NAME,
                URLEncoder.encode(call.node(), StandardCharsets.UTF_8)));
    }

    private boolean hasNote(RunAgent call) {
        return Files.isRegularFile(noteOf(call));
    }

    private String readNote(RunAgent call) throws IOException {
        if (!hasNote(call)) {
            return "";
        }
        try (var note = Files.newInputStream(noteOf(call))) {
            return new String(note.readNBytes(LONGEST_NOTE_BYTES), StandardCharsets.UTF_8).strip();
        }
    }

    private void removeNote(RunAgent call) {
        try {
            Files.deleteIfExists(noteOf(call));
        } catch (IOException stays) {
            LOG.debug("cannot remove {}: {}", noteOf(call), stays.toString());
        }
    }

    /** Ends all watches. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        synchronized (opening) {
            opened = true;
            exits.ifPresent(ProcessExits::close);
        }
    }
}
