package org.quorate.rgmanager.core.request;

import static org.quorate.api.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.api.rgmanager.ServiceRequest.START_REMOTE;
import static org.quorate.api.rgmanager.ServiceRequest.STOP;
import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.STARTING;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;
import static org.quorate.api.rgmanager.ServiceState.UNINITIALIZED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/**
 * The steps of a relocation. It stops the service here, then asks one member after another to start it. If none does, a
 * service that was healthy is started here again. Each {@code then} parameter receives the answer of its part and
 * returns the step that follows.
 */
final class Relocating {
    /** How often a member is asked again whose configuration does not know the service yet, or is just changing. */
    private static final int ASKED_AGAIN = 4;
    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofSeconds(3);

    private final ServiceContext context;

    Relocating(ServiceContext context) {
        this.context = context;
    }

    /**
     * Moves it, which runs.
     *
     * @param preferred node id of the member asked for, 0 for none
     */
    RequestStep relocate(int preferred, Function<Answer, RequestStep> then) {
        return against(preferred).or(context::againstInterruption).<RequestStep>map(then)
                .orElseGet(() -> stopFirst(online(preferred), then));
    }

    /**
     * Moves it, which is stopped after a failure.
     *
     * @param refusals what is said against this member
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

    /** Who is not there cannot be preferred. */
    private int online(int preferred) {
        return context.cluster().isOnline(preferred) ? preferred : 0;
    }

    private RequestStep stopFirst(int preferred, Function<Answer, RequestStep> then) {
        return new Stopping(context).stop(START_REMOTE, stopped -> switch (stopped.result()) {
            case SUCCESS -> place(preferred, START_REMOTE, List.of(), why -> backHome(why, then), then);
            case FAILURE -> context.markFailed(() -> then.apply(
                    Answer.because(ServiceResult.ABORTED, stopped.why())));
            default -> then.apply(stopped);
        });
    }

    /**
     * Looks for a place.
     *
     * @param how     START_REMOTE, or START_RECOVER if it has failed; after a refusal it is always the latter
     * @param nowhere what is done if nobody takes it
     */
    private RequestStep place(int preferred, ServiceRequest how, List<String> refusals,
            Function<String, RequestStep> nowhere, Function<Answer, RequestStep> then) {
        if (isCancelled()) {
            return then.apply(context.cancelled());
        }
        // A healthy service that may stay here is better off than on a node that is known to lack something.
        var others = context.others().stream().filter(node -> how != START_REMOTE || context.barredHere().isPresent()
                || context.cluster().lack(context.name(), node).isEmpty()).toList();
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
        return prefer(preferred, how, ASKED_AGAIN, then, answer -> next(rest, START_RECOVER,
                context.refused(refusals, preferred, answer), nowhere, then));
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

    private RequestStep prefer(int preferred, ServiceRequest how, int timesLeft, Function<Answer, RequestStep> then,
            Function<Answer, RequestStep> refused) {
        return new RequestStep.Ask(preferred, how, answer -> switch (answer.result()) {
            case SUCCESS -> then.apply(new Answer(ServiceResult.SUCCESS, preferred, ""));
            case INVALID -> then.apply(answer);
            case NO_SERVICE -> timesLeft == 0 ? refused.apply(answer)
                    : new RequestStep.Pause(BEFORE_ASKING_AGAIN,
                            () -> prefer(preferred, how, timesLeft - 1, then, refused));
            default -> refused.apply(answer);
        });
    }

    private RequestStep next(List<Integer> candidates, ServiceRequest how, List<String> refusals,
            Function<String, RequestStep> nowhere, Function<Answer, RequestStep> then) {
        if (isCancelled()) {
            return then.apply(context.cancelled());
        }
        if (candidates.isEmpty()) {
            return nowhere.apply(context.reasons().nowhere(refusals));
        }
        int target = context.best(candidates).orElse(0);
        if (target == 0) {
            return backHome(context.refusedBy(candidates, refusals), then);
        }
        return ask(target, how, ASKED_AGAIN, then,
                answer -> next(ServiceContext.without(candidates, target), START_RECOVER,
                context.refused(refusals, target, answer), nowhere, then));
    }

    private RequestStep stayStopped(String why, Function<Answer, RequestStep> then) {
        return new RequestStep.Because(why,
                () -> context.stopEnded(STOPPED, () -> then.apply(Answer.because(ServiceResult.FAILURE, why))));
    }

    private RequestStep ask(int target, ServiceRequest how, int timesLeft, Function<Answer, RequestStep> then,
            Function<Answer, RequestStep> refused) {
        return new RequestStep.Ask(target, how, answer -> switch (answer.result()) {
            case SUCCESS -> then.apply(new Answer(ServiceResult.SUCCESS, target, ""));
            case RUNNING -> then.apply(new Answer(ServiceResult.SUCCESS, context.record().owner(),
                    "another member started it"));
            case NO_SERVICE -> timesLeft == 0 ? refused.apply(answer)
                    : new RequestStep.Pause(BEFORE_ASKING_AGAIN, () -> ask(target, how, timesLeft - 1, then, refused));
            case FAILURE, DEPENDENCY, DEADLOCK -> refused.apply(answer);
            case INVALID -> then.apply(answer);
            case ABORTED -> context.reportFailure(
                    () -> then.apply(Answer.because(ServiceResult.FAILURE, answer.why())));
            default -> then.apply(new Answer(ServiceResult.SUCCESS, 0, "node "
                    + context.cluster().nameOf(target) + " answered " + answer.result().text()));
        });
    }

    private RequestStep backHome(String why, Function<Answer, RequestStep> then) {
        if (context.cluster().locked()) {
            return giveUp(context.reasons().locked(), then);
        }
        // It may have been stopped when somebody here asked for it to be moved, and this may be no place for it.
        if (context.barredHere().isPresent()) {
            return giveUp(context.barredHere().get(), then);
        }
        return new RequestStep.Because("no other member takes it: " + why, () -> new Starting(context).startHere(
                START_RECOVER, answer -> answer.isDone()
                        ? then.apply(new Answer(ServiceResult.ORIGINAL_OWNER, context.self(), why))
                        : giveUp(why + "; " + answer.why(), then)));
    }

    private RequestStep giveUp(String why, Function<Answer, RequestStep> then) {
        var failure = Answer.because(ServiceResult.FAILURE, why);
        return new RequestStep.Because(why, () -> new Stopping(context).stop(STOP, stopped -> stopped.isDone()
                || !Stopping.wasTried(stopped) ? then.apply(failure)
                : context.markFailed(() -> context.reportFailure(() -> then.apply(failure)))));
    }
}
