package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;

/** The call of {@link OrderCall#RUN_CHECKS} to all owners at once, and their answers. */
record OwnerChecks(CoreContext context, PeerCalls peerCalls) {
    /** An owner's answer. */
    static Answer answer(List<String> troubles) {
        return new Answer(troubles.isEmpty() ? ServiceResult.YES : ServiceResult.NO, 0, String.join("; ", troubles));
    }

    /** {@code then} gets a warning unless all running services have passed. */
    void ask(Consumer<Answer> then) {
        var owners = context.services().stream().map(context::record)
                .filter(record -> record.is(STARTED) && !record.frozen()).map(ServiceRecord::owner).distinct()
                .filter(context::isOnline).toList();
        var troubles = new TreeMap<Integer, String>();
        Runnable endIfComplete = () -> {
            if (troubles.size() == owners.size()) {
                String all = troubles.values().stream().filter(one -> !one.isEmpty()).collect(Collectors.joining("; "));
                then.accept(new Answer(all.isEmpty() ? ServiceResult.SUCCESS : ServiceResult.WARNING, 0, all));
            }
        };
        endIfComplete.run();
        owners.forEach(node -> peerCalls.order(node, OrderCall.RUN_CHECKS, answer -> {
            troubles.put(node, trouble(node, answer));
            endIfComplete.run();
        }));
    }

    private String trouble(int node, Answer answer) {
        return answer.result() == ServiceResult.NO_NODE
                ? "rgmanager on " + context.nameOf(node) + " has left before its checks ended" : answer.why();
    }
}
