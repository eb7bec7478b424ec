package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestPlans;
import org.quorate.rgmanager.core.request.RequestStep;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.request.RequestStep.Outcome;
import org.quorate.rgmanager.core.state.AgentPriority;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.wording.Phrase;

/**
 * The interpreter of {@link RequestStep}s for one service. It takes steps until one has to wait, and resumes when the
 * {@link WaitCondition} is met: which step is being taken, and what that waits for.
 */
final class StepRunner {
    private final ServiceName service;
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final RunPermission permission;
    private final OperatedTree tree;
    private final Decisions decisions;
    private final BooleanSupplier isMoveWaiting;
    private final Consumer<Answer> answered;
    /** The one thing awaited, with the step that follows it; Nothing while the worker is free. */
    private WaitCondition waiting = new WaitCondition.Nothing();
    /** The request of the current or last job. */
    private ServiceRequest request = ServiceRequest.STATUS;
    /** Whether resources were to start and could not, since the last {@link #takeSkippedStart}. */
    private boolean skippedStart;
    /** Whether the agents failed the last time that a job had them stop the service. */
    private boolean stopFailed;
    /** The reason recorded with the job's writes and calls; a Because step replaces it. */
    private String cause = "";
    /** Whether the job is a stop for a change of configuration. */
    private boolean forChange;
    /** Whether the job may start a disabled service. RHCS lets any move or recovery do that. */
    private boolean enables;
    /** The purpose of the job's writes. */
    private Intent intent = Intent.RUN;
    /** The number of the latest pause or peer call; only grows, so stale wake-ups are ignored. */
    private long numbers;
    /** {@link MigrationLock#expectations} when the job began; if that has grown, the VM may be on its way. */
    private long expectations;
    /** The node id of the manager that sent the job; 0 if none did. */
    private int asking;
    /** Whether another member was asked to take over what failed here, since this job began. */
    private boolean relocating;
    /** The member that is to start the running service after the job's stop; 0 for none. */
    private int successor;
    /** The member that this job asked to expect the VM; reset by each job. */
    private Optional<Integer> expecting = Optional.empty();

    /**
     * Nothing is in hand.
     *
     * @param answered told when a request is over, and may begin the next one at once
     */
    StepRunner(ServiceName service, CoreContext context, PeerCalls peerCalls, RunPermission permission,
            OperatedTree tree, BooleanSupplier isMoveWaiting, Consumer<Answer> answered) {
        this.isMoveWaiting = isMoveWaiting;
        this.service = service;
        this.context = context;
        this.peerCalls = peerCalls;
        this.permission = permission;
        this.answered = answered;
        this.tree = tree;
        decisions = new Decisions(context);
    }

    /** The condition that the current step waits for. */
    WaitCondition waiting() {
        return waiting;
    }

    void waitFor(WaitCondition next) {
        waiting = next;
        context.changes().touchWorker(service);
    }

    String cause() {
        return cause;
    }

    boolean hasFailedToStop() {
        return stopFailed;
    }

    boolean isFree() {
        return waiting instanceof WaitCondition.Nothing;
    }

    private ServiceRecord record() {
        return context.record(service);
    }

    /** Begins a job. */
    void begin(Job job, MissedUpdate missed) {
        request = job.request();
        cause = job.why();
        forChange = job.isForChange() && request == ServiceRequest.STOP;
        intent = job.isForChange() ? Intent.RUN : Intent.of(request, context.central(), job.purpose());
        expectations = permission.arrival().expectations();
        asking = job.origin() instanceof Job.Origin.Peer(var question) ? question.from() : 0;
        enables = request == ServiceRequest.ENABLE || asking != 0 && (job.purpose().letsPeerEnable()
                || context.central() || context.isUnit(service));
        relocating = false;
        successor = 0;
        expecting = Optional.empty();
        if (job.origin() instanceof Job.Origin.Resume) {
            go(missed.begin());
            return;
        }
        var plans = new RequestPlans(context);
        if (job.reload().isPresent()) {
            go(plans.reload(service, tree.root().filter(_ -> permission.lock().isHeld()), job.reload().get()));
            return;
        }
        if (!job.resource().isEmpty()) {
            go(plans.restartResource(service, tree.root().filter(_ -> permission.lock().isHeld()), job.resource()));
            return;
        }
        go(job.origin() instanceof Job.Origin.Stray ? plans.clear(service)
                : plans.begin(request, service, job.target(), job.purpose()));
    }

