package org.quorate.rgmanager.core.worker;

import static org.quorate.api.rgmanager.ServiceRequest.ARRIVED;
import static org.quorate.api.rgmanager.ServiceRequest.CONDITIONAL_START;
import static org.quorate.api.rgmanager.ServiceRequest.EXPECT;
import static org.quorate.api.rgmanager.ServiceRequest.INIT;
import static org.quorate.api.rgmanager.ServiceRequest.STATUS;
import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.MIGRATING;
import static org.quorate.api.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.Optional;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Carries out the requests for one service on this member, one after the other. */
public final class Worker {
    /** A running status check holds up a request or an update for this long. */
    private static final Duration CHECK_GRACE = Duration.ofSeconds(2);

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
    private final EarlyChecks earlyChecks;
    private final PostponedStart postponed;
    /** Whether a CheckDue timer is pending; there is at most one. */
    private boolean checkSet;
    /** Whether a clean-up stop was queued for a disabled VM that may be here; reset when that no longer holds. */
    private boolean swept;
    /** Whether the service runs here without what the last configuration added to it. */
    private boolean growing;

    /** Who hears of what a worker ends. */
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
        earlyChecks = new EarlyChecks(service, context);
        postponed = new PostponedStart(service, context);
        runner = new StepRunner(service, context, peerCalls, permission, tree, this::answered);
        emergency = new EmergencyStop(service, context, runner, permission, tree,
                success -> endings.stoppedInEmergency(service, success));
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

    /** Whether anything of it may run here. */
    boolean mayRunHere() {
        return permission.mayRunHere();
    }

    /** What runs of the service is operated as now until it has been stopped, whatever configuration takes effect. */
    public void keepConfiguration() {
        tree.keep();
    }

    /** What runs of the service was started by this configuration, and is operated by it until it has been stopped. */
    public void keepConfiguration(ServiceConfiguration by) {
        tree.keep(by);
    }

    /** What is known of the service by whatever configuration it is operated by; none if none knew it. */
    public Optional<ServiceConfiguration> configuration() {
        return tree.configuration();
    }

    /** Something new in it is started here as soon as its locks are held: another node may still have it. */
    public void growLater() {
        growing = true;
        lookAtLock();
    }

    /** The configuration that what runs of the service is operated by, if that is another one than the one in use. */
    public Optional<ServiceConfiguration> keptConfiguration() {
        return tree.kept();
    }

