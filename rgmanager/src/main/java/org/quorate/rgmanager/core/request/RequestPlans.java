package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_REMOTE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_USER;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.UNINITIALIZED;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wording.Phrase;

/** The first step of each request: the table of contents. */
public final class RequestPlans {
    /** What only a plan does to a primary or an instance; it starts them with START_REMOTE. */
    private static final Set<ServiceRequest> PLANNED = EnumSet.of(ServiceRequest.START, ServiceRequest.START_RECOVER,
            ServiceRequest.ENABLE, RESTART, ServiceRequest.RELOCATE, ServiceRequest.MIGRATE);

    private final ClusterState cluster;

    /** Decides by what these surroundings say. */
    public RequestPlans(ClusterState cluster) {
        this.cluster = cluster;
    }

    /**
     * Begins a request.
     *
     * @param target node id of the member asked for, 0 for none
     */
    public RequestStep begin(ServiceRequest request, ServiceName service, int target, RequestPurpose purpose) {
        var context = new ServiceContext(service, cluster);
        if (request == ServiceRequest.ENABLE && cluster.configuration().replicated().has(service)) {
            // Its coordinator asks, and starts it once this is written.
            return new RequestStep.Write(r -> Optional.of(context.in(r, STOPPED)).filter(_ -> r.is(STOPPED, DISABLED)),
                    false, Answer::done, Answer::done);
        }
        if (cluster.isUnit(service) && PLANNED.contains(request)) {
            return Answer.because(ServiceResult.INVALID, "only its plans start or move " + service);
        }
        return switch (request) {
            case START, START_RECOVER, START_REMOTE, ENABLE -> start(request, context, target, purpose);
            // The event master moves a service by a stop that names the next node, and a start.
            case STOP_USER -> new RequestStep.HandOver(cluster.central() && purpose == RequestPurpose.PLAIN
                    ? target : 0, () -> stop(request, context, purpose));
            case STOP, STOP_RECOVER, STOP_EXITING, DISABLE -> stop(request, context, purpose);
            case RESTART -> restart(context);
            case RELOCATE -> new Relocating(context).relocate(target, answer -> answer);
            case STATUS -> purpose == RequestPurpose.AFTER_ADOPTION ? new Checking(context).checkAdopted()
                    : new Checking(context).check();
            case STATUS_ELSEWHERE -> inquire(context, () -> Answer.of(ServiceResult.NO));
            case ARRIVED -> inquire(context, () -> new RequestStep.NotArrived(() -> Answer.of(ServiceResult.NO)));
            case MIGRATE -> new Migrating(context).migrate(target);
            case FREEZE -> freeze(context, true);
            case UNFREEZE -> freeze(context, false);
            case CONVALESCE -> convalesce(context);
            case INIT -> new RequestStep.Operate(Operation.STOP,
                    stopped -> stopped.failure() ? Answer.because(ServiceResult.FAILURE,
                            context.reasons().didNotStop(stopped.why())) : new RequestStep.NotArrived(Answer::done));
            case CONDITIONAL_STOP -> conditional(context, Operation.CONDITIONAL_STOP);
            case CONDITIONAL_START -> conditional(context, Operation.CONDITIONAL_START);
            case FORCE -> Answer.because(ServiceResult.INVALID, service + " has no primary; leave out --force");
            case EXITING, STATUS_INQUIRY, LOCK, UNLOCK, LOCK_QUERY, EXPECT -> Answer.because(ServiceResult.INVALID,
                    request.words() + " does not apply to a single service");
        };
    }

    /** Begins the stop of resources that may run on this node against the service's record. */
    public RequestStep clear(ServiceName service) {
        return new Clearing(new ServiceContext(service, cluster)).clear();
    }

    /**
     * Begins the restart of one resource.
     *
     * @param running the tree by which this node runs the service, if it does
     */
    public RequestStep restartResource(ServiceName service, Optional<TreeNode> running, String path) {
        var context = new ServiceContext(service, cluster);
        return unlessRunningHere(context).or(() -> new SightingRules(cluster, service).againstRestart()
                        .map(why -> Answer.because(ServiceResult.FAILURE, why))).<RequestStep>map(refusal -> refusal)
                .orElseGet(() -> new RestartingResource(context).restart(running, path));
    }

    /** The first step of a reload of the resource of this name, or of all units and scripts. */
    public RequestStep reload(ServiceName service, Optional<TreeNode> running, String name) {
        var context = new ServiceContext(service, cluster);
        return unlessRunningHere(context).<RequestStep>map(refusal -> refusal)
                .orElseGet(() -> new Reloading(context).reload(running, name));
    }

