package org.quorate.rgmanager.core.stop;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.stop.ResourceProcess.Signals;
import org.quorate.time.Moment;

/**
 * The rest of one stop, from the agent's success until nothing of the resource runs.
 *
 * <p>A program that is shutting down is left alone for most of the time, because some take a second SIGTERM for an
 * order to abort. Whatever outlives the program was forgotten, and gets SIGTERM at once. Only the roots of process
 * trees get it, so that a parent can end its children in order.
 */
public final class StopWait {
    /** Workers follow their main process within this time. */
    private static final Duration GRACE = Duration.ofMillis(250);
    /** For a program that cannot have been told by SIGTERM, and is as likely a forgotten shell loop. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(20);
    /** A forgotten process that ignores SIGTERM is killed this long after that signal. */
    private static final Duration FOR_DEAF = Duration.ofSeconds(5);
    /** The kernel needs seconds to free the memory of a large process. */
    private static final Duration AFTER_KILL = Duration.ofSeconds(30);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE_OF_CHECKS = Duration.ofSeconds(1);
    /** A pause is this fraction of the time since the last signal. */
    private static final int PAUSES_PER_WAIT = 8;

    private final Terms terms;
    private final Moment began;
    /** The processes that have got SIGTERM; only grows. */
    private final SortedSet<Long> terminated = new TreeSet<>();
    /** The processes that have got SIGKILL; only grows. */
    private final SortedSet<Long> killed = new TreeSet<>();
    /** How long the program is left alone; set by the first look. */
    private Optional<Duration> patience = Optional.empty();
    /** Since when only processes are left that have outlived the program; set once. */
    private Optional<Moment> programEnded = Optional.empty();
    /** Whether the program, or what is taken for it, was seen to end. A status check then cannot fail the stop. */
    private boolean sawProgramEnd;
    /** When the first SIGTERM was sent; set once. */
    private Optional<Moment> firstSignal = Optional.empty();
    /** When the last signal was sent, or else {@link #began}. */
    private Moment lastSignal;

    /**
     * What is known when the agent's stop returns.
     *
     * @param limit       after which all processes are killed, and a status check that still succeeds fails the stop
     * @param before      the resource's processes just before the agent's stop
     * @param checkFailed whether the resource's last status check had failed
     * @param hasCheck    whether a success of its status check is believed
     */
    public record Terms(Duration limit, List<ResourceProcess> before, boolean checkFailed, boolean hasCheck) {
        public Terms {
            before = List.copyOf(before);
        }
    }

    public StopWait(Terms terms, Moment now) {
        this.terms = terms;
        began = now;
        lastSignal = now;
    }

    /** Takes a look at the resource's processes. */
    public StopStep next(List<ResourceProcess> left, Moment now) {
        patience = patience.or(() -> Optional.of(patienceWith(left)));
        notePrograms(left, now);
        if (left.isEmpty()) {
            // Without a pid file, what has ended may have been the helper of a program that runs elsewhere.
            boolean isCertain = sawProgramEnd && terms.before().stream().anyMatch(ResourceProcess::isMain);
            return terms.hasCheck() && !isCertain ? new StopStep.Check() : new StopStep.Ended();
        }
        if (hasPassed(began, terms.limit().plus(AFTER_KILL), now) && killed.containsAll(pids(left.stream()))
                || hasPassed(began, terms.limit().plus(AFTER_KILL.multipliedBy(2)), now)) {
            return new StopStep.Unkillable(pids(left.stream()));
        }
        var toKill = pids(left.stream().filter(one -> isToKill(one, now) && !killed.contains(one.pid())));
        if (!toKill.isEmpty()) {
            killed.addAll(toKill);
            lastSignal = now;
            return new StopStep.Kill(toKill);
        }
        var toTerminate = pids(left.stream().filter(one -> one.isRoot() && !terminated.contains(one.pid())
                && !killed.contains(one.pid())));
        if (!toTerminate.isEmpty() && isTimeToTerminate(now)) {
            terminated.addAll(toTerminate);
            firstSignal = firstSignal.or(() -> Optional.of(now));
            lastSignal = now;
            return new StopStep.Terminate(toTerminate);
        }
        return pause(SHORTEST_PAUSE, LONGEST_PAUSE, now);
    }

    /** Takes the answer to {@link StopStep.Check}. */
    public StopStep checked(boolean active, Moment now) {
        if (active && !hasPassed(began, terms.limit(), now)) {
            return pause(LONGEST_PAUSE, LONGEST_PAUSE_OF_CHECKS, now);
        }
        return active && !sawProgramEnd ? new StopStep.StillActive() : new StopStep.Ended();
    }

    /** The look before the stop counts too, because some programs drop their handler when it has run. */
    private Duration patienceWith(List<ResourceProcess> left) {
        var all = Stream.concat(terms.before().stream(), left.stream()).toList();
        Duration most = terms.limit().multipliedBy(2).dividedBy(3);
        if (all.stream().anyMatch(one -> one.isMain() || one.signals() == Signals.HANDLES_TERM
                || one.signals() == Signals.IGNORES_TERM)) {
            return most;
        }
        return all.stream().anyMatch(one -> one.signals() == Signals.HANDLES_OTHERS)
                ? Collections.min(List.of(SHORT_PATIENCE, most)) : GRACE;
    }

    /** Without a pid file, any process tree may be the program, and the first one that ends is taken for it. */
    private void notePrograms(List<ResourceProcess> left, Moment now) {
        if (programEnded.isPresent() || left.stream().anyMatch(ResourceProcess::isMain) && !terms.checkFailed()) {
            return;
        }
        var living = new TreeSet<>(pids(left.stream()));
        // What has ended only by our signal may have been a helper of a program that runs elsewhere.
        sawProgramEnd = terms.before().stream().filter(one -> !living.contains(one.pid()))
                .anyMatch(one -> one.isMain() || one.isRoot() && firstSignal.isEmpty());
        if (sawProgramEnd || terms.checkFailed()) {
            programEnded = Optional.of(now);
        }
    }

    private boolean isTimeToTerminate(Moment now) {
        return hasPassed(began, patience.orElseThrow(), now)
                || programEnded.filter(since -> hasPassed(since, GRACE, now)).isPresent();
    }

    private boolean isToKill(ResourceProcess process, Moment now) {
        return hasPassed(began, terms.limit(), now)
                || programEnded.isPresent() && process.isRoot() && process.signals() == Signals.IGNORES_TERM
                        && firstSignal.filter(since -> hasPassed(since, FOR_DEAF, now)).isPresent();
    }

    private StopStep pause(Duration least, Duration most, Moment now) {
        Duration share = lastSignal.until(now).dividedBy(PAUSES_PER_WAIT);
        return new StopStep.Pause(Collections.max(List.of(least, Collections.min(List.of(share, most)))));
    }

    private static boolean hasPassed(Moment since, Duration length, Moment now) {
        return !now.isBefore(since.plus(length));
    }

    private static List<Long> pids(Stream<ResourceProcess> processes) {
        return processes.map(ResourceProcess::pid).toList();
    }
}
