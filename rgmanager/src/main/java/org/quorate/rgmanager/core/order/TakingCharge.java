package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;

/** The probes that precede an administrator's request, and the refusals that follow from them. */
record TakingCharge(CoreContext context, Probes probes) {
    /**
     * Runs {@code then} after the probes that a request needs, if it needs any.
     *
     * @param cancelled gets the answer instead if a later order has stopped the service meanwhile
     */
    void afterProbes(RgRequest request, Runnable then, Consumer<RgReply> cancelled) {
        switch (request) {
            case RgRequest.Act act when !context.declared().contains(act.service()) -> then.run();
            case RgRequest.Act act when isResume(act) ->
                    probes.after(ProbePurpose.RESUME, probes.withDependents(act.service()), then);
            case RgRequest.Act act when isStart(act) -> probes.after(ProbePurpose.ORDER,
                    probes.withDependents(act.service()), unlessStopped(act.service(), then, cancelled));
            case RgRequest.Act act when startsAgain(act) && context.record(act.service()).is(STARTED)
                    && context.isOnline(context.record(act.service()).owner()) ->
                    probes.beforeRestart(act.service(), unlessStopped(act.service(), then, cancelled));
            case RgRequest.SetLock(boolean locked) when !locked && context.records().locked() ->
                    probes.after(ProbePurpose.ORDER, context.declared().stream()
                            .filter(service -> context.record(service).is(STOPPED)).toList(), then);
            default -> then.run();
        }
    }

    /** Wraps the rest of a request that has to wait, so that it does not undo a later order to stop the service. */
    Runnable unlessStopped(ServiceName service, Runnable then, Consumer<RgReply> cancelled) {
        long version = context.records().version(service);
        return () -> {
            var intent = context.note(service).intent();
            if (version != context.records().version(service) && (intent == Intent.DISABLE || intent == Intent.STOP)) {
                cancelled.accept(new RgReply.Ended(ServiceResult.INVALID, 0, service + " was stopped meanwhile"));
            } else {
                then.run();
            }
        };
    }

    /** The answer to a request that must not be carried out. A service is not stopped if it could not start again. */
    Optional<Answer> refusal(RgRequest.Act act) {
        var record = context.record(act.service());
        var rules = rules(act);
        Optional<String> why = Optional.empty();
        if (isResume(act)) {
            why = rules.unanswered(record.owner());
        } else if (isStart(act)) {
            why = rules.againstTakingCharge(act.target()).or(() -> againstTarget(act));
        } else if (startsAgain(act) && record.is(STARTED) && !record.frozen()) {
            boolean joinsCopy = act.request() == ServiceRequest.RELOCATE && act.target() != 0;
            why = joinsCopy ? againstTarget(act) : rules.againstRestart();
        }
        return why.map(text -> new Answer(ServiceResult.FAILURE, record.owner(), text));
    }

    /** RHCS's enable finds a VM wherever it runs, whichever node it names. */
    private Optional<String> againstTarget(RgRequest.Act act) {
        boolean findsVm = act.request() == ServiceRequest.ENABLE && context.policy(act.service()).migratable();
        return act.target() == 0 || findsVm ? Optional.empty() : rules(act).against(act.target());
    }

    /** What the probes have left open although a request has succeeded; empty if nothing. */
    String warning(RgRequest.Act act) {
        var rules = rules(act);
        return rules.all().filter(_ -> act.request() == ServiceRequest.ENABLE
                        || act.request() == ServiceRequest.UNFREEZE)
                .filter(seen -> !seen.is(Sighting.Kind.START_FAILED, Sighting.Kind.VACATED))
                .filter(seen -> !seen.has(Sighting.Credence.DOUBTED, Sighting.Credence.NAMESAKE))
                .filter(_ -> rules.adopter().isEmpty()).findFirst().map(rules::advice).orElse("");
    }

    private SightingRules rules(RgRequest.Act act) {
        return new SightingRules(context, act.service());
    }

    private boolean isResume(RgRequest.Act act) {
        return act.request() == ServiceRequest.UNFREEZE && context.record(act.service()).frozen()
                && context.handsOffFor(act.service()).isEmpty();
    }

    private boolean isStart(RgRequest.Act act) {
        var record = context.record(act.service());
        return record.is(STOPPED, DISABLED) && !record.frozen() && switch (act.request()) {
            case ENABLE, START, RESTART, RELOCATE, FORCE -> true;
            default -> false;
        };
    }

    private boolean startsAgain(RgRequest.Act act) {
        return switch (act.request()) {
            case RESTART, MIGRATE, CONVALESCE -> true;
            default -> isMove(act);
        };
    }

    /** Whether a request stops a running service to start it on another node. An event master takes an enable so. */
    boolean isMove(RgRequest.Act act) {
        return switch (act.request()) {
            case RELOCATE -> true;
            case ENABLE -> context.central() && act.target() != 0
                    && act.target() != context.record(act.service()).owner();
            default -> false;
        };
    }
}
