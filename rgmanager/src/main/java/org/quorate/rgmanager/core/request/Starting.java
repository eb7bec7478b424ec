package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.policy.Suitability;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;

/** The steps that start a service: here, or where it works if it does not work here. */
final class Starting {
    /** A member that no longer expects a VM may still hold its migration lock for a moment. */
    private static final Duration BEFORE_TRYING_AGAIN = Duration.ofSeconds(1);
    private static final int TIMES = 3;

    private final ServiceContext context;

    Starting(ServiceContext context) {
        this.context = context;
    }

    /**
     * Starts it here and, should that fail, elsewhere.
     *
     * @param asked START, ENABLE, RESTART or START_RECOVER
     */
    RequestStep start(ServiceRequest asked) {
        return start(asked, asked == ENABLE);
    }

    /** Starts it here or elsewhere. A {@code chosen} member needs no best score, since the best may have no room. */
    RequestStep start(ServiceRequest asked, boolean chosen) {
        if (context.policy().migratable()) {
            return InstanceLookup.of(context).look(found -> found, () -> startIfFit(asked, chosen));
        }
        return startIfFit(asked, chosen);
    }

    private RequestStep startIfFit(ServiceRequest asked, boolean chosen) {
        // RHCS restarts a service on a barred member too, and the user need not know where it may run.
        boolean mayMove = asked == RESTART || asked == START_RECOVER;
        var unfit = mayMove ? Optional.<String>empty()
                : context.barredHere().or(() -> chosen ? Optional.empty() : notTheBest());
        if (unfit.isPresent()) {
            return Answer.because(ServiceResult.FAILURE, unfit.get());
        }
        Function<Answer, RequestStep> then = answer -> switch (answer.result()) {
            case SUCCESS -> context.record().is(STARTED) ? context.runsHere() : answer;
            // A recovery that is given up must not look as if it went on.
            case TRY_AGAIN, DEPENDENCY -> asked == START_RECOVER
                    ? new RequestStep.Because(answer.why(), () -> context.stopEnded(STOPPED, () -> answer)) : answer;
            case RUNNING, FROZEN -> answer;
            case EXCLUSIVE -> context.record().frozen()
                    ? Answer.because(ServiceResult.FROZEN, context.reasons().frozen()) : elsewhere(answer.why());
            default -> undo(answer.why(), () -> elsewhere(answer.why()), aborted -> aborted);
        };
        return refusal().or(() -> context.lacking().map(Starting::notHere)).map(then)
                .orElseGet(() -> startHere(asked, then));
    }

    private Optional<String> notTheBest() {
        var here = Suitability.of(context.name(), context.self(), context.cluster());
        return here.score() == Score.BEST ? Optional.empty()
                : Optional.of(context.reasons().mayNotRun(context.self(), here.why()));
    }

    /** Stops what a failed start has left here. If that fails too, the service is failed and the request is over. */
    RequestStep undo(String why, Supplier<RequestStep> then, Function<Answer, RequestStep> otherwise) {
        return new RequestStep.Because(why, () -> new Stopping(context).stop(STOP_RECOVER,
                stopped -> stopped.isDone() ? then.get() : context.markFailed(() -> otherwise.apply(
                        Answer.because(ServiceResult.ABORTED, RefusalReasons.then(why, stopped.why()))))));
    }

    private RequestStep elsewhere(String why) {
        return new RequestStep.Because(why, () -> new Relocating(context).recover(List.of(why), moved -> {
            if (moved.result() != ServiceResult.FAILURE) {
                return moved;
            }
            return new Stopping(context).stop(STOP, stopped -> stopped.isDone()
                    || !Stopping.wasTried(stopped) ? moved
                    : context.markFailed(() -> context.reportFailure(() -> moved)));
        }));
    }

