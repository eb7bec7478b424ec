package org.quorate.rgmanager.prediction;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.config.ProbeExemption;
import org.quorate.config.placement.CheckConfig;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.prediction.Supervision;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The effect of an update or of orders on each service. The cores carry them out in a prediction. */
public final class ChangePreview {
    private final ServiceConfiguration old;
    private final ServiceConfiguration next;
    private final ManagerSnapshot state;
    private final OldDefinitions kept;
    private final ChangeCauses causes;
    /** The same from each of the older versions that services run by. */
    private final Map<Integer, ChangeCauses> olderCauses = new TreeMap<>();
    /** The services that the update may repair. */
    private final List<ServiceName> changed;
    private final KnownFailures failures;
    private final SequencedSet<String> remarks = new LinkedHashSet<>();
    private final SequencedSet<Supervision> pauses = new LinkedHashSet<>();
    private final SequencedSet<Preview.Postponed> postponed = new LinkedHashSet<>();
    private final SequencedSet<Hazard> hazards = new LinkedHashSet<>();
    private final SwitchoverLosses losses;
    private boolean fails;
    /** How the start of a prediction has differed from the real records. */
    private Optional<String> falseStart = Optional.empty();

    private ChangePreview(ServiceConfiguration old, ManagerSnapshot state, OldDefinitions kept,
            ServiceConfiguration next, KnownFailures known) {
        this.kept = kept;
        this.old = old;
        this.next = next;
        this.state = state.withoutRemoved(old, next);
        causes = ChangeCauses.between(old, next);
        changed = KnownFailures.changedBy(causes, next);
        failures = known.and(state, old).without(changed);
        losses = new SwitchoverLosses(old, state);
    }

    /**
     * Predicts an update, and then orders.
     *
     * @param draft   its version must not be lower
     * @param lacking by service, the nodes on which its start fails
     * @return all services in the order of the running configuration, then those that are new
     */
    public static Preview of(ServiceConfiguration running, ManagerSnapshot state,
            Optional<ServiceConfiguration> draft, List<Plan.Step> orders, Map<String, List<String>> lacking) {
        return of(running, state, OldDefinitions.NONE, draft, orders, lacking);
    }

    /** The same where services have missed updates. Removed ones that the orders stop come last. */
    public static Preview of(ServiceConfiguration running, ManagerSnapshot state, OldDefinitions kept,
            Optional<ServiceConfiguration> draft, List<Plan.Step> orders, Map<String, List<String>> lacking) {
        return of(running, state, kept, draft, orders, new KnownFailures(lacking));
    }

    /** Predicts an update whose new resources the members have probed. */
    public static Preview of(ServiceConfiguration running, ManagerSnapshot state, ServiceConfiguration draft,
            List<DraftProbe> probes) {
        return of(running, state, OldDefinitions.NONE, Optional.of(draft), List.of(),
                new KnownFailures(Map.of(), Map.of(), probes));
    }

    static Preview of(ServiceConfiguration running, ManagerSnapshot state, OldDefinitions kept,
            Optional<ServiceConfiguration> draft, List<Plan.Step> orders, KnownFailures known) {
        for (var unit : state.outdated().entrySet()) {
            if (!kept.byUnit().containsKey(unit.getKey()) && orders.stream().anyMatch(order ->
                    order.action() == Plan.Action.APPLY_UPDATE
                            && List.of("", unit.getKey().text()).contains(order.service()))) {
                return Preview.unknown(unit.getKey() + " runs by version " + unit.getValue()
                        + " of cluster.conf, which this node's history lacks");
            }
        }
        var off = running.nodes().keySet().stream()
                .filter(node -> orders.contains(new Plan.Step(Plan.Action.RELEASE, "", running.nameOf(node)))).toList();
        var preview = new ChangePreview(running, state.withOff(off), kept, draft.orElse(running), known);
        draft.ifPresent(_ -> preview.remarkOnDraft());
        var runs = IntStream.range(0, Timing.variations(running.services().size(), state.managers().size()))
                .mapToObj(variation -> preview.predict(variation, draft.isPresent(), orders)).toList();
        if (preview.falseStart.isPresent()) {
            return Preview.unknown(preview.falseStart.get() + "; try again when the cluster has settled");
        }
        preview.hazards.addAll(RiskySwitchovers.in(runs, running, state));
        var paused = new PausedDependents(runs, preview.next);
        preview.remarks.addAll(paused.remarks());
        preview.hazards.addAll(paused.hazards());
        preview.remarks.addAll(preview.losses.remarks());
        var all = new LinkedHashSet<>(running.declared());
        all.addAll(preview.next.declared());
        return new Preview(List.of(), Stream.concat(all.stream().map(service -> worst(service, runs)),
                runs.getFirst().ofAbandoned(preview.state)).toList(), List.copyOf(preview.remarks), "",
                List.copyOf(preview.pauses), preview.fails, List.copyOf(preview.postponed),
                List.copyOf(preview.hazards), preview.losses.all());
    }