    private RequestStep start(ServiceRequest request, ServiceContext context, int target, RequestPurpose purpose) {
        var starting = new Starting(context);
        return switch (request) {
            case START_RECOVER, START_REMOTE -> starting.startFor(request);
            case ENABLE -> {
                if (purpose == RequestPurpose.DOMAIN_CHOOSES) {
                    yield starting.followDomain();
                }
                yield target == 0 || target == cluster.self() ? starting.start(request)
                        : new RequestStep.Ask(target, request, answer -> answer);
            }
            default -> starting.start(request, purpose == RequestPurpose.RECONCILER_CHOSE);
        };
    }

    private RequestStep stop(ServiceRequest request, ServiceContext context, RequestPurpose purpose) {
        boolean byAdministrator = Intent.of(request, cluster.central(), purpose) == Intent.STOP;
        var stopping = new Stopping(context, purpose == RequestPurpose.VOUCHED_STOPPED);
        // If it is stopped already, a write is needed all the same: its intent ends the attempts to start it.
        return stopping.stop(request == ServiceRequest.STOP_EXITING ? STOP : request, stopped ->
                byAdministrator && stopped.isDone() && cluster.isStartDue(context.name())
                        ? new RequestStep.Write(r -> Optional.of(r).filter(_ -> r.is(STOPPED)), false, () -> stopped,
                                () -> stop(request, context, purpose))
                        : stopped);
    }

    /** The locks stay here during a restart, but a VM also waits for victims that it may have been sent to. */
    private static RequestStep restart(ServiceContext context) {
        return context.againstInterruption().filter(_ -> context.policy().migratable()).<RequestStep>map(no -> no)
                .orElseGet(() -> new Stopping(context).stop(STOP_USER,
                        stopped -> stopped.isDone() ? new Starting(context).start(RESTART) : stopped));
    }

    private RequestStep inquire(ServiceContext context, Supplier<RequestStep> runsNotHere) {
        if (context.record().frozen()) {
            // Not to be looked at; who was written down last has it, and nobody else.
            boolean mine = context.record().owner() == cluster.self();
            return Answer.of(mine ? ServiceResult.YES : ServiceResult.NO);
        }
        return new RequestStep.Operate(Operation.INQUIRY, found -> {
            if (found.uncertain()) {
                return Answer.because(ServiceResult.FAILURE, context.reasons().cannotTell(found.why()));
            }
            return found.failure() ? runsNotHere.get()
                    : new RequestStep.Identify(() -> Answer.of(ServiceResult.YES), runsNotHere);
        });
    }

    private RequestStep freeze(ServiceContext context, boolean frozen) {
        var between = Answer.because(ServiceResult.TRY_AGAIN, context.reasons().isSo(context.record())
                + "; it can be " + Phrase.FROZEN.mark() + " and " + Phrase.UNFROZEN.mark()
                + " when it is " + Phrase.STOPPED.mark() + ", started or " + Phrase.DISABLED.mark());
        if (!context.record().is(STOPPED, STARTED, DISABLED)) {
            return between;
        }
        return new RequestStep.Write(r -> r.is(STOPPED, STARTED, DISABLED)
                ? Optional.of(r.flagged(frozen, r.partial())) : Optional.empty(), false,
                Answer::done, () -> between);
    }

    /** The refusal to operate some resources of a service that does not run here. */
    private Optional<Answer> unlessRunningHere(ServiceContext context) {
        var record = context.record();
        var reasons = context.reasons();
        if (!record.is(STARTED)) {
            boolean inactive = record.is(STOPPED, DISABLED, FAILED, UNINITIALIZED);
            return Optional.of(inactive ? Answer.because(ServiceResult.INVALID, reasons.isSo(record) + ", not started")
                    : Answer.because(ServiceResult.TRY_AGAIN, reasons.underWay(record)));
        }
        if (record.frozen()) {
            return Optional.of(Answer.because(ServiceResult.FROZEN, reasons.frozen()));
        }
        return record.owner() == cluster.self() ? Optional.empty()
                : Optional.of(Answer.because(ServiceResult.NOT_HERE, reasons.isSo(record)));
    }

    private RequestStep convalesce(ServiceContext context) {
        var record = context.record();
        var reasons = context.reasons();
        var refusal = unlessRunningHere(context);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!record.partial()) {
            return Answer.because(ServiceResult.RUNNING, reasons.isSo(record) + " with all its resources");
        }
        return new RequestStep.Operate(Operation.CONVALESCE, repaired -> repaired.failure()
                ? Answer.because(ServiceResult.FAILURE, reasons.didNotStart(repaired.why())) : whole());
    }

    private static RequestStep whole() {
        return new RequestStep.Write(r -> Optional.of(r.flagged(r.frozen(), false)), false,
                Answer::done, Answer::done);
    }

    private RequestStep conditional(ServiceContext context, Operation operation) {
        var record = context.record();
        if (record.owner() != cluster.self() || !record.is(STARTED, STARTING)) {
            return Answer.done();
        }
        return new RequestStep.Operate(operation,
                done -> done.failure() ? Answer.because(ServiceResult.FAILURE, done.why()) : Answer.done());
    }
}
