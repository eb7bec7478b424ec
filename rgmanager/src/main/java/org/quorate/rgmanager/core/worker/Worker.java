package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.CONDITIONAL_START;
import static org.quorate.protocol.rgmanager.ServiceRequest.EXPECT;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.START;
import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;

/** Carries out the requests for one service on this member, one after the other. */
public final class Worker {
    private final ServiceName service;
    private final CoreContext context;
    private final Endings endings;
    private final JobQueue queue = new JobQueue();
    private final OperatedTree tree;
    private final RunPermission permission;
    private final ServiceLock lock;
    private final StepRunner runner;
    private final MigrationTargets sending;
    private final EmergencyStop emergency;
    private final StatusChecks checks;
    private final LockWait lockWait;
    private final Handover handover;
    private final Upkeep upkeep;
    private final MissedUpdate missed;

    /** The listener for the ends of jobs and of emergency stops. */
    public interface Endings {
        /** A job is over. */
        void ended(ServiceName service, Job job, Answer answer);

        /** Everything of the service was stopped since nothing may run here any more. */
        void stoppedInEmergency(ServiceName service, boolean success);
    }

    Worker(ServiceName service, CoreContext context, PeerCalls peerCalls, Endings endings) {
        this.service = service;
        this.context = context;
        this.endings = endings;
        tree = new OperatedTree(service, context);
        permission = new RunPermission(service, context, tree::mayRun);
        sending = new MigrationTargets(service, context, peerCalls);
        lock = permission.lock();
        runner = new StepRunner(service, context, peerCalls, permission, tree, this::isMoveWaiting, this::answered);
        emergency = new EmergencyStop(service, context, runner, permission, tree,
                success -> endings.stoppedInEmergency(service, success));
        checks = new StatusChecks(service, context, this, queue, runner, tree);
        lockWait = new LockWait(service, context, queue, runner, permission, endings);
        handover = new Handover(service, context, lock);
        missed = new MissedUpdate(service, context, this, tree);
        upkeep = new Upkeep(service, context, this, permission, tree, sending, checks);
    }

    public ServiceLock lock() {
        return lock;
    }

    public MigrationLock arrival() {
        return permission.arrival();
    }

    public MigrationTargets sending() {
        return sending;
    }

    public StatusChecks checks() {
        return checks;
    }

    public MissedUpdate missedUpdate() {
        return missed;
    }

    Upkeep upkeep() {
        return upkeep;
    }

    public LockWait lockWait() {
        return lockWait;
    }

    public Handover handover() {
        return handover;
    }

    /** The owner has begun a stop, and is going to ask this member for the start. */
    public void expectStart() {
        if (isIdle()) {
            handover.begin();
        }
    }

    /** Whether anything of it may run here. */
    boolean mayRunHere() {
        return permission.mayRunHere();
    }

    /** Keeps the present configuration for the running resources until they stop, despite any update. */
    public void keepConfiguration() {
        tree.keep();
    }

    /** Keeps the configuration that started the running resources, and operates them by it until they stop. */
    public void keepConfiguration(ServiceConfiguration by) {
        tree.keep(by);
    }

    /** The configuration in use defines what runs as the kept one does, and takes its place. No job may be running. */
    public void dropKeptConfiguration() {
        tree.unpin();
    }

    /** The configuration by which the service is operated; empty if none has defined it. */
    public Optional<ServiceConfiguration> configuration() {
        return tree.configuration();
    }

    /** Something new in it is started here as soon as its locks are held: another node may still have it. */
    public void growLater() {
        upkeep.growLater();
        lookAtLock();
    }

    /** As {@link Upkeep#growthAwaited}. */
    public Optional<Duration> growthAwaited() {
        return upkeep.growthAwaited();
    }

    /** The configuration that what runs of the service is operated by, if that is another one than the one in use. */
    public Optional<ServiceConfiguration> keptConfiguration() {
        return tree.kept();
    }

