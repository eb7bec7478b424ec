package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_REMOTE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.UNINITIALIZED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/**
 * The steps of a relocation. It stops the service here, then asks one member after another to start it. If none does, a
 * service that was healthy is started here again. Each {@code then} parameter receives the answer of its part and
 * returns the step that follows.
 */
final class Relocating {
    private final ServiceContext context;

    Relocating(ServiceContext context) {
        this.context = context;
    }

    /**
     * Moves the running service.
     *
     * @param preferred node id of the member asked for, 0 for none
     */
    RequestStep relocate(int preferred, Function<Answer, RequestStep> then) {
        return against(preferred).or(context::againstInterruption).<RequestStep>map(then)
                .orElseGet(() -> toReadyNode(online(preferred), then));
    }

    /**
     * Starts the service elsewhere, once it has been stopped here after a failure.
     *
     * @param refusals the reasons why this member does not run it
     */
    RequestStep recover(List<String> refusals, Function<Answer, RequestStep> then) {
        if (context.record().is(DISABLED, UNINITIALIZED)) {
            return then.apply(Answer.because(ServiceResult.INVALID, context.reasons().notPutElsewhere(refusals)));
        }
        return place(0, START_RECOVER, refusals, why -> stayStopped(why, then), then);
    }

    private Optional<Answer> against(int preferred) {
        if (context.record().is(DISABLED, UNINITIALIZED)) {
            return Optional.of(Answer.because(ServiceResult.INVALID, context.reasons().disabled()));
        }
        return new MoveRefusal(context.name(), context.cluster()).of(preferred);
    }

    /** The preferred member, or 0 if it is not online. */
    private int online(int preferred) {
        return context.cluster().isOnline(preferred) ? preferred : 0;
    }

    /** A named member that is not ready is passed over, as it would be after its failed start. */
    private RequestStep toReadyNode(int preferred, Function<Answer, RequestStep> then) {
        var lack = new MoveRefusal(context.name(), context.cluster()).lack(preferred);
        if (lack.isEmpty() || context.record().owner() != context.self()) {
            return stopFirst(preferred, List.of(), then);
        }
        var refusals = context.refused(List.of(), preferred, Answer.because(ServiceResult.FAILURE, lack.get()));
        return new RequestStep.Decide("pass over " + context.cluster().nameOf(preferred), lack.get(),
                () -> stopFirst(0, refusals, explaining(refusals, then)));
    }

    /** Tells why a move has succeeded on another member than the named one. */
    private static Function<Answer, RequestStep> explaining(List<String> refusals, Function<Answer, RequestStep> then) {
        return answer -> then.apply(answer.result() == ServiceResult.SUCCESS && answer.why().isEmpty()
                ? new Answer(answer.result(), answer.owner(), String.join("; ", refusals)) : answer);
    }

    private RequestStep stopFirst(int preferred, List<String> refusals, Function<Answer, RequestStep> then) {
        int successor = preferred != 0 ? preferred : context.best(candidates(START_REMOTE)).orElse(0);
        return new RequestStep.HandOver(successor, () -> new Stopping(context).stop(START_REMOTE,
                stopped -> switch (stopped.result()) {
                    case SUCCESS -> place(preferred, START_REMOTE, refusals, why -> backHome(why, then), then);
                    case FAILURE -> context.markFailed(() -> then.apply(
                            Answer.because(ServiceResult.ABORTED, stopped.why())));
                    default -> then.apply(stopped);
                }));
    }

    /** A healthy service that may stay here is better off than on a node that is known to lack something. */
    private List<Integer> candidates(ServiceRequest how) {
        return context.others().stream().filter(node -> how != START_REMOTE || context.barredHere().isPresent()
                || context.cluster().lack(context.name(), node).isEmpty()).toList();
    }

    /**
     * Finds a member for the stopped service.
     *
     * @param how     START_REMOTE, or START_RECOVER if it has failed; after a refusal it is always the latter
     * @param nowhere the step if no member takes the service
     */
    private RequestStep place(int preferred, ServiceRequest how, List<String> refusals,
            Function<String, RequestStep> nowhere, Function<Answer, RequestStep> then) {
        if (isCancelled()) {
            return then.apply(context.cancelled());
        }
        var others = candidates(how);
        if (preferred == context.self() && context.barredHere().isPresent()) {
            var no = Answer.because(ServiceResult.FAILURE, context.barredHere().get());
            return next(others, how, context.refused(refusals, preferred, no), nowhere, then);
        }
        if (preferred == context.self()) {
            return here(how, then, answer -> next(others, START_RECOVER,
                    context.refused(refusals, preferred, answer), nowhere, then));
        }
        if (preferred == 0) {
            return next(others, how, refusals, nowhere, then);
        }
        if (context.rule().againstNode(preferred).isPresent()) {
            return backHome(context.refusedBy(List.of(preferred), refusals), then);
        }
        var rest = ServiceContext.without(others, preferred);
        return new Round(StartRound.Occasion.NAMED_NODE, how, then, (_, refused) -> {
            var all = context.refused(refusals, refused);
            return next(rest, START_RECOVER, all, nowhere, explaining(all, then));
        }).among(List.of(preferred));
    }

