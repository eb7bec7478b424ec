package org.quorate.rgmanager.core.state;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.TypedDecision;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.wording.Phrase;

/** Records decisions about services for {@code clustat --why} and the verdict. Nothing is decided by it. */
public final class Decisions {
    private final CoreContext context;

    public Decisions(CoreContext context) {
        this.context = context;
    }

    /** Tells all managers of a decision, unless it repeats the last one about the service. */
    public void tellOnce(ServiceName service, String what, String why) {
        if (!context.history().isLast(service, what, why)) {
            tell(service, what, why);
        }
    }

    /** Something was decided for which nothing is written: all managers are told. */
    public void tell(ServiceName service, String what, String why) {
        tell(service, DecisionKind.OTHER, what, why);
    }

    /** Tells all managers of a decision whose kind bears on the verdict. */
    public void tell(ServiceName service, DecisionKind kind, String what, String why) {
        context.say(Weight.EVENT, "Service " + service + ": " + what + ": " + why);
        var decision = decision(service, context.self(), kind, what, why, context.wallSeconds());
        context.history().add(service, List.of(decision));
        context.steps().decided(service, decision);
        if (context.agreed()) {
            context.tell(new GroupMessage.Decided(service, decision.number(), List.of(decision)));
        }
    }

    /** All managers have concluded something alike, so that nobody need be told. */
    public void conclude(ServiceName service, String what, String why, long wallSeconds) {
        context.history().add(service, List.of(decision(service, 0, DecisionKind.OTHER, what, why, wallSeconds)));
    }

    /** What goes with a change of a record that this manager proposes. */
    public List<TypedDecision> of(ServiceRecord before, ServiceRecord after, ServiceRequest asked, String why) {
        return what(before, after, asked).filter(what -> !isSaid(after, what, why)).map(what -> {
            String because = after.is(STARTING) && !context.isUnit(after.name())
                    ? why + "; " + new RefusalReasons(after.name(), context).scores() : why;
            return decision(after.name(), context.self(), kind(before, after, asked), what, because,
                    context.wallSeconds());
        }).map(List::of).orElse(List.of());
    }

    /** What is recovering is written as disabled before it is stopped once more, and again when that is done. */
    private boolean isSaid(ServiceRecord after, String what, String why) {
        return after.is(DISABLED) && context.history().isLast(after.name(), what, why);
    }

    private TypedDecision decision(ServiceName service, int node, DecisionKind kind, String what, String why,
            long wallSeconds) {
        int restarts = context.restarts(service).map(r -> r.count(context.now())).orElse(0);
        return new TypedDecision(context.history().number(service) + 1, wallSeconds, node, what, why,
                node == 0 ? 0 : restarts, kind, node == 0 ? List.of() : context.troubles().quotedIn(service, why));
    }

    private DecisionKind kind(ServiceRecord before, ServiceRecord after, ServiceRequest asked) {
        if (before.frozen() != after.frozen() && before.state() == after.state()) {
            return after.frozen() ? DecisionKind.OTHER : DecisionKind.RESET;
        }
        if (after.is(DISABLED)) {
            // Of a service with instances, only the plan knows who has asked for that.
            return context.isUnit(after.name()) && asked == ServiceRequest.DISABLE ? DecisionKind.OTHER
                    : disabling(before, asked);
        }
        return after.is(STARTING) ? DecisionKind.START : after.is(RECOVERABLE) ? DecisionKind.FAILURE
                : DecisionKind.OTHER;
    }

    /** An event master carries out a recovery policy as an order, and without the cause: the failure has that. */
    private DecisionKind disabling(ServiceRecord before, ServiceRequest asked) {
        boolean recovers = before.is(RECOVERABLE, RECOVERING);
        if (asked == ServiceRequest.DISABLE) {
            return recovers && context.central() ? DecisionKind.OTHER : DecisionKind.DISABLE;
        }
        return recovers || before.is(FAILED) ? DecisionKind.GIVE_UP : DecisionKind.OTHER;
    }

    private Optional<String> what(ServiceRecord before, ServiceRecord after, ServiceRequest asked) {
        String here = " on " + context.nameOf(context.self());
        if (before.frozen() != after.frozen() && before.state() == after.state()) {
            return Optional.of((after.frozen() ? Phrase.TO_PAUSE : Phrase.TO_RESUME).mark());
        }
        return switch (after.state()) {
            case STARTING -> Optional.of("start" + here);
            case STARTED -> runs(before, after, asked);
            // What is to be disabled is said once it is.
            case STOPPING -> before.is(STARTED, STARTING, MIGRATING) && asked != ServiceRequest.DISABLE
                    ? Optional.of("stop" + here) : Optional.empty();
            case RECOVERABLE -> Optional.of("stop" + here + " to recover");
            case STOPPED -> before.is(STOPPING, STOPPED) ? Optional.empty() : Optional.of(Phrase.STOPPED.mark());
            case DISABLED -> before.is(DISABLED) ? Optional.empty() : Optional.of(Phrase.DISABLE.mark());
            case FAILED -> before.is(FAILED) ? Optional.empty() : Optional.of("failed");
            case RECOVERING, MIGRATING, CHECKING, UNINITIALIZED -> Optional.empty();
        };
    }

    private Optional<String> runs(ServiceRecord before, ServiceRecord after, ServiceRequest asked) {
        if (before.owner() != after.owner()) {
            return Optional.of((asked == ServiceRequest.MIGRATE ? "migrate to " : "found on ")
                    + context.nameOf(after.owner()));
        }
        return !before.partial() && after.partial() ? Optional.of(
                "continue without a failed resource") : Optional.empty();
    }
}
