package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.change.ChangeScope;
import org.quorate.rgmanager.core.change.Delta;
import org.quorate.rgmanager.core.change.InstanceChange;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.request.RequestPlans;
import org.quorate.rgmanager.core.request.RequestStep;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.wording.Phrase;

/**
 * The updates that a service has missed here while it was frozen. On an order they are applied as any update is: the
 * old definition stops what changes, and the new one starts its part once it holds the locks.
 */
public final class MissedUpdate {
    private static final String WHY = "cluster.conf has changed during its pause";

    private final ServiceName service;
    private final CoreContext context;
    private final Worker worker;
    private final OperatedTree tree;
    /** The version of cluster.conf that is to be applied when the freeze ends; empty once that has begun. */
    private Optional<Integer> ordered = Optional.empty();

    MissedUpdate(ServiceName service, CoreContext context, Worker worker, OperatedTree tree) {
        this.service = service;
        this.context = context;
        this.worker = worker;
        this.tree = tree;
    }

    /** The configuration by which the service runs here, if the one in use defines it otherwise or not at all. */
    public Optional<ServiceConfiguration> runsBy() {
        var record = context.record(service);
        if (record.owner() != context.self() || !record.is(STARTED)) {
            return Optional.empty();
        }
        return context.configuration().has(service)
                ? tree.kept().filter(kept -> !ChangeScope.isSame(kept, context.configuration(), service))
                : tree.configuration();
    }

    /** Has the present cluster.conf applied as soon as the service is not frozen. A later one needs a new order. */
    public void order() {
        ordered = runsBy().map(_ -> context.configuration().version());
        ordered.ifPresent(_ -> worker.lookAtLock());
    }

    /** Instances are left to their rolling restart. */
    private boolean mayChange() {
        var record = context.record(service);
        return tree.kept().isPresent() && record.is(STARTED) && record.owner() == context.self() && !record.frozen()
                && worker.lock().isHeld() && !context.isHandsOff(context.self()) && !context.ending()
                && context.configuration().has(service) && !context.configuration().replicated().isInstance(service);
    }

    /** The job that is due for a worker without one. */
    Optional<Job> takeJob() {
        if (ordered.isEmpty() || !mayChange() || context.reconfiguring(service)) {
            return Optional.empty();
        }
        boolean due = ordered.get() == context.configuration().version() && runsBy().isPresent();
        ordered = Optional.empty();
        return Optional.of(new Job(ServiceRequest.CONDITIONAL_STOP, 0, RequestPurpose.PLAIN,
                new Job.Origin.Resume(), WHY)).filter(_ -> due);
    }

    /** After an update that was taken back, later ones are to reach the service as if there had been none. */
    void forgetIfUndone() {
        if (mayChange() && !context.reconfiguring(service) && runsBy().isEmpty()
                && tree.kept().orElseThrow().edition() != context.configuration().edition()) {
            handOver();
        }
    }

    /** The first step of the job. */
    RequestStep begin() {
        if (!mayChange()) {
            return new Answer(ServiceResult.ABORTED, 0, "it is " + Phrase.FROZEN.mark() + " again, or has stopped");
        }
        mark();
        if (tree.root().orElseThrow().isMarked(Mark.NEEDSTOP) || InstanceChange.of(tree.kept().orElseThrow(),
                context.configuration(), service) == InstanceChange.REPLACE) {
            return restartWhole();
        }
        return new RequestStep.Decide("apply version " + context.configuration().version(), WHY,
                () -> new RequestStep.Operate(Operation.CONDITIONAL_STOP, this::stopped));
    }

    /** Only the old definition can stop what is left. */
    private RequestStep stopped(RequestStep.Outcome outcome) {
        if (outcome.failure() || mark().leavesBehind(tree.root().orElseThrow())) {
            return restartWhole();
        }
        handOver();
        return new Answer(ServiceResult.SUCCESS, context.self(), "");
    }

    /** The reconciler or a plan starts it again. */
    private RequestStep restartWhole() {
        tree.root().orElseThrow().unmark();
        context.configuration().root(service).orElseThrow().unmark();
        return new RequestPlans(context).begin(ServiceRequest.STOP, service, 0, RequestPurpose.PLAIN);
    }

    private Delta mark() {
        var next = context.configuration();
        return Delta.markService(tree.root().orElseThrow(), next.root(service).orElseThrow(), next.resources().tree());
    }

    /** The marks are made anew, since an update of other services may have replaced the tree during the stop. */
    private void handOver() {
        var inUse = tree.kept().orElseThrow().partsInUse(service);
        var root = context.configuration().root(service).orElseThrow();
        var delta = mark();
        context.configuration().resources().tree().release(root);
        delta.carryOver();
        // This includes a resource that was still waiting for its lock when the service was frozen.
        root.subtree().skip(1).filter(use -> use.state() == ResourceState.STOPPED).forEach(use -> {
            use.mark(Mark.NEEDSTART);
            use.clear(Mark.RECONFIG);
        });
        tree.handOver();
        context.parts().reduce(service, inUse);
        worker.upkeep().growLater();
    }
}
