package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;

import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.wording.Phrase;

/** Why a request of clusvcadm for a service with instances is not carried out. */
record AdminRefusals(Instances instances) {
    /** The answer to a request that cannot be carried out, or need not be. */
    Optional<Answer> of(GroupMessage.Ask ask) {
        var request = ask.request();
        if (request == ServiceRequest.FREEZE || request == ServiceRequest.UNFREEZE) {
            return Optional.empty();
        }
        if (instances.head().frozen()) {
            return because(ServiceResult.FROZEN, reasons().of(ServiceResult.FROZEN));
        }
        return switch (request) {
            case DISABLE, STOP, STOP_USER -> unreachable();
            case ENABLE, START, FORCE -> notNow().or(() -> enable(ask));
            case RELOCATE -> disabled().or(this::notNow).or(() -> relocate(ask.target()));
            case RESTART -> disabled().or(this::notNow).or(() -> absent(ask.target())).or(() -> spare(ask.target()));
            case CONVALESCE -> disabled().or(this::notNow).or(() -> absent(ask.target()))
                    .or(() -> ask.target() == 0 && instances.primary() == 0
                            ? because(ServiceResult.INVALID, "name the instance with -m") : Optional.empty());
            default -> because(ServiceResult.INVALID,
                    ServicePhrases.verb(request) + " does not apply to a service with instances");
        };
    }

    /** A disable cannot say that nothing runs while a node that has a part of it cannot be asked. */
    private Optional<Answer> unreachable() {
        return instances.nodes(node -> instances.mayRun(node) || instances.head().holder() == node).stream()
                .flatMap(node -> unreachable(node).stream()).findFirst();
    }

    private Optional<Answer> unreachable(int node) {
        return switch (context().presence(node)) {
            case VICTIM -> because(ServiceResult.FENCING, reasons().notFenced(node));
            case SILENT -> because(ServiceResult.TRY_AGAIN, reasons().away(node));
            case ONLINE, GONE -> Optional.empty();
        };
    }

    private Optional<Answer> disabled() {
        return instances.isWanted() ? Optional.empty()
                : because(ServiceResult.INVALID, reasons().of(ServiceResult.INVALID));
    }

    private Optional<Answer> notNow() {
        if (instances.head().is(FAILED)) {
            return because(ServiceResult.FAILURE, reasons().of(ServiceResult.FAILURE));
        }
        if (context().locked()) {
            return because(ServiceResult.TRY_AGAIN, reasons().locked());
        }
        if (context().reconfiguring(instances.service())) {
            return because(ServiceResult.TRY_AGAIN, "the configuration is changing; try again when that is over");
        }
        return context().victims().stream().findFirst()
                .flatMap(victim -> because(ServiceResult.FENCING, reasons().away(victim) + "; see "
                        + Phrase.SHOW_VICTIMS.mark()))
                .or(() -> unreachable(instances.head().holder()));
    }

    private Optional<Answer> enable(GroupMessage.Ask ask) {
        if (ask.request() == ServiceRequest.FORCE && !instances.hasPrimary()) {
            return because(ServiceResult.INVALID, instances.service() + " has no primary; leave out --force");
        }
        int primary = instances.primary();
        if (ask.request() == ServiceRequest.FORCE && !context().attributes().isComplete()) {
            return absent(ask.target()).or(() -> force(ask.target()));
        }
        return primary == 0 ? absent(ask.target()) : Optional.of(new Answer(ServiceResult.RUNNING, primary,
                instances.service() + " is started on " + context().nameOf(primary)));
    }

    /** The choice of a side holds for all services, and must take no stored values from under a primary. */
    private Optional<Answer> force(int target) {
        var rivals = context().attributes().rivals();
        if (!rivals.exist()) {
            return Optional.empty();
        }
        if (!rivals.copies().containsKey(target)) {
            return because(ServiceResult.INVALID, "the nodes have gone on separately; name the one whose data is to"
                    + " stay: " + rivals.copies().keySet().stream().map(context()::nameOf)
                            .collect(Collectors.joining(" or ")));
        }
        return context().configuration().replicated().all().stream().sorted()
                .filter(service -> new Instances(context(), service).isRivalOfPrimary(target)).map(context()::record)
                .findFirst().flatMap(head -> because(ServiceResult.FAILURE, head.name() + " has a primary on "
                        + context().nameOf(head.holder()) + ", whose data would be given up; stop that service first"));
    }

    private Optional<Answer> relocate(int target) {
        int primary = instances.primary();
        if (!instances.hasPrimary()) {
            return because(ServiceResult.INVALID, instances.service() + " has instances, and no primary");
        }
        if (target != 0) {
            return instances.againstPromotion(target)
                    .or(() -> context().lack(instances.service(), target).filter(_ -> primary != 0))
                    .map(why -> new Answer(ServiceResult.FAILURE, primary, context().nameOf(target) + ": " + why));
        }
        var others = instances.nodes(node -> node != primary && instances.againstPromotion(node).isEmpty());
        var lacks = others.stream().filter(_ -> primary != 0).flatMap(node -> context().lack(instances.service(), node)
                .map(why -> context().nameOf(node) + ": " + why).stream()).toList();
        return lacks.size() < others.size() ? Optional.empty()
                : Optional.of(new Answer(ServiceResult.FAILURE, primary, "no other node can be promoted: "
                        + (lacks.isEmpty() ? instances.whyNoCandidate() : String.join("; ", lacks))));
    }

    private Optional<Answer> absent(int target) {
        return target == 0 || context().isOnline(target) ? Optional.empty()
                : because(ServiceResult.FAILURE, reasons().away(target));
    }

    private Optional<Answer> spare(int target) {
        return target == 0 || !instances.isSpare(target) ? Optional.empty() : because(ServiceResult.INVALID,
                context().nameOf(target) + " is a spare node of " + instances.service() + "; name another node");
    }

    private static Optional<Answer> because(ServiceResult result, String why) {
        return Optional.of(new Answer(result, 0, why));
    }

    private CoreContext context() {
        return instances.context();
    }

    private RefusalReasons reasons() {
        return new RefusalReasons(instances.service(), context());
    }
}