    /** Takes step after step until one has to wait for something. */
    void go(RequestStep first) {
        var next = Optional.of(first);
        while (next.isPresent()) {
            next = take(next.get());
        }
    }

    /** The step after this one; none if it has to be waited for, or if this was the last. */
    private Optional<RequestStep> take(RequestStep step) {
        return switch (step) {
            case Answer answer -> {
                waitFor(new WaitCondition.BetweenJobs());
                answered.accept(answer);
                yield Optional.empty();
            }
            case RequestStep.Because(var why, var then) -> {
                cause = why;
                yield Optional.of(then.get());
            }
            case RequestStep.HandOver(int next, var then) -> {
                successor = next;
                yield Optional.of(then.get());
            }
            case RequestStep.Decide(var kind, var what, var why, var then) -> {
                decisions.tell(service, kind, what, why);
                yield Optional.of(then.get());
            }
            case RequestStep.Alert(var line, var more, var then) -> {
                context.report(Weight.HARM, line, more);
                yield Optional.of(then.get());
            }
            case RequestStep.Own own when permission.unconfigured().isPresent() ->
                    permission.unconfigured().map(own.otherwise());
            case RequestStep.Own own -> {
                permission.ask();
                waitFor(new WaitCondition.Lock(own));
                yield permission.mayOwn() ? Optional.of(own.then().get()) : await();
            }
            case RequestStep.Write write -> write(write);
            case RequestStep.Operate(var operation, var then) -> operate(operation, result -> {
                if (operation == Operation.STOP) {
                    stopped(result);
                }
                return then.apply(result);
            });
            case RequestStep.Vacated(var then) -> {
                tree.vacated();
                yield Optional.of(then.get());
            }
            case RequestStep.Migrate(int target, var then) -> migrate(new RequestStep.Migrate(target, then));
            case RequestStep.Call(var agent, var then) -> {
                waitFor(new WaitCondition.Agent(then));
                context.calls().begin(service, agent, AgentPriority.AT_ONCE, context.calls().ticket());
                yield Optional.empty();
            }
            case RequestStep.Alone alone -> alone(alone);
            case RequestStep.NotArrived(var then) -> {
                // Somebody may have begun to send it while it was looked for.
                if (expectations == permission.arrival().expectations()) {
                    permission.hasNotArrived(asking);
                }
                yield Optional.of(then.get());
            }
            case RequestStep.Ask ask -> {
                ask(ask);
                yield Optional.empty();
            }
            case RequestStep.Probe(var then) ->
                    Optional.of(context.startProbes().requestIfDue(service) ? awaitProbes(then) : then.get());
            case RequestStep.Identify(var own, _) when permission.mayRunHere() -> Optional.of(own.get());
            case RequestStep.Identify(var own, var foreign) -> {
                context.startProbes().request(service);
                yield Optional.of(awaitProbes(() -> new SightingRules(context, service).isForeignOn(context.self())
                        ? foreign.get() : own.get()));
            }
            case RequestStep.Pause(var length, var then) ->
                    Optional.of(new RequestStep.Await(() -> false, length, then));
            case RequestStep.Await await when await.condition().getAsBoolean() -> Optional.of(await.then().get());
            case RequestStep.Await await -> {
                waitFor(new WaitCondition.Pause(++numbers, await));
                context.wake(await.limit(), new ServicesEvent.PauseOver(service, numbers));
                yield Optional.empty();
            }
        };
    }

    private RequestStep awaitProbes(Supplier<RequestStep> then) {
        var probes = context.startProbes();
        return new RequestStep.Await(() -> !probes.isAwaited(service), probes.patience(service), () -> {
            // A start that has lost its patience does not wait a second time.
            probes.probed(List.of(service));
            return then.get();
        });
    }

    private Optional<RequestStep> await() {
        int owner = record().owner();
        if (context.presence(owner) == Presence.VICTIM) {
            decisions.tellOnce(service, "postpone the start on " + context.nameOf(context.self()),
                    new RefusalReasons(service, context).notFenced(owner));
        }
        return Optional.empty();
    }

    private void stopped(RequestStep.Outcome result) {
        stopFailed = result.failure();
        if (!stopFailed) {
            tree.vacated();
        }
    }

