package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.StopOrder;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.wording.Phrase;

/** The steps that stop a service. */
final class Stopping {
    private final ServiceContext context;
    private final boolean vouched;

    Stopping(ServiceContext context) {
        this(context, false);
    }

    /** With {@code vouched}, an administrator has given the word that nothing of the service runs. */
    Stopping(ServiceContext context, boolean vouched) {
        this.context = context;
        this.vouched = vouched;
    }

    /**
     * Stops it.
     *
     * @param asked which stop: what state it is in meanwhile and afterwards
     * @param then  with SUCCESS if nothing runs any more
     */
    RequestStep stop(ServiceRequest asked, Function<Answer, RequestStep> then) {
        if (!context.cluster().quorate()) {
            // Nobody may write. What all others do is not ours to know; what runs here has to stop.
            return new RequestStep.Operate(Operation.STOP,
                    stopped -> then.apply(stopped.failure() ? notStopped(stopped) : Answer.done()));
        }
        return switch (Advice.toStop(context.record(), asked, context.cluster())) {
            case Advice.Go() -> begin(asked, then);
            case Advice.Nothing() -> then.apply(Answer.done());
            case Advice.Refuse(var result, var why) -> then.apply(Answer.because(result, why));
            case Advice.MarkStopped() -> new RequestStep.Write(r -> when(Advice.toStop(r, asked, context.cluster())
                    instanceof Advice.MarkStopped, context.in(r.released(), STOPPED).flagged(false, false)), true,
                    () -> then.apply(Answer.done()), () -> stop(asked, then));
        };
    }

    /**
     * Whether a stop that did not succeed may have left something: not where it was refused, since the owner's machine
     * is not known to be off yet, its manager does not answer, it is another's or frozen. Then the service is not ours
     * to call failed.
     */
    static boolean wasTried(Answer stopped) {
        return switch (stopped.result()) {
            case FENCING, TRY_AGAIN, NOT_HERE, FROZEN -> false;
            default -> true;
        };
    }

    private Answer notStopped(RequestStep.Outcome stopped) {
        return Answer.because(ServiceResult.FAILURE, context.reasons().didNotStop(stopped.why()));
    }

    private static Optional<ServiceRecord> when(boolean may, ServiceRecord changed) {
        return may ? Optional.of(changed) : Optional.empty();
    }

    private boolean mayGo(ServiceRecord record, ServiceRequest asked) {
        return Advice.toStop(record, asked, context.cluster()) instanceof Advice.Go;
    }

    private RequestStep begin(ServiceRequest asked, Function<Answer, RequestStep> then) {
        ServiceState before = context.record().state();
        if (before == RECOVERING) {
            // Nobody else is to recover it any more.
            return new RequestStep.Write(r -> when(r.is(RECOVERING) && mayGo(r, asked),
                    context.in(r, wanted(asked)).flagged(false, false)), false,
                    () -> operate(asked, before, then), () -> stop(asked, then));
        }
        return operate(asked, before, then);
    }

    private RequestStep operate(ServiceRequest asked, ServiceState before, Function<Answer, RequestStep> then) {
        ServiceState meanwhile = asked == STOP_RECOVER ? RECOVERABLE : STOPPING;
        var stop = new RequestStep.Operate(Operation.STOP, stopped -> finish(asked, before, stopped, then));
        // What was just written as recovering may look stopped already; its tree is stopped again all the same,
        // unless another member has started it since.
        return new RequestStep.Write(
                r -> when(before == RECOVERING && r.is(wanted(asked)) || mayGo(r, asked),
                        context.in(withOwner(r), meanwhile)),
                false, () -> StopOrder.isPlanned(before, meanwhile) ? afterDependents(stop) : stop,
                () -> stop(asked, then));
    }

    private RequestStep afterDependents(RequestStep stop) {
        var order = new StopOrder(context.cluster());
        var name = context.name();
        if (!order.holdsUp(name)) {
            return stop;
        }
        return new RequestStep.Await(() -> order.allHaveBegun(name), StopOrder.TO_BEGIN,
                () -> new RequestStep.Await(() -> order.stopping(name).isEmpty(), StopOrder.TO_END,
                        () -> !order.holdsUp(name) ? stop : new RequestStep.Decide("stop before its dependents",
                                "they have not stopped in time", () -> stop)));
    }

    /** A failed service gets its owner back for the stop, or another node could stop nothing and call it disabled. */
    private ServiceRecord withOwner(ServiceRecord record) {
        boolean here = context.cluster().guardsRemains() && record.holder() == context.self();
        return here ? record.ownedBy(context.self()) : record;
    }

    private RequestStep finish(ServiceRequest asked, ServiceState before, RequestStep.Outcome stopped,
            Function<Answer, RequestStep> then) {
        if (!stopped.failure()) {
            ServiceState after = context.record().is(RECOVERABLE) ? RECOVERING : wanted(asked);
            // What nobody ran may have been started elsewhere meanwhile: then it is disabled there.
            return context.stopEnded(after, () -> asked == DISABLE && context.record().is(STARTING, STARTED)
                    ? stop(asked, then) : then.apply(Answer.done()));
        }
        var failed = notStopped(stopped);
        boolean again = asked == DISABLE && (before == FAILED || before == DISABLED);
        if (again && before == FAILED && context.cluster().guardsRemains() && !vouched) {
            var stays = Answer.because(ServiceResult.WARNING, context.reasons().staysFailed(stopped.why()));
            return new RequestStep.Because(stays.why(), () -> context.stopEnded(FAILED, () -> then.apply(stays)));
        }
        if (again) {
            Supplier<RequestStep> disabled = () -> context.stopEnded(DISABLED, () -> new RequestStep.Alert(
                    "Marking " + context.name() + " as 'disabled', but some resources may still be allocated!",
                    context.name() + " is " + Phrase.DISABLED.mark() + " though its agents could not stop it",
                    () -> then.apply(Answer.because(ServiceResult.WARNING,
                            vouched ? context.reasons().vouchedFor(stopped.why()) : failed.why()))));
            return new RequestStep.Because(failed.why(), vouched ? () -> new RequestStep.Vacated(disabled) : disabled);
        }
        return new RequestStep.Because(failed.why(), () -> context.stopEnded(FAILED, () -> then.apply(failed)));
    }

    private static ServiceState wanted(ServiceRequest asked) {
        return asked == DISABLE ? DISABLED : STOPPED;
    }
}
