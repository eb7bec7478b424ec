package org.quorate.rgmanager.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.system.Descriptors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the exits of processes that need not be our children. One thread sleeps on a pidfd for each, and only that
 * thread closes them, so it never waits on a number that has been reused. Any thread may call.
 */
final class ProcessExits implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessExits.class);

    private final int capacity;
    private final int wakeUp;
    /** By pidfd. Guarded by this, as are the fields below. */
    private final Map<Integer, Watch> watches = new HashMap<>();
    /** The pidfds that the thread has yet to close. */
    private final List<Integer> unused = new ArrayList<>();
    private boolean warned;
    private boolean closed;

    /** One watched process. */
    record Watch(long pid, int descriptor, Consumer<Watch> onExit) {}

    private ProcessExits(int capacity, int wakeUp) {
        this.capacity = capacity;
        this.wakeUp = wakeUp;
    }

    /** Starts the thread; empty where the kernel has no pidfds. Half of all descriptors are left to the daemon. */
    static Optional<ProcessExits> open() {
        return open(Descriptors.limit() / 2);
    }

    static Optional<ProcessExits> open(int capacity) {
        int own = Descriptors.ofProcess(ProcessHandle.current().pid());
        if (own < 0) {
            return Optional.empty();
        }
        Descriptors.close(own);
        int wakeUp = Descriptors.ofEvent();
        if (wakeUp < 0) {
            return Optional.empty();
        }
        var exits = new ProcessExits(capacity, wakeUp);
        Thread.ofPlatform().daemon().name("process-exits").start(exits::run);
        return Optional.of(exits);
    }

    /**
     * Watches a process.
     *
     * @param onExit called once, by the thread; it may still be called just after {@link #cancel}
     * @return empty if the process has exited already, even as a zombie, or if too many are watched
     */
    synchronized Optional<Watch> watch(long pid, Consumer<Watch> onExit) {
        if (closed || isFull()) {
            return Optional.empty();
        }
        int descriptor = Descriptors.ofProcess(pid);
        if (descriptor < 0) {
            return Optional.empty();
        }
        if (Descriptors.isReadable(descriptor)) {
            Descriptors.close(descriptor);
            return Optional.empty();
        }
        var watch = new Watch(pid, descriptor, onExit);
        watches.put(descriptor, watch);
        Descriptors.raise(wakeUp);
        return Optional.of(watch);
    }

    private boolean isFull() {
        boolean full = watches.size() >= capacity;
        if (full && !warned) {
            warned = true;
            LOG.warn("watching {} processes; only the regular checks notice the exit of further ones. To watch more,"
                    + " raise rgmanager's limit of open files", capacity);
        }
        return full;
    }

    /** Ends a watch, unless it has ended. */
    synchronized void cancel(Watch watch) {
        if (!closed && watches.remove(watch.descriptor(), watch)) {
            unused.add(watch.descriptor());
            Descriptors.raise(wakeUp);
        }
    }

    private void run() {
        for (var all = descriptors(); !all.isEmpty(); all = descriptors()) {
            takeExited(Descriptors.awaitReadable(all)).forEach(watch -> watch.onExit().accept(watch));
        }
    }

    /** Closes what is unused, and returns what to wait on; nothing after {@link #close}. */
    private synchronized List<Integer> descriptors() {
        unused.forEach(Descriptors::close);
        unused.clear();
        Descriptors.lower(wakeUp);
        var all = new ArrayList<>(watches.keySet());
        all.add(wakeUp);
        if (closed) {
            all.forEach(Descriptors::close);
            return List.of();
        }
        return all;
    }

    private synchronized List<Watch> takeExited(List<Integer> readable) {
        var exited = readable.stream().filter(watches::containsKey).map(watches::get).toList();
        exited.forEach(this::cancel);
        return exited;
    }

    /** Ends all watches and the thread. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Descriptors.raise(wakeUp);
        }
    }
}
