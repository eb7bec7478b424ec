package org.quorate.rgmanager.core.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceFacts.PastFailure;
import org.quorate.protocol.rgmanager.ServiceFacts.Reason;
import org.quorate.protocol.rgmanager.ServiceFacts.Wait;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;

/** The typed facts from which the verdict judges the services. */
public final class Facts {
    /** A placement costs time, and the console asks after every change. */
    private static final int MOST_PLACED = 20;
    /** A failure has up to 500 characters for each node. */
    private static final int MOST_DETAILED = 20;

    private final CoreContext context;
    private final Replication replication;
    /** The clients that have no answer yet; between two events, it is empty unless the managers are syncing. */
    private final List<Long> waiting = new ArrayList<>();

    public Facts(CoreContext context, Replication replication) {
        this.context = context;
        this.replication = replication;
    }

    /** The answer waits while the managers are syncing, because a client would take no facts for no problems. */
    public void asked(long client) {
        waiting.add(client);
    }

    /** Answers the clients that wait, unless the managers are syncing. */
    public void look() {
        if (!waiting.isEmpty() && !context.isSyncing()) {
            var facts = all();
            waiting.forEach(client -> context.put(new ServicesEffect.AnswerFacts(client, facts)));
            waiting.clear();
        }
    }

    private ServiceFacts all() {
        if (!context.agreed()) {
            return ServiceFacts.NONE;
        }
        var records = context.services().stream().filter(name -> !context.configuration().replicated().isInstance(name))
                .map(name -> Replication.summary(context, name)).toList();
        var failures = records.stream()
                .flatMap(record -> PastFailure.of(record, context.history().of(record.name())).stream()).toList();
        var waits = new ArrayList<Wait>();
        int placed = 0;
        for (var record : records.stream().filter(one -> one.is(ServiceState.STOPPED)).toList()) {
            var name = record.name();
            var rule = new StartRule(context, name);
            if (!rule.dependencyMet()) {
                waits.add(new Wait(name.text(), Reason.DEPENDENCY, rule.decisiveDependency().orElseThrow().text()));
            } else if (++placed <= MOST_PLACED && context.targets().of(name) instanceof Target.Wait wait) {
                reason(wait).ifPresent(reason -> waits.add(new Wait(name.text(), reason, "")));
            }
        }
        return new ServiceFacts(replication.replicas(), failures, waits,
                context.configuration().declared().stream().filter(context.configuration()::isTied).toList(),
                context.configuration().nodes().keySet().stream().filter(context::isHandsOff).toList(),
                replication.findings(), new StandingOrders(context).facts(), sightings(), breaches(),
                context.attribute(0, WalkNote.ATTRIBUTE).flatMap(WalkNote::parse)
                        .filter(walk -> !walk.has(context.attribute(0, WalkNote.ENDED).orElse("")))
                        .map(this::withDriver).stream()
                        .toList(), lacks(), unhealthy(), troubles(records));
    }

    /** Services that do not run come first, since only the first ones keep their failures. */
    private List<ServiceFacts.Trouble> troubles(List<ServiceRecord> records) {
        var troubles = new ArrayList<ServiceFacts.Trouble>();
        int detailed = 0;
        for (var trouble : records.stream().sorted(Comparator.comparing(one -> one.is(ServiceState.STARTED)))
                .flatMap(one -> context.troubles().of(one).stream()).toList()) {
            troubles.add(trouble.failures().isEmpty() || ++detailed <= MOST_DETAILED ? trouble
                    : new ServiceFacts.Trouble(trouble.service(), trouble.downSince(), List.of()));
        }
        return troubles;
    }

    private List<ServiceFacts.Unhealthy> unhealthy() {
        return context.services().stream().map(context::record).filter(record -> record.is(ServiceState.STARTED))
                .flatMap(record -> context.health().alarms().raised(record.name()).map(use ->
                        new ServiceFacts.Unhealthy(context.configuration().replicated().serviceOf(record.name()),
                                record.owner(), use.resource().fullName()))).toList();
    }

    private List<ServiceFacts.Lack> lacks() {
        return context.attributes().all().stream().flatMap(one -> AttributeNames.lackingService(one.name())
                .map(service -> new ServiceFacts.Lack(service, one.node())).stream()).toList();
    }

    private WalkNote withDriver(WalkNote walk) {
        return walk.drivenBy(context.members().online().stream()
                .filter(node -> context.attribute(node, WalkNote.DRIVER).isPresent()).findFirst().map(context::nameOf)
                .orElse(""));
    }

    private List<ServiceFacts.Breach> breaches() {
        var rules = PlacementRules.written(context);
        return context.services().stream().map(context::record).filter(record -> context.isOnline(record.owner()))
                .flatMap(record -> rules.breach(record.name()).stream().map(why -> new ServiceFacts.Breach(
                        context.configuration().replicated().serviceOf(record.name()), record.owner(), why))).toList();
    }

    private List<Sighting> sightings() {
        return context.services().stream().flatMap(unit -> new SightingRules(context, unit).all()
                .filter(seen -> !seen.has(Sighting.Credence.NAMESAKE)
                        || context.configuration().allows(unit, seen.node()))
                .map(seen -> seen.of(context.configuration().replicated().serviceOf(unit)))).toList();
    }

    private static Optional<Reason> reason(Target.Wait wait) {
        return switch (wait.reason()) {
            case FENCING -> Optional.of(Reason.FENCING);
            case RETRY -> Optional.of(Reason.RETRY);
            case NO_NODE, SIGHTING -> Optional.of(Reason.NO_NODE);
            case BUSY, FROZEN, LOCKED, UNATTENDED, HALTED, DEPENDENCY, REFUSED, MEMBER, NOT_READY -> Optional.empty();
        };
    }
}