    /** The effect of an update on a cluster that has started with the old configuration, and enabled all services. */
    public static List<ServiceChange> ifAllRan(ServiceConfiguration old, ServiceConfiguration now) {
        var cluster = new PredictionRun(old, ManagerSnapshot.NONE, OldDefinitions.NONE, 0);
        cluster.join(old.nodes().isEmpty() ? List.of(1) : old.nodes().keySet());
        Position.allIn(cluster).forEach((service, position) -> {
            if (position.isDisabled()) {
                cluster.order(eventOf(new Plan.Step(Plan.Action.ENABLE, service.text(), ""), old));
            }
        });
        return of(old, cluster.snapshot(), Optional.of(now), List.of(), Map.of()).services();
    }

    /** No healthy service is moved while a node is not fenced, so a drain has its effect only afterwards. */
    private void finishDrain(PredictionRun cluster) {
        if (!state.victims().isEmpty() && !old.maintained().containsAll(next.maintained())) {
            remarks.add("no service moves before the fencing of " + state.victims().stream().map(old::nameOf)
                    .collect(Collectors.joining(" and ")));
            cluster.lose(List.of(), List.copyOf(state.victims()));
        }
    }

    private void remarkOnDraft() {
        remarks.addAll(next.problems());
        next.relations().checks().stream().map(CheckConfig::name).filter(check -> !old.relations().isCheck(check))
                .forEach(check -> remarks.add("this supposes that the new check " + check + " passes on all nodes"));
    }

    private PredictedChanges predict(int variation, boolean updates, List<Plan.Step> orders) {
        var cluster = new PredictionRun(old, state, kept, variation);
        falseStart = falseStart.or(cluster::falseStart);
        var before = Position.allIn(cluster);
        var waited = cluster.awaitingReadiness();
        changed.forEach(cluster.agents()::mend);
        changed.forEach(cluster.readiness()::mend);
        orders.stream().filter(order -> order.action().clearsFailures())
                .forEach(order -> cluster.agents().mend(ServiceName.parse(order.service())));
        orders.stream().map(order -> eventOf(order, next)).forEach(event -> {
            if (event instanceof ServicesEvent.Asked(_, RgRequest.Act act)) {
                // Who starts a service that is down has presumably repaired it, even without naming a node.
                boolean anywhere = act.target() == 0 && before.containsKey(act.service())
                        && !before.get(act.service()).runs();
                (anywhere ? old.nodes().keySet() : List.of(act.target()))
                        .forEach(node -> cluster.agents().mend(act.service(), node));
            }
        });
        failures.plantIn(cluster);
        orders.stream().filter(order -> order.action().precedesUpdate()).forEach(order -> give(order, cluster));
        if (updates) {
            cluster.update(next);
            finishDrain(cluster);
            postponed.addAll(new PostponedChanges(old, kept, cluster).all());
            noteSightings(cluster);
            losses.addLateRolls(cluster, postponed);
        }
        if (!orders.isEmpty()) {
            var earlier = Pauses.in(cluster);
            orders.stream().filter(order -> !order.action().precedesUpdate()).forEach(order -> give(order, cluster));
            cluster.rollOutdated();
            pauses.addAll(Pauses.in(cluster).since(earlier));
        }
        cluster.awaitingReadiness().stream().filter(line -> !waited.contains(line)).forEach(remarks::add);
        if (!cluster.scripts().isEmpty()) {
            remarks.add("event scripts would run, and may do otherwise: " + String.join(", ", cluster.scripts()));
        }
        losses.addPromotions(cluster);
        losses.addStarts(cluster, orders);
        return new PredictedChanges(old, this::causesOf, failures, before,
                state.sightings().toList(), cluster);
    }