    /**
     * Starts it here and nowhere else: takes its lock, writes it, runs its agents.
     *
     * @param then with SUCCESS if it runs, or if somebody else sees to it
     */
    RequestStep startHere(ServiceRequest asked, Function<Answer, RequestStep> then) {
        var refused = Advice.againstStart(context.record(), asked, context.cluster());
        if (refused.isPresent()) {
            return then.apply(refused.get());
        }
        // The probe comes before the locks, and again after a wait for them.
        return new RequestStep.Probe(() -> own(asked, then));
    }

    private RequestStep own(ServiceRequest asked, Function<Answer, RequestStep> then) {
        Supplier<Optional<Answer>> refused = () -> Advice.againstStart(context.record(), asked, context.cluster());
        return refused.get().map(then).orElseGet(() -> new RequestStep.Own(refused,
                () -> writeIfAlone(asked, then, _ -> writeUnlessElsewhere(asked, TIMES, then)),
                () -> new RequestStep.Probe(() -> writeUnlessElsewhere(asked, TIMES, then)), then));
    }

    /** A VM may have arrived on another member since the last look, sent by a manager that has ended since. */
    private RequestStep writeUnlessElsewhere(ServiceRequest asked, int times, Function<Answer, RequestStep> then) {
        return context.policy().migratable() ? InstanceLookup.underItsLock(context).look(
                found -> then.apply(new Answer(ServiceResult.RUNNING, found.owner(), found.why())),
                () -> writeIfAlone(asked, then, refused -> times > 1 && context.cluster().silent().isEmpty()
                        ? new RequestStep.Pause(BEFORE_TRYING_AGAIN, () -> writeUnlessElsewhere(asked, times - 1, then))
                        : then.apply(refused))) : write(asked, then);
    }

    /** A member that cannot be asked may have received the VM, even if no other member knows of that. */
    private RequestStep writeIfAlone(ServiceRequest asked, Function<Answer, RequestStep> then,
            Function<Answer, RequestStep> otherwise) {
        return context.policy().migratable() ? new RequestStep.Alone(() -> write(asked, then), otherwise)
                : write(asked, then);
    }

    private RequestStep write(ServiceRequest asked, Function<Answer, RequestStep> then) {
        return new RequestStep.Write(r -> refusal(asked).isEmpty()
                && Advice.toStart(r, asked, context.cluster()) instanceof Advice.Go
                ? Optional.of(starting(r)) : Optional.empty(), false,
                () -> new RequestStep.Operate(Operation.START, started -> ended(started, then)),
                () -> refusal(asked).map(then).orElseGet(() -> startHere(asked, then)));
    }

    /** The answer of the {@link StartRule}. It is asked before the wait for the lock, and again with the write. */
    private Optional<Answer> refusal() {
        return context.rule().against(context.self()).map(obstacle -> {
            String why = context.reasons().of(obstacle, context.self());
            return obstacle.kind() == StartRule.Kind.DEPENDENCY ? Answer.because(ServiceResult.DEPENDENCY, why)
                    : notHere(why);
        });
    }

    /** A start that nobody has asked for also gives way to a soft apart. */
    private Optional<Answer> refusal(ServiceRequest asked) {
        return refusal().or(() -> asked != ServiceRequest.START ? Optional.empty()
                : context.rule().rules().yields(context.name(), context.self()).map(Starting::notHere));
    }

    /** Nothing was begun here, and another member may take the service. */
    private static Answer notHere(String why) {
        return Answer.because(ServiceResult.EXCLUSIVE, why);
    }

    private ServiceRecord starting(ServiceRecord record) {
        int restarts = record.is(RECOVERING) ? record.restarts() + 1 : 0;
        // Of a service that is taken over it is remembered who had it.
        var before = record.is(RECOVERABLE) ? record : record.released();
        return context.in(before.ownedBy(context.self()).restarted(restarts), STARTING);
    }

