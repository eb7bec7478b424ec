package org.quorate.rgmanager.core.order;

import java.util.List;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;

/** One order to reload a service. Its instances and its owner take turns, so that a failure stops at the first. */
record Reloads(CoreContext context, PeerCalls peerCalls, ServiceOrder.Reload order, Consumer<Answer> then) {
    void begin() {
        var running = context.services().stream()
                .filter(unit -> context.configuration().replicated().serviceOf(unit).equals(order.service()))
                .map(context::record).filter(one -> one.is(ServiceState.STARTED) && context.isOnline(one.owner()))
                .toList();
        if (running.isEmpty()) {
            then.accept(new Answer(ServiceResult.INVALID, 0, order.service() + " does not run"));
        } else {
            next(running, false);
        }
    }

    private void next(List<ServiceRecord> left, boolean reloaded) {
        if (left.isEmpty()) {
            then.accept(reloaded ? new Answer(ServiceResult.SUCCESS, 0, "") : new Answer(ServiceResult.INVALID, 0,
                    (order.resource().isEmpty() ? "no unit or script of " + order.service() + " can"
                            : order.resource() + " does not run, or cannot") + " be reloaded; restart it instead"));
            return;
        }
        var unit = left.getFirst();
        peerCalls.order(unit.owner(), unit.name(), 0,
                new OrderCall(OrderCall.Kind.RELOAD, "", 0, List.of(), order.resource()),
                DecisionKind.BY_COMMAND + " on " + context.nameOf(context.self()), answer -> {
                    if (answer.result() == ServiceResult.SUCCESS || answer.result() == ServiceResult.NO) {
                        next(left.subList(1, left.size()), reloaded || answer.result() == ServiceResult.SUCCESS);
                    } else {
                        then.accept(answer);
                    }
                });
    }
}
