package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.policy.RecoveryChoice;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The steps of a status check, and of the recovery if it fails. */
final class Checking {
    private static final Duration FENCING_WAIT = Duration.ofSeconds(3);
    /** Together they last a minute, which is enough for a slow fence device. */
    private static final int FENCING_WAITS = 20;
    private static final Duration BEFORE_LOOKING_AGAIN = Duration.ofSeconds(3);

    private final ServiceContext context;

    Checking(ServiceContext context) {
        this.context = context;
    }

    /** The first check of what the manager before this one left running. */
    RequestStep checkAdopted() {
        var record = context.record();
        boolean mayHaveMoved = context.policy().migratable() && record.is(STARTED) && !record.frozen()
                && record.owner() == context.self();
        return mayHaveMoved ? new RequestStep.Operate(Operation.STATUS, this::judgeAdopted) : check();
    }

    /**
     * That manager may have died while the VM was on its way: it runs where it was sent then, perhaps on a member
     * that cannot be asked. Until it can be, this is no failure that a policy is for.
     */
    private RequestStep judgeAdopted(RequestStep.Outcome checked) {
        if (!checked.result().failure() || context.cluster().locked()) {
            return judge(checked);
        }
        return InstanceLookup.underItsLock(context)
                .look(found -> found, () -> new RequestStep.Alone(() -> judge(checked),
                _ -> new RequestStep.Pause(BEFORE_LOOKING_AGAIN, this::checkAdopted)));
    }

    RequestStep check() {
        var record = context.record();
        // A service that was moved by hand has not failed.
        if (record.frozen() || record.owner() != context.self() || !context.cluster().locked()
                && new SightingRules(context.cluster(), context.name()).adopter().isPresent()) {
            return Answer.done();
        }
        if (record.is(MIGRATING)) {
            return new RequestStep.Operate(Operation.INQUIRY, found -> found.failure() ? Answer.done()
                    : arrived());
        }
        return record.is(STARTED) ? new RequestStep.Operate(Operation.STATUS, this::judge)
                : Answer.done();
    }

    private RequestStep arrived() {
        return new RequestStep.Write(r -> r.is(MIGRATING) ? Optional.of(context.in(r, STARTED)) : Optional.empty(),
                false, Answer::done, Answer::done);
    }

    private RequestStep judge(RequestStep.Outcome checked) {
        var status = checked.result();
        if (status.failure()) {
            Supplier<RequestStep> failed = () -> fail(checked.why().isEmpty()
                    ? "its check failed: a resource did not start again" : "its check failed: " + checked.why());
            // Nothing is moved by finding it, so nobody is told a new owner.
            return context.policy().migratable() ? InstanceLookup.of(context).look(
                    found -> new Answer(found.result(), 0, found.why()), failed) : failed.get();
        }
        if (status.recoverable()) {
            String failed = "its check failed: " + checked.why();
            return new RequestStep.Decide(DecisionKind.PART_FAILURE, "restart some resources", failed,
                    () -> repair(checked));
        }
        return status.partial() ? partial(checked.why(), Answer::done) : Answer.done();
    }

    private RequestStep repair(RequestStep.Outcome checked) {
        return new RequestStep.Operate(Operation.CONDITIONAL_STOP, stopped -> {
            if (stopped.failure()) {
                return fail("its check failed: " + checked.why() + ", and the resource could not be stopped: "
                        + stopped.why());
            }
            return checked.result().partial() || stopped.result().partial()
                    ? partial(checked.why(), this::startAgain) : startAgain();
        });
    }

    private RequestStep startAgain() {
        return startAgain(FENCING_WAITS);
    }

    /**
     * A resource that may run by hand on another node is not started here: the service goes there instead. A fencing
     * holds that move up, but a finding by name must not keep the resource down for long.
     */
    private RequestStep startAgain(int waitsLeft) {
        // A failure of this start shows at the next check.
        var here = new RequestStep.Operate(Operation.CONDITIONAL_START, _ -> Answer.done());
        var stopped = context.cluster().configuration().root(context.name()).stream().flatMap(TreeNode::subtree)
                .filter(use -> !use.inUse()).map(TreeNode::path).toList();
        return new SightingRules(context.cluster(), context.name()).leadOf(stopped)
                .filter(_ -> !context.cluster().isUnit(context.name()))
                .<RequestStep>map(node -> new RequestStep.Because("a resource that has failed here seems to run on "
                        + context.cluster().nameOf(node), () -> new Relocating(context).relocate(node,
                                moved -> moved.result() == ServiceResult.FENCING && waitsLeft > 0
                                        ? awaitFencing(waitsLeft)
                                        : context.record().owner() == context.self() ? here : moved)))
                .orElse(here);
    }

    private RequestStep awaitFencing(int waitsLeft) {
        return new RequestStep.Pause(FENCING_WAIT, () -> startAgain(waitsLeft - 1));
    }

    private RequestStep partial(String why, Supplier<RequestStep> then) {
        return new RequestStep.Because("its check failed: " + why, () -> new RequestStep.Write(
                r -> r.owner() == context.self() && !r.partial()
                ? Optional.of(r.flagged(r.frozen(), true)) : Optional.empty(), false, then, then));
    }

    private RequestStep fail(String why) {
        if (context.cluster().isUnit(context.name())) {
            // The agents of all instances are to hear of the stop first, so it is left to a plan.
            return Answer.because(ServiceResult.FAILURE, why);
        }
        return new RequestStep.Because(why, () -> new Stopping(context).stop(STOP_RECOVER, stopped -> stopped.isDone()
                ? recoverUnlessCentral(why) : Answer.because(ServiceResult.FAILURE, stopped.why())));
    }

    private RequestStep recoverUnlessCentral(String why) {
        // The event master hears that it is recovering, and decides.
        return context.cluster().central() ? Answer.of(ServiceResult.SUCCESS) : recover(why);
    }

    private RequestStep recover(String why) {
        var cluster = context.cluster();
        var choice = RecoveryChoice.after(context.policy(), cluster.restarts(context.name()), cluster.now());
        return new RequestStep.Because(choice.rule() + "; " + why, () -> switch (choice.action()) {
            case RESTART -> new Starting(context).start(START_RECOVER);
            case RELOCATE -> new Relocating(context).recover(List.of(), answer -> answer);
            case DISABLE -> new Stopping(context).stop(DISABLE, answer -> answer);
        });
    }
}
