package org.quorate.rgmanager.core.central;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.central.EventStep.Loudness;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.request.StartRound;

/** The event master's round among the members of a list, in the order of that list. */
final class EventRound extends StartRound<EventStep> {
    private final MasterView cluster;
    private final ServiceName service;
    /** Receives the node id of the new owner, or the code of the failure. */
    private final IntFunction<EventStep> then;

    EventRound(MasterView cluster, ServiceName service, IntFunction<EventStep> then) {
        super(Occasion.EVENT);
        this.cluster = cluster;
        this.service = service;
        this.then = then;
    }

    @Override
    protected Optional<EventStep> cancellation(List<Refusal> refusals) {
        return !refusals.isEmpty() && cluster.isStopWaiting(service) ? Optional.of(nobodyLeft(List.of(), refusals))
                : Optional.empty();
    }

    @Override
    protected Optional<Integer> choose(List<Integer> candidates) {
        return Optional.of(candidates.getFirst());
    }

    @Override
    protected EventStep ask(int node, List<Refusal> refusals, Function<Answer, EventStep> answered) {
        return new EventStep.Order(node, ServiceRequest.START_REMOTE, service, 0, answered);
    }

    @Override
    protected EventStep pause(Duration length, Supplier<EventStep> next) {
        return new EventStep.Pause(length, next);
    }

    @Override
    protected EventStep ended(int node, Answer answer) {
        return switch (answer.result()) {
            case RUNNING -> then.apply(cluster.record(service).owner() == 0 ? node : cluster.record(service).owner());
            case ABORTED -> new EventStep.Say(Loudness.ALERT, "service " + service + " failed to stop cleanly on "
                    + cluster.nameOf(node) + "; stop its resources there, then disable it",
                    () -> then.apply(ScriptCodes.FAIL));
            case FROZEN, TRY_AGAIN, NO_QUORUM, INVALID, PERMISSION -> then.apply(answer.result().code());
            // The member has started the service, or may have.
            default -> then.apply(node);
        };
    }

    @Override
    protected EventStep nobodyLeft(List<Integer> notAsked, List<Refusal> refusals) {
        var results = refusals.stream().map(refusal -> refusal.answer().result()).distinct().toList();
        return then.apply(results.equals(List.of(ServiceResult.EXCLUSIVE)) ? ServiceResult.EXCLUSIVE.code()
                : results.equals(List.of(ServiceResult.DEPENDENCY)) ? ScriptCodes.ERR_DEPEND : ScriptCodes.FAIL);
    }
}
