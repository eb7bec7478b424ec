package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.time.Moment;

/** When the checks of one use ran last, and what came out. */
public final class CheckMemory {
    private record Ran(int depth, Moment when) {}

    /** The state of a check that an administrator has asked for. */
    public enum Demand { NONE, OPEN, FAILED }

    /** When checks last ended since the resource was started; at most one entry for each depth. */
    private final List<Ran> ran = new ArrayList<>();
    /** When the resource was last started; counts for depths that are not in {@link #ran}. */
    private Optional<Moment> started = Optional.empty();
    /** The result of the last check; empty after a start. */
    private OptionalInt lastResult = OptionalInt.empty();
    /** Whether the last start failed; {@link #lastResult} then began as its exit code. */
    private boolean startFailed;
    /** How often the resource's main process was reported to have exited; only grows. */
    private long exits;
    /** How many of {@link #exits} came before the last start, or before the last completed check began. */
    private long exitsChecked;
    /** Whether a trial is to run with the next round of checks. */
    private boolean trialWanted;
    /** When the last trial passed; empty after a start, and after a trial that failed. */
    private Optional<Moment> trialPassed = Optional.empty();
    /** A failure stays here until {@link #endDemand}, also if the resource is started again. */
    private Demand demand = Demand.NONE;
    /** Whether its health check has failed; set before each round of checks. */
    private boolean unhealthy;
    /** Whether a start has left a program running; never reset. */
    private boolean program;

    /**
     * The deepest of the checks whose interval has passed since they ran, or since the start; otherwise the shallowest,
     * if the main process has exited, or on demand.
     */
    public Optional<ActionRule> due(List<ActionRule> actions, Moment now) {
        return enabled(actions)
                .filter(a -> last(a.depth()).map(l -> l.until(now).compareTo(a.interval()) >= 0).orElse(true))
                .max(Comparator.comparingInt(ActionRule::depth))
                .or(() -> enabled(actions).filter(_ -> hasUncheckedExit() || demand == Demand.OPEN && isUp())
                        .min(Comparator.comparingInt(ActionRule::depth)));
    }

    /** A program that has passed no check since its start may still be starting, so a demand gets only a trial. */
    private boolean isUp() {
        return !ran.isEmpty() || trialPassed.isPresent();
    }

    /** Has the next round check the resource whatever its intervals, unless its checks are turned off. */
    public void openDemand(List<ActionRule> actions) {
        demand = enabled(actions).findAny().isPresent() ? Demand.OPEN : Demand.NONE;
    }

    /** A check or a trial has ended. A failure counts here even if it is tolerated. */
    public void meetDemand(boolean passed) {
        if (demand == Demand.OPEN) {
            demand = passed ? Demand.NONE : Demand.FAILED;
        }
    }

    public Demand demand() {
        return demand;
    }

    public void endDemand() {
        demand = Demand.NONE;
    }

    private static Stream<ActionRule> enabled(List<ActionRule> actions) {
        return actions.stream().filter(a -> a.name().equals("status") && !a.interval().isZero());
    }

    public void unhealthy(boolean is) {
        unhealthy = is;
    }

    public boolean isUnhealthy() {
        return unhealthy;
    }

    public void programStarted() {
        program = true;
    }

    public boolean hasProgram() {
        return program;
    }

    /** The resource's main process has exited. */
    public void processExited() {
        exits++;
    }

    /** Whether the main process has exited, and no check that began afterwards has been completed. */
    public boolean hasUncheckedExit() {
        return exitsChecked < exits;
    }

    /** The number of exits so far, which a check notes as it begins. */
    public long exits() {
        return exits;
    }

    private Optional<Moment> last(int depth) {
        return ran.stream().filter(r -> r.depth() == depth).map(Ran::when).findFirst().or(() -> started);
    }

    public void started(Moment now) {
        ran.clear();
        started = Optional.of(now);
        lastResult = OptionalInt.empty();
        startFailed = false;
        exitsChecked = exits;
        trialPassed = Optional.empty();
    }

    /** Empty if this manager has not started the resource. */
    public Optional<Moment> lastStart() {
        return started;
    }

    /** Asks for a trial: a check ahead of its time that counts only if it passes, and moves no regular check. */
    public void wantTrial() {
        trialWanted = true;
    }

    /** The shallowest check, if a trial is wanted. */
    public Optional<ActionRule> trial(List<ActionRule> actions) {
        return enabled(actions).filter(_ -> trialWanted || demand == Demand.OPEN)
                .min(Comparator.comparingInt(ActionRule::depth));
    }

    public void trialEnded(boolean passed, Moment now) {
        trialWanted = false;
        trialPassed = Optional.of(now).filter(_ -> passed);
    }

    /** As {@link #hasPassed}, but only for checks and trials since this moment. */
    public boolean hasPassedSince(Moment since, List<ActionRule> actions) {
        return lastResult() == 0 && (enabled(actions).findAny().isEmpty() || Stream
                .concat(ran.stream().map(Ran::when), trialPassed.stream()).anyMatch(when -> !when.isBefore(since)));
    }

    public void failedToStart(int exitCode) {
        remember(exitCode);
        startFailed = true;
    }

    public boolean startFailed() {
        return startFailed;
    }

    /**
     * A check was completed.
     *
     * @param exitsBefore {@link #exits()} when it began; it may have missed a later one
     */
    public void ended(int depth, long exitsBefore, Moment now) {
        exitsChecked = Math.max(exitsChecked, exitsBefore);
        ran.removeIf(r -> r.depth() == depth);
        ran.add(new Ran(depth, now));
    }

    public void remember(int result) {
        lastResult = OptionalInt.of(result);
    }

    /** Whether a check has passed since the start, and none has failed after it; also if there is none to run. */
    public boolean hasPassed(List<ActionRule> actions) {
        return lastResult() == 0 && (!ran.isEmpty() || enabled(actions).findAny().isEmpty());
    }

    /** What the last check gave; healthy if there was none. */
    public int lastResult() {
        return lastResult.orElse(0);
    }
}
