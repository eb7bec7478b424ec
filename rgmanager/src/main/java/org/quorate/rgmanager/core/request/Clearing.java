package org.quorate.rgmanager.core.request;

import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;

/** The steps for resources that may run here, although their record gives them to another node or to none. */
final class Clearing {
    private final ServiceContext context;

    Clearing(ServiceContext context) {
        this.context = context;
    }

    /** Stops them. A VM is looked for first: it may have moved away, and a stop could hit it on its way back. */
    RequestStep clear() {
        return !context.policy().migratable() ? stop() : new RequestStep.Operate(Operation.INQUIRY,
                found -> found.failure() && !found.uncertain() ? new RequestStep.Vacated(Answer::done) : stop());
    }

    private RequestStep stop() {
        return new RequestStep.Decide("stop on " + context.cluster().nameOf(context.self()),
                "its resources may run there, although " + context.reasons().isSo(context.record()),
                () -> new RequestStep.Operate(Operation.STOP,
                        stopped -> stopped.failure() ? fail(stopped) : Answer.done()));
    }

    /** This node keeps the lock, so no other can run the service, whatever the record says of it. */
    private RequestStep fail(RequestStep.Outcome stopped) {
        var failed = Answer.because(ServiceResult.FAILURE, context.reasons().didNotStop(stopped.why()));
        return new RequestStep.Because(failed.why(), () -> new RequestStep.Write(
                r -> Optional.of(context.in(r.ownedBy(context.self()).released(), ServiceState.FAILED)), true,
                () -> context.reportFailure(() -> failed), () -> failed));
    }
}
