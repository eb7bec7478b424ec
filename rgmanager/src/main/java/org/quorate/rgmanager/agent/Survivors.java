package org.quorate.rgmanager.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;
import org.quorate.system.ProcessSession;

/** Processes of agent calls that were killed but still sleep in the kernel, usually on hung storage. Thread-safe. */
final class Survivors {
    /** With so many stuck checks of a resource, another would only get stuck too. */
    static final int MOST_CHECKS = 4;

    private static final Duration POLL = Duration.ofMillis(50);

    /** Oldest first. An entry is dropped once all its processes have ended. */
    private final List<Call> calls = new ArrayList<>();

    private record Call(String resource, String operation, List<ProcessHandle> processes) {
        boolean isCheck() {
            return ActionRule.hasDepths(operation);
        }

        List<Long> living() {
            return processes.stream().filter(ProcessSession::lives).map(ProcessHandle::pid).toList();
        }
    }

    /** Remembers what is left of a call that has ended. */
    synchronized void add(RunAgent call, List<ProcessHandle> processes) {
        if (!processes.isEmpty()) {
            calls.add(new Call(resourceOf(call), call.operation(), processes));
        }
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
        return !ActionRule.hasDepths(call.operation()) || awaitFewerThan(MOST_CHECKS, () -> of(call, true), limit, log);
    }

    private static boolean awaitFewerThan(int count, Supplier<List<Call>> stuck, TimeLimit limit, Consumer<String> log)
            throws InterruptedException {
        var first = stuck.get();
        if (first.size() < count) {
            return true;
        }
        log.accept("waiting for killed processes that hang in the kernel; check the storage: " + first.stream()
                .map(call -> call.operation() + " " + call.living()).collect(Collectors.joining(", ")));
        while (stuck.get().size() >= count) {
            if (limit.hasPassed()) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    private synchronized List<Call> of(RunAgent call, boolean checks) {
        calls.removeIf(earlier -> earlier.living().isEmpty());
        return calls.stream()
                .filter(earlier -> earlier.resource().equals(resourceOf(call)) && earlier.isCheck() == checks).toList();
    }

    private static String resourceOf(RunAgent call) {
        return call.type() + ":" + call.name();
    }
}