    /** The current and the waiting jobs, and whether the service's lock is held. */
    public String description() {
        return service + ": " + queue + (lock.isHeld() ? ", holds the lock" : "")
                + (arrival().isHeld() ? ", may have migrated here" : "");
    }

    /** The reason for the current step, such as the agent's error after a failed start. */
    public String cause() {
        return runner.cause();
    }

    public boolean isIdle() {
        boolean free = runner.isFree() || runner.waiting() instanceof WaitCondition.BetweenJobs;
        return free && queue.isEmpty();
    }

    /** Whether it does something that may change who runs the service. */
    public boolean isBusy() {
        boolean well = record().is(STARTED) && record().owner() == context.self();
        return queue.current().filter(j -> j.request() != STATUS || !well).isPresent();
    }

    /** Whether its job is a start that the cluster has decided on, which may still wait for its locks. */
    public boolean isStarting() {
        return queue.current().filter(job -> job.request() == START).isPresent();
    }

    /** Whether its job is to stop the service and start it here again. */
    public boolean isRestarting() {
        return queue.current().filter(job -> job.request() == RESTART).isPresent();
    }

    /** Whether the service's last stop on this node has failed, whatever its record says since. */
    public boolean hasFailedToStop() {
        return runner.hasFailedToStop();
    }

    /** Whether it does or will do anything but a routine check. */
    public boolean hasRequests() {
        return isBusy() || queue.hasWaiting(job -> job.request() != STATUS);
    }

    /** Whether an administrator's request to disable or stop the service waits. */
    boolean isStopWaiting() {
        return queue.hasWaiting(Job::endsWaiting);
    }

    private boolean isMoveWaiting() {
        return queue.hasWaiting(Job::isOrderedMove);
    }

    /** The record that it has asked to be written, and not heard of yet. */
    Optional<ServiceRecord> proposed() {
        return runner.waiting() instanceof WaitCondition.Written(_, var record, _) ? Optional.of(record)
                : Optional.empty();
    }

    private ServiceRecord record() {
        return context.record(service);
    }

    /** Whether a new configuration may take effect under it: nothing is being done to what it is made of. */
    public boolean isAtRest() {
        return queue.isCurrentNone() && !inEmergency() || runner.waiting() instanceof WaitCondition.Lock;
    }

    /** Jobs may begin again. */
    public void goOn() {
        handover.review();
        if (runner.isFree() && !queue.isEmpty()) {
            next();
        } else {
            lookAtLock();
        }
    }

    /** Accepts a job, or refuses it at once. */
    public void accept(Job job) {
        if (job.request() == EXPECT && job.origin() instanceof Job.Origin.Peer) {
            expect(job);
            return;
        }
        boolean awaitsStart = runner.waiting() instanceof WaitCondition.Reply(_, boolean starts) && starts;
        var refused = new JobAdmission(queue, awaitsStart, context.reconfiguring(service)).refusal(job);
        if (refused.isPresent()) {
            endings.ended(service, job, new Answer(refused.get(), 0, inTheWay()));
            return;
        }
        queue.add(job).forEach(j -> endings.ended(service, j, new Answer(ServiceResult.ABORTED, 0,
                ServicePhrases.verb(job.request()) + " of " + service + " goes first: " + job.why())));
        if (job.endsCheck()) {
            checks.endSoon();
        }
        if (runner.isFree()) {
            next();
        } else {
            if (job.endsWaiting() || job.isOrderedMove()) {
                tellOfOrder();
            }
            lockWait.yieldTo(job);
        }
    }

    /** A start on this node finds the order in the queue. One that another member runs for this worker has to hear. */
    private void tellOfOrder() {
        if (runner.waiting() instanceof WaitCondition.Reply(_, boolean starts) && starts) {
            context.health().orderWaits(service);
        }
    }

    /** The owner wants to migrate the VM here. It waits for the answer, so the request bypasses the queue. */
    private void expect(Job job) {
        if (context.ending() || inEmergency()) {
            endings.ended(service, job, new Answer(ServiceResult.TRY_AGAIN, 0, inTheWay()));
        } else {
            arrival().expect(answer -> endings.ended(service, job, answer));
        }
    }