    /** What the update's probes have found holds up a start, unless nothing is to start there yet. */
    private void noteSightings(PredictionRun cluster) {
        if (failures.probes().isEmpty()) {
            return;
        }
        var end = cluster.snapshot();
        var known = state.sightings().collect(Collectors.toSet());
        var idle = end.records().stream().map(VersionedRecord::record)
                .filter(record -> record.frozen() || record.is(ServiceState.DISABLED)).map(ServiceRecord::name)
                .collect(Collectors.toSet());
        end.sightings().filter(seen -> !known.contains(seen) && !seen.is(Sighting.Kind.START_FAILED))
                .flatMap(seen -> SightingRules.judge(next, seen).stream()).forEach(seen -> {
                    String node = next.nameOf(seen.node());
                    boolean blocks = SightingRules.objects(seen) && !idle.contains(seen.service())
                            && !cluster.isHandsOff(seen.node());
                    if (blocks) {
                        hazards.add(new Hazard(Hazard.Kind.STRAY_COPY, seen.words(node) + "; first "
                                + (seen.kind().isStray() ? seen.remedy() : "repair it there") + ". If that is"
                                + " wrong, give it " + ProbeExemption.setting(node) + ", at the risk of two copies"));
                    } else {
                        remarks.add(seen.words(node));
                    }
                });
    }

    /** A service is compared by the definition that it, or one of its instances, runs by. */
    private ChangeCauses causesOf(ServiceName service) {
        return kept.byUnit().entrySet().stream().filter(one -> old.replicated().serviceOf(one.getKey()).equals(service))
                .map(Map.Entry::getValue).findFirst()
                .map(by -> olderCauses.computeIfAbsent(by.version(), _ -> ChangeCauses.between(by, next)))
                .orElse(causes);
    }

    private void give(Plan.Step order, PredictionRun cluster) {
        var reply = cluster.order(eventOf(order, next)).orElse(null);
        if (reply instanceof RgReply.Ended ended && missesItsNode(order, ended)) {
            fails = true;
            boolean managed = state.managers().stream().map(next::nameOf).anyMatch(order.node()::equals);
            remarks.add(order.service() + " would not start on " + order.node()
                    + (!managed ? ", because that node is not in the cluster, or its rgmanager does not run"
                            : ended.why().isEmpty() ? "" : " (" + ended.why() + ")"));
        } else if (reply instanceof RgReply.Ended ended && ended.result() != ServiceResult.SUCCESS) {
            fails |= ended.result().exitStatus() != 0;
            remarks.add("the order" + (order.service().isEmpty() ? "" : " for " + order.service()) + " would fail: "
                    + (ended.why().isEmpty() ? ended.result().text() : ended.why()));
        }
        if (List.of(Plan.Action.HANDS_OFF, Plan.Action.HANDS_ON, Plan.Action.RELEASE).contains(order.action())) {
            cluster.recordKeepers();
        }
        // The order itself succeeds even if the daemons could not stop under the services.
        if (order.action() == Plan.Action.HANDS_OFF && cluster.order(new ServicesEvent.Ordered(0,
                new ServiceOrder.CheckSettled(next.version()))).orElse(null) instanceof RgReply.Ended settled
                && settled.result() == ServiceResult.WARNING) {
            remarks.add(settled.why());
        }
    }

    /** To RHCS, a move has succeeded on any other node. */
    private boolean missesItsNode(Plan.Step order, RgReply.Ended ended) {
        return order.action() == Plan.Action.RELOCATE && !order.node().isEmpty() && ended.owner() != 0
                && ended.result() == ServiceResult.SUCCESS && !next.nameOf(ended.owner()).equals(order.node());
    }

    static ServicesEvent eventOf(Plan.Step step, ServiceConfiguration configuration) {
        int node = configuration.nodes().entrySet().stream().filter(one -> one.getValue().equals(step.node()))
                .mapToInt(Map.Entry::getKey).findFirst().orElse(0);
        return switch (step.message(node)) {
            case Plan.Message.Request(var request) -> new ServicesEvent.Asked(0, request);
            case Plan.Message.Order(var order) -> new ServicesEvent.Ordered(0, order);
        };
    }

    /** Starts can race, so the timings may differ in what they do to a service. */
    static ServiceChange worst(ServiceName service, List<PredictedChanges> runs) {
        var owners = runs.stream().map(run -> run.ownerOf(service)).filter(name -> !name.isEmpty()).distinct().sorted()
                .toList();
        var changes = runs.stream().map(run -> run.of(service, owners)).toList();
        var worst = Collections.max(changes, Comparator.comparingInt(ChangePreview::harm));
        return changes.stream().allMatch(one -> harm(one) == harm(worst)) ? worst
                : new ServiceChange(service, worst.kind(), worst.owner(), worst.why()
                        + (worst.why().isEmpty() ? "" : "; ") + "that depends on how long agents take",
                        worst.resources());
    }

    private static int harm(ServiceChange change) {
        return Preview.strands(change) ? 2 : change.interrupts() ? 1 : 0;
    }
}
