package org.quorate.rgmanager.core.request;

import java.util.function.Function;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/** Steps put one after the other. */
final class RequestSteps {
    private RequestSteps() {}

    /** Steps that do not end with their answer but go on with {@code then}. */
    static RequestStep whenAnswered(RequestStep step, Function<Answer, RequestStep> then) {
        return switch (step) {
            case Answer answer -> then.apply(answer);
            case RequestStep.Own(var refused, var held, var waited, var otherwise) -> new RequestStep.Own(refused,
                    () -> whenAnswered(held.get(), then), () -> whenAnswered(waited.get(), then),
                    r -> whenAnswered(otherwise.apply(r), then));
            case RequestStep.Write(var change, var event, var written, var otherwise) ->
                    new RequestStep.Write(change, event,
                    () -> whenAnswered(written.get(), then), () -> whenAnswered(otherwise.get(), then));
            case RequestStep.Operate(var operation, var next) -> new RequestStep.Operate(operation,
                    r -> whenAnswered(next.apply(r), then));
            case RequestStep.Migrate(var target, var next) -> new RequestStep.Migrate(target,
                    (code, output) -> whenAnswered(next.apply(code, output), then));
            case RequestStep.Call(var agent, var next) -> new RequestStep.Call(agent,
                    (code, output) -> whenAnswered(next.apply(code, output), then));
            case RequestStep.Ask(var target, var request, var next) -> new RequestStep.Ask(target, request,
                    answer -> whenAnswered(next.apply(answer), then));
            case RequestStep.Alone(var alone, var otherwise) ->
                    new RequestStep.Alone(() -> whenAnswered(alone.get(), then),
                    answer -> whenAnswered(otherwise.apply(answer), then));
            case RequestStep.NotArrived(var next) -> new RequestStep.NotArrived(() -> whenAnswered(next.get(), then));
            case RequestStep.Vacated(var next) -> new RequestStep.Vacated(() -> whenAnswered(next.get(), then));
            case RequestStep.Probe(var next) -> new RequestStep.Probe(() -> whenAnswered(next.get(), then));
            case RequestStep.Identify(var own, var foreign) -> new RequestStep.Identify(
                    () -> whenAnswered(own.get(), then), () -> whenAnswered(foreign.get(), then));
            case RequestStep.Pause(var length, var next) ->
                    new RequestStep.Pause(length, () -> whenAnswered(next.get(), then));
            case RequestStep.Await(var condition, var limit, var next) ->
                    new RequestStep.Await(condition, limit, () -> whenAnswered(next.get(), then));
            case RequestStep.Because(var why, var next) ->
                    new RequestStep.Because(why, () -> whenAnswered(next.get(), then));
            case RequestStep.HandOver(int successor, var next) ->
                    new RequestStep.HandOver(successor, () -> whenAnswered(next.get(), then));
            case RequestStep.Decide(var kind, var what, var why, var next) -> new RequestStep.Decide(kind, what, why,
                    () -> whenAnswered(next.get(), then));
            case RequestStep.Alert(var line, var more, var next) -> new RequestStep.Alert(line, more,
                    () -> whenAnswered(next.get(), then));
        };
    }
}