    private String inTheWay() {
        String here = context.nameOf(context.self());
        if (context.reconfiguring(service)) {
            return here + " is applying a new configuration; try again when that is over";
        }
        return queue.current().map(j -> ServicePhrases.verb(j.request()) + " of " + service
                + " is being carried out on " + here
                + " (" + j.why() + "); try again when that is over").orElse(
                        "rgmanager on " + here + " is shutting down");
    }

    private void next() {
        runner.waitFor(new WaitCondition.Nothing());
        if (hasStrays()) {
            queue.addFirst(Job.forStrays());
        }
        var job = queue.next(context.reconfiguring(service));
        if (job.isEmpty()) {
            rest();
            return;
        }
        var begun = job.get();
        var overtaken = overtaken(begun);
        if (overtaken.isPresent()) {
            runner.go(new Answer(ServiceResult.ABORTED, 0, overtaken.get()));
            return;
        }
        if (begun.request() != STATUS) {
            context.say(Weight.DETAIL, begun.request().words() + " of " + service + ": " + begun.why());
        }
        runner.begin(begun, missed);
    }

    /** Why a job that nobody has ordered is not due any more. */
    private Optional<String> overtaken(Job job) {
        if (job.isForDependency() && new StartRule(context, service).dependencyMet()) {
            return Optional.of("its dependency is running again");
        }
        boolean settled = context.isOnline(record().owner()) || record().is(DISABLED, FAILED)
                || record().is(STOPPED) && context.note(service).intent() == Intent.STOP;
        return job.purpose() == RequestPurpose.RECONCILER_CHOSE && settled
                ? Optional.of("it is " + record().state().text()) : Optional.empty();
    }

    /** Whether resources that run against the record are to be stopped now. Nobody stops what is frozen. */
    private boolean hasStrays() {
        return lock.isStray() && !record().frozen() && !context.reconfiguring(service);
    }

    private void answered(Answer answer) {
        var job = queue.finish(answer.result());
        runner.expecting().ifPresent(sending::ended);
        if (runner.takeSkippedStart()) {
            upkeep.growLater();
        }
        if (job.request() == CONDITIONAL_START && answer.result() == ServiceResult.FAILURE) {
            // Its record says started, which must not last until the next regular check.
            queue.addFirst(Job.own(STATUS, 0, "a changed resource has failed to start"));
        }
        endings.ended(service, job, answer);
        // What follows from the end of a job may have begun something else already.
        if (runner.waiting() instanceof WaitCondition.BetweenJobs) {
            next();
        }
    }

    private void rest() {
        if (hasStrays()) {
            next();
        } else {
            upkeep.run();
        }
    }

    public void arrivalAnswered(long number, boolean granted, String why) {
        arrival().answered(number, granted, why);
        runner.arrivalAnswered(number, granted);
    }

    /** Whether it is an instance whose stop waits for the primary on this node. */
    public boolean waitsForPrimary() {
        return runner.waiting() instanceof WaitCondition.Tree(var run, _) && run.waitsForPrimary()
                || runner.waiting() instanceof WaitCondition.AllStopped(var stop) && stop.waitsForPrimary();
    }

    /** A resource may have failed: it is checked as soon as nothing else goes on. */
    public void checkEarly(String node, EarlyChecks.Sign sign) {
        if (lock.isHeld()) {
            checks.note(node, sign);
        }
        if (runner.isFree()) {
            rest();
        }
    }

    public void granted(long asking) {
        if (lock.granted(asking)) {
            if (runner.isFree()) {
                tree.adopt();
            }
            lookAtLock();
        }
    }

    /** A victim is fenced, or something was written: a lock that is waited for may be usable now, or not needed. */
    public void lookAtLock() {
        handover.review();
        if (runner.waiting() instanceof WaitCondition.Lock(var own)) {
            lockWait.look(own);
        } else if (runner.isFree()) {
            rest();
        }
    }

    /** A write of this member was heard by all. */
    public void written(GroupMessage.Write write, boolean accepted) {
        runner.written(write, accepted);
    }

