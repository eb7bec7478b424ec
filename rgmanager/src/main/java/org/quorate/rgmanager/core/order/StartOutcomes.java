package org.quorate.rgmanager.core.order;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/**
 * The answers that would tell a client that its service runs, held until the record says so. Between managers, as in
 * RHCS, a start also succeeds if another request or a recovery has the service in hand, and that one may still fail.
 */
final class StartOutcomes {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Set<ServiceRequest> STARTS = EnumSet.of(ServiceRequest.ENABLE, ServiceRequest.RESTART,
            ServiceRequest.RELOCATE, ServiceRequest.MIGRATE);

    private final CoreContext context;
    /** The answers whose service is in another attempt; each stays for at most {@link #PATIENCE}. */
    private final List<Claim> held = new ArrayList<>();

    private record Claim(ServiceName service, Answer answer, Moment until, Consumer<Answer> then) {}

    StartOutcomes(CoreContext context) {
        this.context = context;
    }

    /** Passes on the answer to a request, or what has become of the service. A plan answers only for its own steps. */
    void verify(RgRequest.Act act, Answer answer, Consumer<Answer> then) {
        if (!STARTS.contains(act.request()) || answer.result().exitStatus() != 0 || context.isUnit(act.service())) {
            then.accept(answer);
            return;
        }
        var claim = new Claim(act.service(), answer, context.now().plus(PATIENCE), then);
        outcome(claim).ifPresentOrElse(then, () -> {
            held.add(claim);
            context.wake(PATIENCE, new ServicesEvent.RecoveryDue());
        });
    }

    void look() {
        for (var claim : List.copyOf(held)) {
            outcome(claim).ifPresent(answer -> {
                held.remove(claim);
                claim.then().accept(answer);
            });
        }
    }

    /** Empty while it is too early to tell. */
    private Optional<Answer> outcome(Claim claim) {
        var record = context.record(claim.service());
        var reasons = new RefusalReasons(claim.service(), context);
        var result = claim.answer().result();
        return switch (record.state()) {
            case STARTED, CHECKING, MIGRATING -> Optional.of(new Answer(result, record.owner(),
                    result == ServiceResult.RUNNING ? reasons.isSo(record) : claim.answer().why()));
            case STARTING, STOPPING, RECOVERABLE, RECOVERING -> atLimit(claim);
            case STOPPED -> context.targets().of(claim.service()).isUnderWay() ? atLimit(claim) : notStarted(reasons);
            case DISABLED, FAILED, UNINITIALIZED -> notStarted(reasons);
        };
    }

    private Optional<Answer> atLimit(Claim claim) {
        return context.now().isBefore(claim.until()) ? Optional.empty() : Optional.of(new Answer(
                ServiceResult.TRY_AGAIN, 0, new RefusalReasons(claim.service(), context).inAnotherAttempt()));
    }

    private static Optional<Answer> notStarted(RefusalReasons reasons) {
        return Optional.of(new Answer(ServiceResult.FAILURE, 0, reasons.afterAnotherAttempt()));
    }
}
