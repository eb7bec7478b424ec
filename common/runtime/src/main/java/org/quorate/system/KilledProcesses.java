package org.quorate.system;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Processes that were killed but still sleep in the kernel, usually on hung storage, by the run that left them behind.
 * Thread-safe.
 *
 * @param <R> what the caller knows of a run
 */
public final class KilledProcesses<R> {
    /** With so many stuck runs of a periodic command, another would only get stuck too. */
    public static final int MOST_STUCK_RUNS = 4;

    /** Oldest first. An entry is dropped once all its processes have ended. */
    private final List<Stuck<R>> stuck = new ArrayList<>();

    /** A run and the processes that it left behind. */
    public record Stuck<R>(R run, List<ProcessHandle> processes) {
        /** The ids of those that still exist. */
        public List<Long> living() {
            return processes.stream().filter(ProcessSession::lives).map(ProcessHandle::pid).toList();
        }
    }

    /** Remembers what is left of a run, if anything. */
    public synchronized void add(R run, List<ProcessHandle> survivors) {
        if (!survivors.isEmpty()) {
            stuck.add(new Stuck<>(run, List.copyOf(survivors)));
        }
    }

    /** The matching runs of which a process still exists. */
    public synchronized List<Stuck<R>> matching(Predicate<R> which) {
        stuck.removeIf(one -> one.living().isEmpty());
        return stuck.stream().filter(one -> which.test(one.run())).toList();
    }
}