    /** All members agree in a new epoch. */
    public void agreed() {
        handover.review();
        switch (runner.waiting()) {
            case WaitCondition.Lock _, WaitCondition.Nothing _ -> lookAtLock();
            case WaitCondition.Synced _, WaitCondition.Alone _, WaitCondition.Written _, WaitCondition.Tree _,
                    WaitCondition.Agent _,
                    WaitCondition.Reply _, WaitCondition.Pause _, WaitCondition.AgentToDiscard _,
                    WaitCondition.AllStopped _, WaitCondition.BetweenJobs _ -> runner.agreed();
        }
    }

    public void agentEnded(AgentEnded ended) {
        if (context.isUnit(service)) {
            // A plan waits for the end of a promotion, which may come in the middle of a traversal.
            context.changes().touchWorker(service);
        }
        switch (runner.waiting()) {
            case WaitCondition.Tree(var run, var then) ->
                    run.agentEnded(ended).ifPresent(r -> runner.go(then.apply(r)));
            case WaitCondition.Agent(var then) -> runner.go(then.apply(ended.exitCode(), ended.output()));
            case WaitCondition.AgentToDiscard(var run) -> emergency.discarded(run, ended.node(), ended.exitCode());
            case WaitCondition.AllStopped(var run) -> run.agentEnded(ended).ifPresent(emergency::over);
            case WaitCondition.Nothing _, WaitCondition.Synced _, WaitCondition.Lock _, WaitCondition.Alone _,
                    WaitCondition.Written _, WaitCondition.Reply _, WaitCondition.Pause _,
                    WaitCondition.BetweenJobs _ ->
                    throw new AssertionError(service + ": an agent ended that was not run");
        }
    }

    /** Whether it waits though nothing is in its way, or though nobody is going to resume its traversal. */
    boolean isForgotten() {
        return switch (runner.waiting()) {
            case WaitCondition.Lock _ ->
                    context.agreed() && permission.mayTakeParts() && context.parts().awaitsUnused(service);
            case WaitCondition.Tree(var run, _) -> run.isHeldUp() && !context.calls().isHeldUp(service);
            case WaitCondition.AllStopped(var run) -> run.isHeldUp() && !context.calls().isHeldUp(service);
            case WaitCondition.Nothing _, WaitCondition.Synced _, WaitCondition.Alone _, WaitCondition.Written _,
                    WaitCondition.Agent _, WaitCondition.Reply _, WaitCondition.Pause _,
                    WaitCondition.AgentToDiscard _, WaitCondition.BetweenJobs _ -> false;
        };
    }

    /** Another traversal has made way. */
    public void resume() {
        runner.resume();
        emergency.resume();
    }

    boolean mayEndPause() {
        return runner.mayEndPause();
    }

    void lookAtPause() {
        runner.lookAtPause();
    }

    public void pauseOver(long number) {
        runner.pauseOver(number);
    }

    /** Releases the locks without a stop. Returns false, and does nothing, while an agent runs. */
    public boolean leaveRunning(String why) {
        boolean still = !(runner.waiting() instanceof WaitCondition.Tree) && !inEmergency()
                && !(runner.waiting() instanceof WaitCondition.Agent) && !arrival().isHeld();
        if (still) {
            lock.leaveToReservation(why);
        }
        return still;
    }

    /** Whether the locks of the service and of all its resources are held. */
    public boolean holdsAllLocks() {
        return lock.isHeld() && tree.configuration().filter(by -> context.parts().has(service, by)).isPresent();
    }

    /** Nothing may run here any more: whatever goes on is given up, and what runs is stopped. */
    public void emergency(String why) {
        queue.clear().forEach(j -> endings.ended(service, j, new Answer(ServiceResult.NO_QUORUM, 0, why)));
        arrival().refuse(why);
        context.changes().touch(service);
        emergency.begin(why);
        checks.endSoon();
    }

    /** Whether {@link #emergency} is not over yet. */
    boolean inEmergency() {
        return emergency.isGoingOn();
    }
}
