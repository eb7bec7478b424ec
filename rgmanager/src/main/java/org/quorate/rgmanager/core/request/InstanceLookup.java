package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/** The search for a migratable service, such as a VM, on the other members. */
final class InstanceLookup {
    /** Who is busy with it now knows better in a moment. */
    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofSeconds(1);
    /**
     * So often a member is asked that does not know. Two that are busy and ask each other must not wait for ever; and
     * what nobody says the locks tell before a VM is started.
     */
    private static final int TIMES = 3;

    private final ServiceContext context;
    private final ServiceRequest question;

    private InstanceLookup(ServiceContext context, ServiceRequest question) {
        this.context = context;
        this.question = question;
    }

    /** Before its lock is held. */
    static InstanceLookup of(ServiceContext context) {
        return new InstanceLookup(context, ServiceRequest.STATUS_ELSEWHERE);
    }

    /** Under its lock: who expects it and does not have it need not expect it any more. */
    static InstanceLookup underItsLock(ServiceContext context) {
        return new InstanceLookup(context, ServiceRequest.ARRIVED);
    }

    /**
     * Asks the other members one after the other; the first that has it becomes its owner.
     *
     * @param found    goes on with SUCCESS and the owner
     * @param notFound goes on if nobody is known to have it
     */
    RequestStep look(Function<Answer, RequestStep> found, Supplier<RequestStep> notFound) {
        return ask(context.others(), TIMES, found, notFound);
    }

    private RequestStep ask(List<Integer> others, int times, Function<Answer, RequestStep> found,
            Supplier<RequestStep> notFound) {
        if (others.isEmpty()) {
            return notFound.get();
        }
        int node = others.getFirst();
        var before = context.record();
        return new RequestStep.Ask(node, question, answer -> switch (answer.result()) {
            // What was done with it since, such as stopping it, is newer than the answer: then it is asked for again.
            case SUCCESS, YES -> new RequestStep.Write(r -> r.equals(before)
                    ? Optional.of(context.in(r.released().ownedBy(node), STARTED)) : Optional.empty(), false,
                    () -> found.apply(new Answer(ServiceResult.SUCCESS, node, "it runs there already")),
                    () -> ask(others, times, found, notFound));
            case TRY_AGAIN -> times > 1 ? new RequestStep.Pause(BEFORE_ASKING_AGAIN,
                    () -> ask(others, times - 1, found, notFound)) : askRest(others, found, notFound);
            // Who went meanwhile may have it, too, or whose agent cannot tell; so the others are asked all the same.
            default -> askRest(others, found, notFound);
        });
    }

    private RequestStep askRest(List<Integer> others, Function<Answer, RequestStep> found,
            Supplier<RequestStep> notFound) {
        return ask(others.subList(1, others.size()), TIMES, found, notFound);
    }
}
