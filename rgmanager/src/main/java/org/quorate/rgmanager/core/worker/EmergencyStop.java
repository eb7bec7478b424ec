package org.quorate.rgmanager.core.worker;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.request.RequestStep.Outcome;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.traversal.Operation;

/** Stops one service where nothing may run any more, whatever is being done with it. */
final class EmergencyStop {
    private final ServiceName service;
    private final CoreContext context;
    private final StepRunner runner;
    private final RunPermission permission;
    private final OperatedTree tree;
    private final Consumer<Boolean> ended;

    /**
     * Nothing is to be stopped yet.
     *
     * @param ended told whether everything could be stopped
     */
    EmergencyStop(ServiceName service, CoreContext context, StepRunner runner, RunPermission permission,
            OperatedTree tree, Consumer<Boolean> ended) {
        this.service = service;
        this.context = context;
        this.runner = runner;
        this.permission = permission;
        this.tree = tree;
        this.ended = ended;
    }

    /** Whether what runs is not stopped yet. */
    boolean isGoingOn() {
        return runner.waiting() instanceof WaitCondition.AgentToDiscard
                || runner.waiting() instanceof WaitCondition.AllStopped;
    }

    /** Gives up what is being done, and stops what runs. */
    void begin(String why) {
        switch (runner.waiting()) {
            case WaitCondition.Tree(var run, _) when run.isStop() -> {
                runner.waitFor(new WaitCondition.AllStopped(run));
                run.asEmergency();
            }
            case WaitCondition.Tree(var run, _) when !run.isHeldUp() -> {
                runner.waitFor(new WaitCondition.AgentToDiscard(Optional.of(run)));
                context.calls().withdraw(service);
            }
            case WaitCondition.Agent _ -> runner.waitFor(new WaitCondition.AgentToDiscard(Optional.empty()));
            case WaitCondition.AgentToDiscard _, WaitCondition.AllStopped _ -> { /* it is being stopped already */ }
            case WaitCondition.Tree _, WaitCondition.Nothing _, WaitCondition.Synced _, WaitCondition.Lock _,
                    WaitCondition.Alone _,
                    WaitCondition.Written _, WaitCondition.Reply _, WaitCondition.Pause _,
                    WaitCondition.BetweenJobs _ -> {
                if (permission.mayRunHere()) {
                    stopEverything();
                } else {
                    permission.lock().drop(why);
                    runner.waitFor(new WaitCondition.Nothing());
                }
            }
        }
    }

    /** The agent that ran when it began has ended. */
    void discarded(Optional<TreeRun> run, String node, int exitCode) {
        run.ifPresent(r -> r.abandon(node, exitCode));
        stopEverything();
    }

    private void stopEverything() {
        var configuration = tree.configuration();
        if (configuration.isEmpty()) {
            over(Outcome.NOTHING);
            return;
        }
        var run = TreeRun.of(service, Operation.STOP, configuration.get(), context);
        run.asEmergency();
        runner.waitFor(new WaitCondition.AllStopped(run));
        run.goOn().ifPresent(this::over);
    }

    /** Another traversal has made way. */
    void resume() {
        if (runner.waiting() instanceof WaitCondition.AllStopped(var run) && run.isHeldUp()) {
            run.goOn().ifPresent(this::over);
        }
    }

    /** Everything was stopped, or could not be. */
    void over(Outcome stopped) {
        runner.waitFor(new WaitCondition.Nothing());
        if (!stopped.failure()) {
            tree.stopped();
            // A VM may still be on its way here: that it was expected stays known.
            permission.lock().drop("everything is stopped");
        }
        ended.accept(!stopped.failure());
    }
}