    private Optional<RequestStep> write(RequestStep.Write write) {
        if (!context.agreed()) {
            waitFor(new WaitCondition.Synced(write));
            return Optional.empty();
        }
        var changed = write.change().apply(record());
        if (changed.isEmpty()) {
            return Optional.of(write.otherwise().get());
        }
        if (record().is(DISABLED) && changed.get().is(STARTING) && !enables) {
            return Optional.of(new Answer(ServiceResult.INVALID, 0,
                    service + " was " + Phrase.DISABLED.mark() + " meanwhile"));
        }
        long version = context.records().version(service) + 1;
        waitFor(new WaitCondition.Written(write, changed.get(), version));
        boolean failedStart = record().is(STARTING) && changed.get().is(STARTING)
                && record().owner() == changed.get().owner();
        context.tell(new GroupMessage.Write(changed.get(), version, write.event(), forChange,
                failedStart ? List.of() : decisions.of(record(), changed.get(), request, cause), intent, failedStart,
                record().is(STARTED) && changed.get().is(STOPPING) ? successor : 0));
        return Optional.empty();
    }

    private Optional<RequestStep> operate(Operation operation, Function<Outcome, RequestStep> then) {
        if (operation == Operation.START) {
            assert permission.lock().isHeld() : service + " is started without its lock";
            if (tree.mayRun()) {
                // A record has wrongly said that it was stopped. What runs may follow an older configuration.
                return Optional.of(new RequestStep.Operate(Operation.STOP, stopped -> stopped.failure()
                        ? then.apply(stopped) : new RequestStep.Operate(operation, then)));
            }
            tree.stopped();
        }
        if (operation == Operation.STOP && request == ServiceRequest.DISABLE) {
            context.health().alarms().endAll(service);
        }
        if (operation == Operation.STOP && isNeedless()) {
            return Optional.of(then.apply(Outcome.NOTHING));
        }
        var configuration = tree.configuration();
        // A check can start resources too, by a repair. Only a wrong record leads here without a lock.
        boolean mayStart = operation == Operation.STATUS || operation == Operation.CONDITIONAL_START
                || operation == Operation.CONVALESCE;
        if (configuration.isEmpty() || mayStart && !permission.mayRunHere()) {
            return Optional.of(then.apply(Outcome.NOTHING));
        }
        boolean startsSome = operation == Operation.CONDITIONAL_START || operation == Operation.CONVALESCE;
        if (startsSome && !context.mayStartResources(service, configuration.get())) {
            // A repair would also start what an update has added, and another node may still have that.
            skippedStart |= operation == Operation.CONDITIONAL_START;
            return Optional.of(then.apply(Outcome.NOTHING));
        }
        var run = TreeRun.of(service, operation, configuration.get(), context);
        run.makeWayWhile(isMoveWaiting);
        if (request == ServiceRequest.INIT && !permission.mayRunHere()) {
            run.asCleanup();
        }
        waitFor(new WaitCondition.Tree(run, then));
        return run.goOn().map(then);
    }

    /**
     * Whether a stop could only hit work by hand, as when a recovery is given up on a node where no start has begun.
     * An administrator's disable and the clean-up are meant to stop what the cluster has not started.
     */
    private boolean isNeedless() {
        return request != ServiceRequest.INIT && request != ServiceRequest.DISABLE
                && record().owner() != context.self() && !permission.mayRunHere() && !tree.mayRun();
    }

    /** Whether a start of some resources has to be made up for; true once. */
    boolean takeSkippedStart() {
        boolean skipped = skippedStart;
        skippedStart = false;
        return skipped;
    }

    private Optional<RequestStep> migrate(RequestStep.Migrate migration) {
        var agent = context.configuration().root(service)
                .flatMap(r -> RunAgent.of(r, "migrate", 0, context.nameOf(migration.target())));
        waitFor(new WaitCondition.Agent(migration.then()));
        if (agent.isEmpty()) {
            return Optional.of(migration.then().apply(1, ""));
        }
        context.calls().begin(service, agent.get(), AgentPriority.AT_ONCE, context.calls().ticket());
        return Optional.empty();
    }