    private RequestStep here(ServiceRequest how, Function<Answer, RequestStep> then,
            Function<Answer, RequestStep> refused) {
        var starting = new Starting(context);
        return starting.startHere(how, answer -> {
            if (answer.isDone()) {
                return then.apply(context.runsHere());
            }
            boolean begun = context.record().is(STARTING) && context.record().owner() == context.self();
            return begun ? starting.undo(answer.why(), () -> refused.apply(answer), then) : refused.apply(answer);
        });
    }

    /** A disable may wait here, or have succeeded on another member between two attempts. */
    private boolean isCancelled() {
        return context.isCancelled() || context.record().is(DISABLED);
    }

    private RequestStep next(List<Integer> candidates, ServiceRequest how, List<String> refusals,
            Function<String, RequestStep> nowhere, Function<Answer, RequestStep> then) {
        return new Round(StartRound.Occasion.RELOCATION, how, then, (notAsked, refused) -> {
            var all = context.refused(refusals, refused);
            return notAsked.isEmpty() ? nowhere.apply(context.reasons().nowhere(all))
                    : backHome(context.refusedBy(notAsked, all), then);
        }).among(candidates);
    }

    private RequestStep stayStopped(String why, Function<Answer, RequestStep> then) {
        return new RequestStep.Because(why,
                () -> context.stopEnded(STOPPED, () -> then.apply(Answer.because(ServiceResult.FAILURE, why))));
    }

    private RequestStep backHome(String why, Function<Answer, RequestStep> then) {
        if (context.cluster().locked()) {
            return giveUp(context.reasons().locked(), then);
        }
        // The move may have begun with a stopped service, which may not be allowed on this member.
        if (context.barredHere().isPresent()) {
            return giveUp(context.barredHere().get(), then);
        }
        return new RequestStep.Because("no other member takes it: " + why, () -> new Starting(context).startHere(
                START_RECOVER, answer -> answer.isDone()
                        ? then.apply(new Answer(ServiceResult.ORIGINAL_OWNER, context.self(), why))
                        : isStartedByAnother()
                        ? then.apply(new Answer(ServiceResult.SUCCESS, context.record().owner(), why))
                        : giveUp(why + "; " + answer.why(), then)));
    }

    /** A recovery takes the service if a target fails during its start. The client's answer then waits for that. */
    private boolean isStartedByAnother() {
        var record = context.record();
        return record.is(STARTING, STARTED) && record.owner() != context.self()
                && context.cluster().isOnline(record.owner());
    }

    private RequestStep giveUp(String why, Function<Answer, RequestStep> then) {
        var failure = Answer.because(ServiceResult.FAILURE, why);
        return new RequestStep.Because(why, () -> new Stopping(context).stop(STOP, stopped -> stopped.isDone()
                || !Stopping.wasTried(stopped) ? then.apply(failure)
                : context.markFailed(() -> context.reportFailure(() -> then.apply(failure)))));
    }

    /** The round among the named member, or among the others. */
    private final class Round extends StartRound<RequestStep> {
        private final boolean named;
        private final ServiceRequest first;
        private final Function<Answer, RequestStep> then;
        private final BiFunction<List<Integer>, List<Refusal>, RequestStep> nobody;

        Round(Occasion occasion, ServiceRequest first, Function<Answer, RequestStep> then,
                BiFunction<List<Integer>, List<Refusal>, RequestStep> nobody) {
            super(occasion);
            named = occasion == Occasion.NAMED_NODE;
            this.first = first;
            this.then = then;
            this.nobody = nobody;
        }

        @Override
        protected Optional<RequestStep> cancellation(List<Refusal> refusals) {
            return isCancelled() ? Optional.of(then.apply(context.cancelled())) : Optional.empty();
        }

        @Override
        protected Optional<Integer> choose(List<Integer> candidates) {
            return named ? Optional.of(candidates.getFirst()) : context.best(candidates);
        }

        @Override
        protected RequestStep ask(int node, List<Refusal> refusals, Function<Answer, RequestStep> answered) {
            return new RequestStep.Ask(node, refusals.isEmpty() ? first : START_RECOVER, answered);
        }

        @Override
        protected RequestStep pause(Duration length, Supplier<RequestStep> next) {
            return new RequestStep.Pause(length, next);
        }

        @Override
        protected RequestStep ended(int node, Answer answer) {
            return switch (answer.result()) {
                case SUCCESS -> then.apply(new Answer(ServiceResult.SUCCESS, node, ""));
                case RUNNING -> then.apply(new Answer(ServiceResult.SUCCESS, context.record().owner(),
                        "another member started it"));
                case INVALID -> then.apply(answer);
                case ABORTED -> context.reportFailure(
                        () -> then.apply(Answer.because(ServiceResult.FAILURE, answer.why())));
                // The member has not refused, so the service may run there. It counts as moved, to an unknown owner.
                default -> then.apply(new Answer(ServiceResult.SUCCESS, 0, "node "
                        + context.cluster().nameOf(node) + " answered " + answer.result().text()));
            };
        }

        @Override
        protected RequestStep nobodyLeft(List<Integer> notAsked, List<Refusal> refusals) {
            return nobody.apply(notAsked, refusals);
        }
    }
}
