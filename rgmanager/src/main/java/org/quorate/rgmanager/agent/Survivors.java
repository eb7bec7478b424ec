package org.quorate.rgmanager.agent;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.AgentMark;
import org.quorate.system.KilledProcesses;
import org.quorate.system.KilledProcesses.Stuck;

/** Processes of agent calls that were killed but still sleep in the kernel, and the waits for them. Thread-safe. */
final class Survivors {
    private static final Duration POLL = Duration.ofMillis(50);

    private final KilledProcesses<AgentMark> killed = new KilledProcesses<>();

    /** Remembers what is left of a call that has ended. */
    void add(AgentMark call, List<ProcessHandle> processes) {
        killed.add(call, processes);
    }

    /** Whether an earlier start, stop or the like may still change the resource of this call. */
    boolean mayChange(RunAgent call) {
        return !of(call, false).isEmpty();
    }

    /** Waits until {@link #mayChange} is false; returns false if the limit passes first. */
    boolean awaitSettled(RunAgent call, TimeLimit limit, Consumer<String> log) throws InterruptedException {
        return awaitFewerThan(1, () -> of(call, false), limit, log);
    }

    /** Holds back a check while too many earlier ones are stuck; returns false if the limit passes first. */
    boolean awaitRoomFor(RunAgent call, TimeLimit limit, Consumer<String> log) throws InterruptedException {
        return !AgentMark.of(call).isCheck()
                || awaitFewerThan(KilledProcesses.MOST_STUCK_RUNS, () -> of(call, true), limit, log);
    }

    private static boolean awaitFewerThan(int count, Supplier<List<Stuck<AgentMark>>> stuck, TimeLimit limit,
            Consumer<String> log) throws InterruptedException {
        var first = stuck.get();
        if (first.size() < count) {
            return true;
        }
        log.accept("waiting for killed processes that hang in the kernel; check the storage: " + first.stream()
                .map(call -> call.run().operation() + " " + call.living()).collect(Collectors.joining(", ")));
        while (stuck.get().size() >= count) {
            if (limit.hasPassed()) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    private List<Stuck<AgentMark>> of(RunAgent call, boolean checks) {
        String resource = AgentMark.of(call).resource();
        return killed.matching(earlier -> earlier.resource().equals(resource) && earlier.isCheck() == checks);
    }
}