    /** What runs here already runs nowhere else; what was expected here and is not need not be. */
    private Optional<RequestStep> alone(RequestStep.Alone alone) {
        var arrival = permission.arrival();
        if (arrival.isHeld()) {
            return operate(Operation.INQUIRY, found -> {
                if (!found.failure()) {
                    return alone.then().get();
                }
                if (found.uncertain()) {
                    return putOff(alone, new RefusalReasons(service, context).cannotTell(found.why()));
                }
                arrival.drop("it is not here");
                return alone;
            });
        }
        waitFor(new WaitCondition.Alone(arrival.tryIt(), alone));
        return Optional.empty();
    }

    private RequestStep putOff(RequestStep.Alone alone, String why) {
        decisions.tellOnce(service, "postpone the start on " + context.nameOf(context.self()), why);
        return alone.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, why));
    }

    /** Goes on after the answer whether another node holds the migration lock. */
    void arrivalAnswered(long number, boolean granted) {
        if (!(waiting instanceof WaitCondition.Alone(long awaited, var alone)) || awaited != number) {
            return;
        }
        go(granted ? alone.then().get() : putOff(alone, new RefusalReasons(service, context).mayHaveBeenSent()));
    }

    /** Node id of the member that was asked to expect the VM. */
    Optional<Integer> expecting() {
        return expecting;
    }

    private void ask(RequestStep.Ask ask) {
        var request = ask.request();
        if (request == ServiceRequest.START_RECOVER && !relocating) {
            relocating = true;
            context.report(Weight.WARNING, "#71: Relocating failed service " + service, cause);
        }
        boolean starts = request != ServiceRequest.STATUS_ELSEWHERE && request != ServiceRequest.ARRIVED
                && request != ServiceRequest.EXPECT;
        if (starts) {
            // The other member cannot start it while we hold its lock.
            permission.lock().dropIfNotMine();
        }
        if (request == ServiceRequest.EXPECT) {
            expecting = Optional.of(ask.target());
        }
        if (ask.isStart()) {
            context.targets().tracks().plan(service, ask.target());
        }
        long number = ++numbers;
        waitFor(new WaitCondition.Reply(number, starts));
        boolean enabling = enables && ask.isStart() && record().is(DISABLED);
        var purpose = enabling ? RequestPurpose.ENABLING : RequestPurpose.PLAIN;
        peerCalls.ask(ask.target(), request, service, 0, purpose, cause, answer -> {
            if (waiting instanceof WaitCondition.Reply(long awaited, _) && awaited == number) {
                go(ask.then().apply(answer));
            }
        });
    }

    /** A write of this member was heard by all. */
    void written(GroupMessage.Write write, boolean accepted) {
        if (waiting instanceof WaitCondition.Written(var mine, var record, long version)
                && version == write.version() && record.equals(write.record())) {
            go(accepted ? mine.then().get() : mine);
        }
    }

    /** All members agree in a new epoch: what was under way to them may be lost, or have been heard. */
    void agreed() {
        switch (waiting) {
            case WaitCondition.Synced(var step) -> go(step);
            case WaitCondition.Written(var write, var record, long version) -> {
                boolean heard = context.records().version(service) == version && record().equals(record);
                go(heard ? write.then().get() : write);
            }
            case WaitCondition.Lock _, WaitCondition.Alone _, WaitCondition.Nothing _, WaitCondition.Tree _,
                    WaitCondition.Agent _, WaitCondition.Reply _, WaitCondition.Pause _,
                    WaitCondition.AgentToDiscard _, WaitCondition.AllStopped _, WaitCondition.BetweenJobs _ -> {
                // These go on as they were.
            }
        }
    }

    /** Another traversal has made way. */
    void resume() {
        if (waiting instanceof WaitCondition.Tree(var run, var then) && run.isHeldUp()) {
            run.goOn().ifPresent(r -> go(then.apply(r)));
        }
    }

    /** Whether it pauses for something that has come. */
    boolean mayEndPause() {
        return waiting instanceof WaitCondition.Pause(_, var pause) && context.agreed()
                && pause.condition().getAsBoolean();
    }

    /** Goes on if what a pause awaits has come. */
    void lookAtPause() {
        if (mayEndPause() && waiting instanceof WaitCondition.Pause(_, var pause)) {
            go(pause.then().get());
        }
    }

    void pauseOver(long number) {
        if (waiting instanceof WaitCondition.Pause(long awaited, var pause) && awaited == number) {
            go(pause.then().get());
        }
    }
}
