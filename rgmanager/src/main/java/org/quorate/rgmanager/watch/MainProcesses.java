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
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.ProcessExited;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.PidFile;
import org.quorate.system.FileNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main processes of the resources on this node. Each is looked up after a successful start or check, in the
 * resource's pid file or in what its agent wrote to the file that {@value #VARIABLE} names. A resource that names none
 * is watched until its last process has exited.
 *
 * <p>Only a process that was seen alive is reported. A dead pid may be left from an earlier run while the daemon is
 * still starting, and a check at that moment would restart it for ever.
 */
public final class MainProcesses implements Closeable {
    static final String VARIABLE = PidFile.NOTE_VARIABLE;

    private static final Logger LOG = LoggerFactory.getLogger(MainProcesses.class);
    private static final int LONGEST_FILE_NAME = 255;
    /** The pauses before each look-up. Many daemons write their pid file after their start script has returned. */
    private static final List<Duration> PAUSES = List.of(Duration.ZERO, Duration.ofMillis(100), Duration.ofMillis(400),
            Duration.ofMillis(1500), Duration.ofSeconds(6));
    /** After this look-up, an exit is reported again: the first check may have come before systemd knew of it. */
    private static final int REPEAT_AFTER = 2;

    private final Path folder;
    private final Function<RunAgent, Optional<Long>> oldest;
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
        /** The call whose resource names no process, so that the watch passes from each of them to the next. */
        private Optional<RunAgent> unnamed = Optional.empty();

        Entry(ProcessExited event) {
            this.event = event;
        }
    }

    /**
     * Nothing is watched yet.
     *
     * @param folder in memory; where agents name their processes
     * @param oldest finds the oldest process of a call's resource
     * @param events told of each exit, by any thread
     */
    public MainProcesses(Path folder, Function<RunAgent, Optional<Long>> oldest, Consumer<ProcessExited> events) {
        this.folder = folder;
        this.oldest = oldest;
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
        } else if ((exitCode == 0 || exitCode == AgentExit.PROMOTED) && !isNotification(call)) {
            boolean named = call.pidFile().map(MainProcesses::isPath).orElseGet(() -> hasNote(call));
            if (named || call.pidFile().isEmpty() && call.tracking() instanceof Tracking.Joined) {
                beginSearch(service, call, named);
            }
        }
    }

    /** Whether a start that has succeeded has left a program running, as far as that is known. */
    public boolean hasProgram(RunAgent start) {
        return start.pidFile().map(MainProcesses::isPath).orElseGet(() -> hasNote(start)
                || start.tracking() instanceof Tracking.Joined && oldest.apply(start).isPresent());
    }

    /** The pids that are watched for a service or instance, by the paths of their resources. */
    public synchronized Map<String, Long> of(ServiceName service) {
        var pids = new HashMap<String, Long>();
        entries.forEach((path, entry) -> entry.watch.filter(_ -> entry.event.service().equals(service))
                .ifPresent(watch -> pids.put(path, watch.pid())));
        return pids;
    }

    /** It is not made in the name of the instance, whose worker has to hear of the exit. */
    private static boolean isNotification(RunAgent call) {
        return call.operation().equals("notify");
    }

    private synchronized void beginSearch(ServiceName service, RunAgent call, boolean named) {
        boolean isNew = !entries.containsKey(call.node());
        var entry = entries.computeIfAbsent(call.node(), node -> new Entry(new ProcessExited(service, node)));
        entry.unnamed = Optional.of(call).filter(_ -> !named);
        // What a check leaves behind is no program, and its exit would only cause the next check.
        if (!entry.searching && (named || isNew || entry.reportedOnce)) {
            entry.searching = true;
            int lookUps = named && !isCheck(call) || entry.reportedOnce ? PAUSES.size() : 1;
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
        String named = call.pidFile().isPresent() ? call.pidFile().get() : PidFile.readNote(noteOf(call));
        if (named.isEmpty()) {
            return watchOldest(entry, call);
        }
        var pid = isPath(named) ? PidFile.read(named).map(PidFile::pid) : PidFile.pidIn(named);
        return pid.isPresent() && open() && watch(entry, pid.get());
    }

    /** A process may exit before it is watched, as the first one of a daemon does. */
    private boolean watchOldest(Entry entry, RunAgent call) {
        var tried = Optional.<Long>empty();
        for (var pid = oldest.apply(call); pid.isPresent() && !pid.equals(tried); pid = oldest.apply(call)) {
            if (open() && watch(entry, pid.get())) {
                return true;
            }
            tried = pid;
        }
        return false;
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
            if (entry.unnamed.isPresent()) {
                var call = entry.unnamed.get();
                Thread.ofVirtual().name("next-process-" + call.name()).start(() -> reportUnlessMore(entry, call));
                return;
            }
        }
        report(entry);
    }

    private void reportUnlessMore(Entry entry, RunAgent call) {
        if (!watchOldest(entry, call) && isCurrent(entry)) {
            report(entry);
        }
    }

    private void report(Entry entry) {
        synchronized (this) {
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