    private RequestStep ended(RequestStep.Outcome started, Function<Answer, RequestStep> then) {
        boolean success = !started.failure();
        var failed = Answer.because(ServiceResult.FAILURE, context.reasons().didNotStart(started.why()));
        // After a failure it stays starting, so that nothing relies on it. Every caller stops it next.
        var write = new RequestStep.Write(r -> r.owner() == context.self() && r.is(STARTING)
                ? Optional.of(context.in(r, success ? STARTED : STARTING)) : Optional.empty(), success,
                () -> then.apply(success ? Answer.done() : failed), () -> then.apply(failed));
        return success ? write : new RequestStep.Because(failed.why(), () -> write);
    }

    /** Starts it here on behalf of another member, which goes on looking if it does not work. */
    RequestStep startFor(ServiceRequest asked) {
        return RequestSteps.whenAnswered(attempt(asked), answer ->
                answer.result() == ServiceResult.FAILURE && context.isCancelled() ? context.cancelled() : answer);
    }

    private RequestStep attempt(ServiceRequest asked) {
        var cluster = context.cluster();
        if (cluster.locked()) {
            return Answer.because(ServiceResult.FAILURE, context.reasons().locked());
        }
        var refused = context.barredHere().or(context::lacking).map(why -> Answer.because(ServiceResult.FAILURE, why))
                .or(this::refusal);
        if (refused.isPresent()) {
            return refused.get();
        }
        return startHere(asked, answer -> switch (answer.result()) {
            case SUCCESS -> context.runsHere();
            case RUNNING -> new Answer(answer.result(), context.record().owner(), answer.why());
            case FROZEN, EXCLUSIVE, DEPENDENCY -> answer;
            case TRY_AGAIN -> new RequestStep.Because(answer.why(), () -> context.giveUpRecovery(
                    () -> Answer.because(ServiceResult.FAILURE, answer.why())));
            default -> new RequestStep.Because(answer.why(), () -> new Stopping(context).stop(
                    cluster.central() || cluster.isUnit(context.name()) ? STOP : STOP_RECOVER,
                    stopped -> stopped.isDone() ? Answer.because(ServiceResult.FAILURE, answer.why())
                    : context.markFailed(() -> Answer.because(ServiceResult.ABORTED,
                            RefusalReasons.then(answer.why(), stopped.why())))));
        });
    }

    /** Starts it where its failover domain likes it best. */
    RequestStep followDomain() {
        boolean recovering = context.record().is(RECOVERING);
        // A failed start leaves it recovering, for the next member. After the last one, nobody else would end that.
        return RequestSteps.whenAnswered(new DomainRound().among(context.cluster().online()), answer ->
                recovering || answer.isDone() || !context.record().is(RECOVERING) ? answer
                        : new RequestStep.Because(answer.why(), () -> context.giveUpRecovery(() -> answer)));
    }

    /** The round among all members, this one included. */
    private final class DomainRound extends StartRound<RequestStep> {
        DomainRound() {
            super(Occasion.DOMAIN);
        }

        @Override
        protected Optional<RequestStep> cancellation(List<Refusal> refusals) {
            return !refusals.isEmpty() && context.isCancelled() ? Optional.of(context.cancelled()) : Optional.empty();
        }

        @Override
        protected Optional<Integer> choose(List<Integer> candidates) {
            return context.best(candidates);
        }

        @Override
        protected RequestStep ask(int node, List<Refusal> refusals, Function<Answer, RequestStep> then) {
            return node == context.self() ? RequestSteps.whenAnswered(startFor(START_RECOVER), then)
                    : new RequestStep.Ask(node, START_RECOVER, then);
        }

        @Override
        protected RequestStep pause(Duration length, Supplier<RequestStep> then) {
            return new RequestStep.Pause(length, then);
        }

        @Override
        protected RequestStep ended(int node, Answer answer) {
            return answer.result() != ServiceResult.ABORTED ? answer
                    : context.reportFailure(() -> Answer.because(ServiceResult.FAILURE, answer.why()));
        }

        @Override
        protected RequestStep nobodyLeft(List<Integer> notAsked, List<Refusal> refusals) {
            return Answer.because(ServiceResult.FAILURE,
                    context.refusedBy(notAsked, context.refused(List.of(), refusals)));
        }
    }
}
