package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ResourceFact.Health;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** The status checks of one service on this member: when one begins, and when one has to make way. */
public final class StatusChecks {
    /** A running status check holds up a request or an update for this long. */
    private static final Duration CHECK_GRACE = Duration.ofSeconds(2);
    private static final Duration BETWEEN_TRIALS = Duration.ofSeconds(1);
    /** A broken release often exits only a moment after its unit or script has reported the start. */
    private static final Duration PROBATION = Duration.ofSeconds(3);

    private final ServiceName service;
    private final CoreContext context;
    private final Worker worker;
    private final JobQueue queue;
    private final StepRunner runner;
    private final OperatedTree tree;
    private final EarlyChecks early;
    /** Whether a CheckDue timer is pending; there is at most one. */
    private boolean timerSet;
    /** No trial begins before this. */
    private Moment nextTrial;
    /** Whether only {@link #checkRoles} may begin a check. */
    private boolean held;

    StatusChecks(ServiceName service, CoreContext context, Worker worker, JobQueue queue, StepRunner runner,
            OperatedTree tree) {
        this.service = service;
        this.context = context;
        this.worker = worker;
        this.queue = queue;
        this.runner = runner;
        this.tree = tree;
        early = new EarlyChecks(service, context);
        nextTrial = context.now();
    }

    /** Sets the timer of the next regular check, unless it is set. */
    void schedule() {
        if (!timerSet) {
            timerSet = true;
            context.wake(context.configuration().checkInterval(service), new ServicesEvent.CheckDue(service));
        }
    }

    /** The resource at this path may have failed. */
    void note(String node, EarlyChecks.Sign sign) {
        tree.root().ifPresent(root -> early.note(root, node, sign));
    }

    /** Begins a check ahead of its time after a sign of failure, if nothing else goes on. */
    void beginEarly() {
        if (mayBegin() && (early.take() || context.health().takeDue(service))) {
            worker.accept(Job.own(STATUS, 0, "a resource may have failed"));
        }
    }

    /** Has the health checks of the supervised resources repeated, and no others. */
    void followHealth() {
        context.health().follow(service, healthChecked());
    }

    private List<TreeNode> healthChecked() {
        return tree.configuration().filter(_ -> isSupervised() && worker.lock().isHeld()).stream()
                .flatMap(by -> by.healthChecked(service).stream())
                .filter(use -> isCheckable(use) && !context.isUnmanaged(use.path())).toList();
    }

    /** A running status check may hang with the resource whose health check has failed, and then makes way. */
    public void healthAnswered(ServicesEvent.HealthAnswered answer) {
        context.health().answered(answer);
        if (context.health().isDue(service)) {
            endSoon();
            worker.lookAtLock();
        }
    }

    /** The start of the resource at this path has left a program running. */
    public void programStarted(String node) {
        tree.root().stream().flatMap(TreeNode::subtree).filter(use -> use.path().equals(node))
                .forEach(use -> use.checks().programStarted());
    }

    /** It is time for a status check; while something else goes on, that will see to it. */
    public void due() {
        timerSet = false;
        beginDue();
    }

    private void beginDue() {
        if (mayBegin()) {
            worker.accept(Job.own(STATUS, 0, "a status check is due"));
        }
    }

    boolean mayBegin() {
        return !held && worker.isIdle();
    }

    /** Puts the checks off until {@link #release}. One that runs goes on. */
    public void hold() {
        held = true;
    }

    /** Makes up for the checks that were put off. */
    public void release() {
        held = false;
        beginDue();
    }

    /** Checks the resources that can be promoted, whatever their intervals. */
    public void checkRoles() {
        var replicas = tree.root().stream().flatMap(TreeNode::subtree)
                .filter(use -> use.role() == Role.REPLICA).toList();
        replicas.forEach(use -> use.checks().processExited());
        var record = context.record(service);
        if (!replicas.isEmpty() && record.is(STARTED) && record.owner() == context.self()) {
            worker.accept(Job.own(STATUS, 0, "its role may change"));
        }
    }

    /** Whether the service is supervised here, and has a resource that has passed no check since then. */
    public boolean awaitsPass(Moment since) {
        return isSupervised() && (unchecked(since).findAny().isPresent() || healthChecked().stream().anyMatch(use ->
                List.of(Health.NONE, Health.WAVERS).contains(context.health().state(service, use))));
    }

    /** Whether the service runs here, and is not paused. */
    boolean isSupervised() {
        var record = context.record(service);
        return record.is(STARTED) && record.owner() == context.self() && !record.frozen();
    }

    /** Checks all running resources whatever their intervals, and returns them. {@link #mayBegin} must hold. */
    List<TreeNode> beginDemanded() {
        var resources = checkable().toList();
        resources.forEach(use -> use.checks().openDemand(use.resource().actions()));
        worker.accept(Job.own(STATUS, 0, "an administrator asks for a check"));
        return resources;
    }

    /** Tries the checks of those resources ahead of their time, because a command waits for them. */
    public void beginTrial(Moment since) {
        var due = unchecked(since).filter(use -> !context.now().isBefore(countsFrom(use, since))).toList();
        if (mayBegin() && !context.now().isBefore(nextTrial) && !due.isEmpty()) {
            due.forEach(use -> use.checks().wantTrial());
            worker.accept(Job.own(STATUS, 0, "a command waits for its check"));
            // A check that found no free slot has ended at once, and needs no rest.
            nextTrial = worker.isIdle() ? nextTrial : context.now().plus(BETWEEN_TRIALS);
        }
    }

    private Stream<TreeNode> unchecked(Moment since) {
        return checkable().filter(use -> !use.checks().hasPassedSince(countsFrom(use, since),
                use.resource().actions()));
    }

    /** From when a check shows that a change at this moment has succeeded. Other agents wait for their servers. */
    private static Moment countsFrom(TreeNode use, Moment since) {
        return use.checks().lastStart().filter(start -> !start.isBefore(since) && use.checks().hasProgram()
                        && use.health().isEmpty() && List.of("script", "systemd").contains(use.resource().type()))
                .map(start -> start.plus(PROBATION)).orElse(since);
    }

    private Stream<TreeNode> checkable() {
        return tree.root().stream().flatMap(TreeNode::subtree).filter(StatusChecks::isCheckable);
    }

    /** A promotion is checked by its instance. */
    private static boolean isCheckable(TreeNode use) {
        return use.state() == ResourceState.STARTED && !use.isNew() && use.role() != Role.PROMOTION;
    }

    /** Something waits for the running status check, if there is one. A healthy check gets time to finish. */
    public void endSoon() {
        if (running().isPresent()) {
            context.wake(CHECK_GRACE, new ServicesEvent.CheckInTheWay(service));
        }
    }

    /** Ends the running status check, if something still waits for it. */
    public void endIfInTheWay() {
        if (queue.hasWaiting(Job::endsCheck) || context.reconfiguring(service) || worker.inEmergency()
                || context.health().isDue(service)) {
            running().ifPresent(TreeRun::cancelCheck);
            // The agent may end by itself first, and the next one hang.
            endSoon();
        }
    }

    private Optional<TreeRun> running() {
        var run = runner.waiting() instanceof WaitCondition.AgentToDiscard(var discarded) ? discarded
                : runner.waiting() instanceof WaitCondition.Tree(var traversing, _) ? Optional.of(traversing)
                : Optional.<TreeRun>empty();
        return run.filter(one -> one.isCheck() || one.isAwaitingHealth() && worker.inEmergency());
    }
}
