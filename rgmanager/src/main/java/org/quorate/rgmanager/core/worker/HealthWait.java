package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/**
 * The end of a resource's start: the wait until its health check passes. It consists of short calls, so that a stop or
 * an update can end it. If the check does not pass in time, the start fails only while that can lead to a better place.
 */
final class HealthWait {
    /** A service that is busy, as with the recovery of a database, gets this many times its patience. */
    private static final int WHILE_BUSY = 5;

    private final ServiceName service;
    private final CoreContext context;
    private final TreeNode use;
    private final String start;
    private final Operation operation;
    private final BooleanSupplier isMoveWaiting;
    private final Moment began;
    /** The exits of the resource's main process that the agent has been asked about. */
    private long exits;
    /** The last moment at which the service was seen busy, or else {@link #began}. */
    private Moment busyAt;
    /** Whether a decision has told of the wait. */
    private boolean told;

    /** What follows a call. */
    sealed interface Next {}

    /** The wait goes on with this call. */
    record Call(RunAgent call) implements Next {}

    /** The start has succeeded. A {@code remark} says that it has without a pass. */
    record Started(Optional<String> remark) implements Next {}

    /** The start has failed, for this reason. */
    record Failed(String why) implements Next {}

    /** The program has exited, and the call that has just ended has its error. */
    record Died() implements Next {}

    /** Begins with the agent's start at the path {@code start}, which {@link HealthWaits} has chosen. */
    HealthWait(ServiceName service, CoreContext context, TreeNode use, String start, Operation operation,
            BooleanSupplier isMoveWaiting) {
        this.service = service;
        this.context = context;
        this.use = use;
        this.start = start;
        this.operation = operation;
        this.isMoveWaiting = isMoveWaiting;
        began = context.now();
        busyAt = began;
        exits = use.checks().exits();
    }

    /** The path of the resource whose start ends with the wait. */
    String start() {
        return start;
    }

    /** The agent's start has succeeded. A replica may need a primary to pass, which comes only after the start. */
    Next begin() {
        busyAt = context.now();
        return check().filter(check -> use.role() != Role.REPLICA && !isInterrupted()
                        && !context.health().alarms().isRaised(use.path(), check))
                .<Next>map(check -> new Call(RunAgent.health(use, check))).orElse(new Started(Optional.empty()));
    }

    /** One of its calls has ended. */
    Next after(RunAgent call, AgentEnded ended) {
        var next = nextAfter(call, ended);
        if (call.isHealthCheck() || !(next instanceof Call)) {
            context.health().awaits(use.path(), Optional.of(ended.output()).filter(_ -> next instanceof Call));
        }
        return next;
    }

    private Next nextAfter(RunAgent call, AgentEnded ended) {
        var check = check();
        if (check.isEmpty() || ended.cause() == AgentEnded.Cause.CANCELLED || isInterrupted()) {
            return new Started(Optional.empty());
        }
        var again = new Call(RunAgent.health(use, check.get()));
        if (!call.isHealthCheck()) {
            return use.resource().rule().api().meaning("status", ended.exitCode()) == 0 ? again : new Died();
        }
        if (!call.agent().equals(check.get().target())) {
            return again;
        }
        if (ended.exitCode() == 0) {
            context.health().passed(use.path(), check.get());
            return new Started(Optional.empty());
        }
        if (exits < use.checks().exits()) {
            exits = use.checks().exits();
            return new Call(RunAgent.of(use, "status", 0).orElse(again.call()));
        }
        if (ended.exitCode() == HealthCheck.UNUSABLE) {
            String why = "the health check of " + use.resource().fullName() + " cannot be run: " + ended.output();
            remember(why, ResourceFailure.Kind.FAILED, ended.output());
            return underAlarm(check.get(), why);
        }
        busyAt = ended.exitCode() == HealthCheck.BUSY ? context.now() : busyAt;
        if (!told && began.until(context.now()).compareTo(quietTime(check.get())) >= 0) {
            told = true;
            String why = "it has not passed since the start on " + context.nameOf(context.self()) + ": "
                    + ended.output();
            remember(why, ResourceFailure.Kind.AWAITED, ended.output());
            new Decisions(context).tellOnce(service, "wait for the health check of " + use.resource().fullName(), why);
        }
        return judge(check.get(), ended.output()).orElse(again);
    }

    private Optional<Next> judge(HealthCheck check, String answer) {
        var waited = began.until(context.now());
        boolean idle = busyAt.until(context.now()).compareTo(quietTime(check)) >= 0;
        if (waited.compareTo(check.patience().multipliedBy(idle ? 1 : WHILE_BUSY)) < 0) {
            return Optional.empty();
        }
        String why = "the health check of " + use.resource().fullName() + " has not passed within "
                + waited.toSeconds() + " s: " + answer;
        remember(why, ResourceFailure.Kind.TIMED_OUT, answer);
        if (idle && hasBetterPlace()) {
            return Optional.of(new Failed(why));
        }
        return Optional.of(underAlarm(check, why));
    }

    private Next underAlarm(HealthCheck check, String why) {
        context.health().alarms().raise(service, use.path(), check, why);
        return new Started(Optional.of(why));
    }

    private void remember(String line, ResourceFailure.Kind kind, String answer) {
        context.troubles().failed(service, line, new ResourceFailure(context.self(), use.resource().fullName(),
                ResourceFailure.HEALTH, kind,
                kind == ResourceFailure.Kind.FAILED ? 0 : (int) began.until(context.now()).toSeconds(), answer));
    }

    /** A service has to be idle for as long as it would take a hang to be noticed. */
    private static Duration quietTime(HealthCheck check) {
        return check.interval().multipliedBy(check.failures());
    }

    /** By the configuration in use, so that the correction of a mistyped check ends the wait. */
    private Optional<HealthCheck> check() {
        return context.configuration().healthChecked(service).stream().filter(one -> one.path().equals(use.path()))
                .findFirst().flatMap(TreeNode::health);
    }

    private boolean isInterrupted() {
        return context.isStopWaiting(service) || isMoveWaiting.getAsBoolean() || context.ending()
                || operation == Operation.START && context.reconfiguring(service);
    }

    /** No member fails the start twice for one cause, so the service comes to rest. */
    private boolean hasBetterPlace() {
        var replicated = context.configuration().replicated();
        if (operation != Operation.START) {
            return use.independent() && use.restarts().isPresent();
        } else if (context.locked() || context.isUnit(service) && !replicated.isInstance(service)) {
            return false;
        } else if (replicated.isInstance(service)) {
            return context.online().stream()
                    .map(node -> ReplicatedServices.instance(replicated.serviceOf(service), node))
                    .anyMatch(other -> context.record(other).is(STARTED)
                            && context.health().alarms().raised(other).findAny().isEmpty());
        }
        var tried = context.note(service).failedStarts().keySet();
        var untried = context.online().stream().filter(node -> node != context.self() && !tried.contains(node))
                .toList();
        return !tried.contains(context.self()) && context.ranking(service, untried).free().findAny().isPresent();
    }
}
