package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.rgmanager.core.stop.ResourceProcess;
import org.quorate.rgmanager.core.stop.StopStep;
import org.quorate.rgmanager.core.stop.StopWait;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.StoppedProcesses;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Drives the {@link StopWait} of one stop on real processes. Time does not pass for it while files are frozen. */
final class StopCompletion {
    /** A shorter wait is not worth a line in the log. */
    private static final Duration QUIET = Duration.ofSeconds(1);
    /** For so long, and this often, killed processes are looked for before their stop is repeated. */
    private static final Duration DYING = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(20);

    private final Tracking.Ending ending;
    private final StoppedProcesses processes;
    private final Freezes freezes;
    private final AgentOutput said;
    private final Moment began = Clock.MONOTONIC.now();
    private Duration frozen = Duration.ZERO;
    private boolean announced;

    /** Runs a status check. */
    interface Checker {
        boolean passes(RunAgent check) throws IOException, InterruptedException;
    }

    StopCompletion(Tracking.Ending ending, StoppedProcesses processes, Freezes freezes, AgentOutput said) {
        this.ending = ending;
        this.processes = processes;
        this.freezes = freezes;
        this.said = said;
    }

    /** Returns whether the resource is stopped. If it is not, the cause is in the output. */
    boolean run(Checker checker) throws IOException, InterruptedException {
        var wait = new StopWait(processes.afterStop(ending.limit(), ending.check().isPresent()), began);
        while (true) {
            var left = processes.look();
            var step = wait.next(left, now());
            if (step instanceof StopStep.Check) {
                step = wait.checked(checker.passes(ending.check().orElseThrow()), now());
            }
            switch (step) {
                case StopStep.Pause(var length) -> pause(length, left);
                case StopStep.Terminate(var pids) -> {
                    said.note("sending SIGTERM to what the stop has left running: " + processes.text(pids));
                    processes.terminate(pids);
                }
                case StopStep.Kill(var pids) -> {
                    said.note("killing what still runs " + waited().toSeconds() + " s after the stop: "
                            + processes.text(pids));
                    processes.kill(pids);
                }
                case StopStep.Ended _ -> {
                    processes.ended();
                    return true;
                }
                case StopStep.Unkillable(var pids) -> {
                    return fail("SIGKILL has not ended " + processes.text(pids) + "; check the storage");
                }
                case StopStep.StillActive _ -> {
                    return fail("its status still succeeds " + waited().toSeconds() + " s after the stop, so the"
                            + " program counts as running; end it by hand, or correct the status");
                }
                case StopStep.Check _ -> throw new AssertionError("the answer to a check asks for another");
            }
        }
    }

    /** Kills the processes after a stop that has failed, and returns whether there were any. */
    boolean killAll() throws InterruptedException {
        var pids = processes.look().stream().map(ResourceProcess::pid).toList();
        if (!pids.isEmpty()) {
            said.progress("the stop has failed; it is repeated after a kill of " + processes.text(pids));
            processes.kill(pids);
        }
        while (!processes.look().isEmpty() && waited().compareTo(DYING) < 0) {
            Thread.sleep(LOOK);
        }
        return !pids.isEmpty();
    }

    private boolean fail(String cause) {
        said.fail(cause);
        return false;
    }

    private void pause(Duration length, List<ResourceProcess> left) throws InterruptedException {
        if (!announced && waited().compareTo(QUIET) >= 0) {
            announced = true;
            said.progress("the stop has returned; waiting up to " + ending.limit().toSeconds() + " s for "
                    + (left.isEmpty() ? "its status to fail"
                            : processes.text(left.stream().map(ResourceProcess::pid).toList())));
        }
        var before = Clock.MONOTONIC.now();
        Thread.sleep(length);
        if (freezes.isFrozen()) {
            frozen = frozen.plus(before.until(Clock.MONOTONIC.now()));
        }
    }

    private Duration waited() {
        return began.until(Clock.MONOTONIC.now()).minus(frozen);
    }

    private Moment now() {
        return began.plus(waited());
    }
}
