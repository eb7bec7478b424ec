package org.quorate.rgmanager.core.request;

import static org.quorate.api.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.api.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.api.rgmanager.ServiceRequest.STOP_RECOVER;
import static org.quorate.api.rgmanager.ServiceState.MIGRATING;
import static org.quorate.api.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.walk.Operation;

/** The steps of a status check, and of the recovery if it fails. */
final class Checking {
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
        if (record.frozen() || record.owner() != context.self()) {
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
            Supplier<RequestStep> failed = () -> fail("its check failed: " + checked.why());
            // Nothing is moved by finding it, so nobody is told a new owner.
            return context.policy().migratable() ? InstanceLookup.of(context).look(
                    found -> new Answer(found.result(), 0, found.why()), failed) : failed.get();
        }
        if (status.recoverable()) {
            String failed = "its check failed: " + checked.why();
            return new RequestStep.Decide("restart some resources", failed, () -> repair(checked));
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
        // A failure of this start shows at the next check.
        return new RequestStep.Operate(Operation.CONDITIONAL_START, _ -> Answer.done());
    }

    private RequestStep partial(String why, Supplier<RequestStep> then) {
        return new RequestStep.Because("its check failed: " + why, () -> new RequestStep.Write(
                r -> r.owner() == context.self() && !r.partial()
                ? Optional.of(r.flagged(r.frozen(), true)) : Optional.empty(), false, then, then));
    }

    private RequestStep fail(String why) {
        return new RequestStep.Because(why, () -> new Stopping(context).stop(STOP_RECOVER, stopped -> stopped.isDone()
                ? recoverUnlessCentral(why) : Answer.because(ServiceResult.FAILURE, stopped.why())));
    }

    private RequestStep recoverUnlessCentral(String why) {
        // The event master hears that it is recovering, and decides.
        return context.cluster().central() ? Answer.of(ServiceResult.SUCCESS) : recover(why);
    }

    private RequestStep recover(String why) {
        var restarts = context.cluster().restarts(context.name());
        String policy = context.policy().recovery().toLowerCase(Locale.ROOT);
        return switch (policy) {
            case "disable" -> {
                restarts.ifPresent(Threshold::clear);
                yield disable(why, "recovery policy disable");
            }
            case "relocate" -> {
                restarts.ifPresent(Threshold::clear);
                yield relocate(why, "recovery policy relocate");
            }
            default -> restart(why, restarts, policy);
        };
    }

    private RequestStep restart(String why, Optional<Threshold> restarts, String policy) {
        var now = context.cluster().now();
        if (restarts.isPresent() && restarts.get().exhausted(now)) {
            String usedUp = "recovery policy " + policy + ", and " + restarts.get().words(now) + " are used up";
            restarts.get().clear();
            return policy.contains("disable") ? disable(why, usedUp) : relocate(why, usedUp);
        }
        restarts.ifPresent(r -> r.add(now));
        String rule = "recovery policy " + policy + restarts.map(r -> ", " + r.words(now)).orElse("");
        return new RequestStep.Because(rule + "; " + why, () -> new Starting(context).start(START_RECOVER));
    }

    private RequestStep disable(String why, String rule) {
        return new RequestStep.Because(rule + "; " + why, () -> new Stopping(context).stop(DISABLE, answer -> answer));
    }

    private RequestStep relocate(String why, String rule) {
        return new RequestStep.Because(rule + "; " + why,
                () -> new Relocating(context).relocate(0, List.of(), answer -> answer));
    }
}