    /** What it does, what waits, and whether the service's lock is held. */
    public String description() {
        return service + ": " + queue + (lock.isHeld() ? ", holds the lock" : "")
                + (arrival().isHeld() ? ", may have migrated here" : "");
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

    /** Whether an administrator's request to disable or stop the service waits. */
    boolean isStopWaiting() {
        return queue.hasWaiting(Job::endsWaiting);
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
        if (runner.isFree() && !queue.isEmpty()) {
            next();
        } else {
            lookAtLock();
        }
    }

    private Optional<ServiceResult> refusal(Job job) {
        boolean fromPeer = job.origin() instanceof Job.Origin.Peer;
        if (!context.reconfiguring(service) || !fromPeer) {
            return queue.refusal(job);
        }
        // It must not wait for us: what we wait for may wait for it. It asks again, as if we did not know the service.
        return switch (job.request()) {
            case START_REMOTE, START_RECOVER -> Optional.of(ServiceResult.NO_SERVICE);
            case STATUS_ELSEWHERE, ARRIVED -> Optional.of(ServiceResult.TRY_AGAIN);
            default -> queue.refusal(job);
        };
    }

    /** Accepts a job, or refuses it at once. */
    public void accept(Job job) {
        if (job.request() == EXPECT && job.origin() instanceof Job.Origin.Peer) {
            expect(job);
            return;
        }
        var refused = refusal(job);
        if (refused.isPresent()) {
            endings.ended(service, job, new Answer(refused.get(), 0, inTheWay()));
            return;
        }
        queue.add(job).forEach(j -> endings.ended(service, j, new Answer(ServiceResult.ABORTED, 0,
                job.request().words() + " of " + service + " goes first: " + job.why())));
        if (job.endsCheck()) {
            endCheckSoon();
        }
        if (runner.isFree()) {
            next();
        } else if (job.isForChange() && runner.waiting() instanceof WaitCondition.Lock(var own)) {
            // The lock cannot be used before the change is over, and the change would wait for whoever waits for it.
            lock.dropUnlessHeld("the configuration changes first");
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, "the configuration is changing")));
        } else if (job.endsWaiting() && runner.waiting() instanceof WaitCondition.Lock(var own)) {
            lock.dropUnlessHeld("its start was cancelled");
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, job.why())));
        }
    }

    /** Something waits for the running status check, if there is one. A healthy check gets time to finish. */
    public void endCheckSoon() {
        if (check().isPresent()) {
            context.wake(CHECK_GRACE, new ServicesEvent.CheckInTheWay(service));
        }
    }

    /** Ends the running status check, if something still waits for it. */
    public void checkInTheWay() {
        if (queue.hasWaiting(Job::endsCheck) || context.reconfiguring(service) || inEmergency()) {
            check().ifPresent(TreeRun::cancelCheck);
            // The agent may end by itself first, and the next one hang.
            endCheckSoon();
        }
    }

    private Optional<TreeRun> check() {
        var run = runner.waiting() instanceof WaitCondition.AgentToDiscard(var discarded) ? discarded
                : runner.waiting() instanceof WaitCondition.Tree(var walking, _) ? Optional.of(walking)
                : Optional.<TreeRun>empty();
        return run.filter(TreeRun::isCheck);
    }

    /** Its owner wants to send it here, and waits for the answer with everything else. */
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
        return queue.current().map(j -> j.request().words() + " of " + service + " is being carried out on " + here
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
        if (begun.isForDependency() && new MemberChoice(context).dependencyMet(service)) {
            runner.go(new Answer(ServiceResult.ABORTED, 0, "its dependency is running again"));
            return;
        }
        if (begun.request() != STATUS) {
            context.say(Weight.DETAIL, begun.request().words() + " of " + service + ": " + begun.why());
        }
        runner.begin(begun);
    }

    /** Whether resources that run against the record are to be stopped now. Nobody stops what is frozen. */
    private boolean hasStrays() {
        return lock.isStray() && !record().frozen() && !context.reconfiguring(service);
    }

    private void answered(Answer answer) {
        var job = queue.finish(answer.result());
        if (runner.isPutOff() && answer.result() != ServiceResult.SUCCESS) {
            postponed.add(record());
        }
        runner.expecting().ifPresent(sending::ended);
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
            return;
        }
        if (permission.hasArrived()) {
            if (!tree.mayRun()) {
                tree.adopt();
            }
            arrival().drop("it has arrived and its lock is held here");
            // Nobody may know any more whom else it was sent to before.
            sending.mayHaveBegun();
        }
        if (context.agreed() && lock.isHeld()) {
            sending.noMore();
        }
        lock.dropIfNotMine();
        if (context.agreed() && !lock.isHeld() && record().owner() != context.self()) {
            tree.stopped();
            if (!mayRunHere()) {
                tree.forget();
            }
        }
        boolean mine = context.agreed() && record().owner() == context.self() && record().is(STARTED, MIGRATING);
        if (mine && !lock.isHeld()) {
            // It came here by itself, or was sent: it runs, and its lock has to follow.
            lock.takeUnlessAsked();
            sending.mayHaveBegun();
        }
        if (mine && lock.isHeld()) {
            takeParts();
        }
        if (mine && lock.isHeld() && !checkSet) {
            checkSet = true;
            context.wake(context.configuration().checkInterval(service), new ServicesEvent.CheckDue(service));
        }
        if (mine && lock.isHeld() && isIdle() && earlyChecks.take()) {
            accept(Job.own(STATUS, 0, "a main process has exited"));
        }
        sweep();
    }

    /** Of what runs here and was not started by this manager, or has grown since, not all need be locked yet. */
    private void takeParts() {
        boolean complete = tree.configuration().filter(by -> context.parts().take(service, by)).isPresent();
        if (complete && growing && !context.reconfiguring(service) && !record().frozen()) {
            growing = false;
            accept(Job.own(CONDITIONAL_START, 0, "its new resources have stopped elsewhere"));
        }
    }

    /** It may have come here, and was disabled before anybody could look. */
    private void sweep() {
        boolean due = arrival().isHeld() && context.agreed() && record().is(DISABLED) && !context.ending();
        if (due && !swept) {
            swept = true;
            accept(Job.own(INIT, 0, "it is disabled, and may have migrated here"));
        }
        swept &= due;
    }

    /** The time of a postponed start has come. */
    public void startDue() {
        postponed.due(isIdle()).ifPresent(this::accept);
    }

    public void arrivalAnswered(long number, boolean granted, String why) {
        arrival().answered(number, granted, why);
        runner.arrivalAnswered(number, granted);
    }

    /** It is time for a status check; while something else goes on, that will see to it. */
    public void checkDue() {
        checkSet = false;
        if (isIdle()) {
            accept(Job.own(STATUS, 0, "a status check is due"));
        }
    }

    /** Checks the resources that can be promoted, whatever their intervals. */
    public void checkRoles() {
        var replicas = tree.root().stream().flatMap(TreeNode::subtree)
                .filter(use -> use.role() == Role.REPLICA).toList();
        replicas.forEach(use -> use.checks().processExited());
        if (!replicas.isEmpty() && record().is(STARTED) && record().owner() == context.self()) {
            accept(Job.own(STATUS, 0, "its role may change"));
        }
    }

    /** Whether it is an instance whose stop waits for the primary on this node. */
    public boolean waitsForPrimary() {
        return runner.waiting() instanceof WaitCondition.Tree(var run, _) && run.waitsForPrimary()
                || runner.waiting() instanceof WaitCondition.AllStopped(var stop) && stop.waitsForPrimary();
    }

    /** The main process of a resource has exited: it is checked as soon as nothing else goes on. */
    public void processExited(String node) {
        if (lock.isHeld()) {
            tree.root().ifPresent(root -> earlyChecks.exited(root, node));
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
        if (!(runner.waiting() instanceof WaitCondition.Lock(var own))) {
            if (runner.isFree()) {
                rest();
            }
            return;
        }
        if (!context.agreed()) {
            // The owner may have restarted. Only the exchange of reports establishes that its service has stopped.
            return;
        }
        var refused = permission.unconfigured().or(own.refused());
        if (refused.isPresent()) {
            lock.dropIfNotMine();
            lock.dropUnlessHeld("it is not needed any more");
            runner.go(own.otherwise().apply(refused.get()));
        } else if (permission.mayOwn()) {
            runner.go(own.waited().get());
        }
    }

    public void refused(long asking, String why) {
        if (lock.refused(asking) && runner.waiting() instanceof WaitCondition.Lock(var own)) {
            String line = "cannot acquire the lock of " + service + ": " + why;
            context.say(Weight.WARNING, line);
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, line)));
        }
    }

    /**
     * The start has waited quite long. It goes on waiting where something else has to end first; people are told what,
     * and need not wait with it.
     */
    public void lockLate(long asking) {
        if (!(runner.waiting() instanceof WaitCondition.Lock(var own)) || asking != lock.number()) {
            return;
        }
        var start = new StartBlocker(service, context);
        if (start.lasts() || queue.current().map(Job::isOwn).orElse(false)) {
            new Decisions(context).tellOnce(service, "postpone the start on " + context.nameOf(context.self()),
                    start.why());
            var answer = new Answer(context.members().anyVictim() ? ServiceResult.FENCING : ServiceResult.TRY_AGAIN, 0,
                    start.why() + "; " + service + " starts as soon as that is over");
            // The manager that asks may hold what this start waits for, and cannot apply an update while it is busy.
            queue.detach(job -> job.isAskedStart() || job.isRemoteStart() && !context.members().anyVictim())
                    .forEach(job -> endings.ended(service, job, answer));
            permission.lookLater();
            return;
        }
        lock.dropUnlessInUse("timed out waiting for it");
        runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, start.why()
                + "; try again when clustat shows that it is over")));
    }

    /** A write of this member was heard by all. */
    public void written(GroupMessage.Write write, boolean accepted) {
        runner.written(write, accepted);
    }

    /** All members agree in a new epoch. */
    public void agreed() {
        switch (runner.waiting()) {
            case WaitCondition.Lock _, WaitCondition.Nothing _ -> lookAtLock();
            case WaitCondition.Synced _, WaitCondition.Alone _, WaitCondition.Written _, WaitCondition.Tree _,
                    WaitCondition.Agent _,
                    WaitCondition.Reply _, WaitCondition.Pause _, WaitCondition.AgentToDiscard _,
                    WaitCondition.AllStopped _, WaitCondition.BetweenJobs _ -> runner.agreed();
        }
    }

    public void agentEnded(AgentEnded ended) {
        switch (runner.waiting()) {
            case WaitCondition.Tree(var run, var then) ->
                    run.agentEnded(ended).ifPresent(r -> runner.go(then.apply(r)));
            case WaitCondition.Agent(var then) -> runner.go(then.apply(ended.exitCode()));
            case WaitCondition.AgentToDiscard(var run) -> emergency.discarded(run, ended.node(), ended.exitCode());
            case WaitCondition.AllStopped(var run) -> run.agentEnded(ended).ifPresent(emergency::over);
            case WaitCondition.Nothing _, WaitCondition.Synced _, WaitCondition.Lock _, WaitCondition.Alone _,
                    WaitCondition.Written _, WaitCondition.Reply _, WaitCondition.Pause _,
                    WaitCondition.BetweenJobs _ ->
                    throw new AssertionError(service + ": an agent ended that was not run");
        }
    }

    /** Whether it waits though nothing is in its way, or though nobody is going to resume its walk. */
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

    /** Another walk has made way. */
    public void resume() {
        runner.resume();
        emergency.resume();
    }

    /** The record of a service that depends on this one was written. */
    public void dependentWritten() {
        runner.lookAtPause();
    }

    public void pauseOver(long number) {
        runner.pauseOver(number);
    }

    /** Nothing may run here any more: whatever goes on is given up, and what runs is stopped. */
    public void emergency(String why) {
        queue.clear().forEach(j -> endings.ended(service, j, new Answer(ServiceResult.NO_QUORUM, 0, why)));
        arrival().refuse(why);
        context.changes().touch(service);
        emergency.begin(why);
        endCheckSoon();
    }

    /** Whether {@link #emergency} is not over yet. */
    boolean inEmergency() {
        return emergency.isGoingOn();
    }
}
