package org.quorate.rgmanager.core.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportCollection;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.order.HandsOffNode;
import org.quorate.rgmanager.core.order.StoredOrders;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.recovery.EventMaster;
import org.quorate.rgmanager.core.recovery.Maintenance;
import org.quorate.rgmanager.core.recovery.Reconciler;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.Notices;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * The synchronisation of the managers' service records in a new epoch: each reports what it knows, and when all reports
 * are there all conclude the same from them.
 */
public final class EpochSync {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Workers workers;
    private final RecordUpdates records;
    private final ManagerLifecycle lifecycle;
    private final Reconciler reconciler;
    private final StoredOrders orders;
    private final EventMaster events;
    private final Maintenance maintenance;
    private final Notices notices;
    private final Replication replication;
    private final HandsOffNode handsOff;
    private final Probes probes;
    private final Readiness readiness;
    /** Services found running here at start-up; reported in each epoch until the first agreement. */
    private final SortedSet<ServiceName> adopted = new TreeSet<>();
    /** The managers of the last agreement, with their join numbers; empty while {@link #fresh}. */
    private final SortedMap<Integer, Long> known = new TreeMap<>();
    /** The managers in {@link #known} whose node has left the cluster since that agreement. */
    private final SortedSet<Integer> departed = new TreeSet<>();
    /** The reports of the current epoch; empty until this manager has sent its own. */
    private Optional<ReportCollection> exchange = Optional.empty();
    /** Whether this manager has reached no agreement since its start, or since it last forgot its records. */
    private boolean fresh = true;
    /** Whether this manager has ever agreed with another one outside a takeover; never reset. */
    private boolean met;
    /** Whether this manager may send a summary in place of its whole report; false in a prediction. */
    private boolean summarizes = true;

    public EpochSync(CoreContext context, PeerCalls peerCalls, Workers workers, RecordUpdates records,
            ManagerLifecycle lifecycle, Reconciler reconciler, EventMaster events, Maintenance maintenance,
            Replication replication, StoredOrders orders, HandsOffNode handsOff, Probes probes, Readiness readiness) {
        this.readiness = readiness;
        this.probes = probes;
        this.handsOff = handsOff;
        this.replication = replication;
        this.maintenance = maintenance;
        notices = new Notices(context);
        this.context = context;
        this.peerCalls = peerCalls;
        this.workers = workers;
        this.records = records;
        this.lifecycle = lifecycle;
        this.reconciler = reconciler;
        this.orders = orders;
        this.events = events;
    }

    public void reportWhole() {
        summarizes = false;
    }

    /** Notes an adopted service, which this manager has not reported to the others yet. */
    void stillRuns(ServiceName service) {
        adopted.add(service);
    }

    /** Begins the exchange of reports in a quorate epoch. */
    public void begin() {
        if (lifecycle.is(Phase.JOINING) && context.members().takesPart()) {
            lifecycle.enter(Phase.MEMBER);
        }
        if (lifecycle.is(Phase.MEMBER) || lifecycle.is(Phase.LEAVING)) {
            adopted.addAll(handsOff.unlocked());
            var attributes = replication.attributes().storage().report();
            var reports = new ReportCollection(context.self(), context.members().managers(), new GroupMessage.Report(
                    fresh, known, context.records().all(), List.copyOf(adopted), workers.busy(),
                    context.records().locked(), context.records().lockings(), context.wallSeconds(),
                    events.unhandled(), context.history().numbers(), GroupMessage.Report.READINESS,
                    context.configuration().maintained().contains(context.self()), attributes,
                    reconciler.failbacksOfRestartedOwners(known)));
            exchange = Optional.of(reports);
            context.tell(summarizes ? reports.summary() : reports.report());
        }
    }

    /** The managers whose reports this one waits for. */
    List<Integer> missing() {
        return exchange.filter(one -> !one.isComplete()).map(ReportCollection::missing).orElse(List.of());
    }

    /** Whether a node is no member, or has come back and the records do not show its absence yet. */
    boolean hasDeparted(int node) {
        return departed.contains(node) || !context.members().isMember(node);
    }

    /** Enters a new epoch. The reports of the last one no longer count. */
    public void install(Epoch epoch) {
        if (epoch.quorate() && context.members().isKnown() && !context.members().quorate()) {
            context.report(Weight.EVENT, "Quorum Regained", "");
        }
        var victims = context.members().victims();
        context.members().install(epoch);
        known.keySet().stream().filter(this::hasDeparted).forEach(departed::add);
        if (!fresh && !met && !workers.holdsAny()
                && victims.stream().anyMatch(context.members().managers()::containsKey)) {
            discardRecords();
        }
        context.agreed(false);
        exchange = Optional.empty();
    }

    /**
     * This node was about to fence a peer, which turns out to have run the services all the time. The two have
     * counted versions separately, so a record from here could win and make the peer release the locks of what it runs.
     */
    private void discardRecords() {
        context.say(Weight.EVENT, "a node that was to be fenced has kept running; its service states replace ours");
        fresh = true;
        known.clear();
        context.records().forget();
        replication.forget();
    }

    /** Whether a message that was sent in this epoch is to be processed. */
    public boolean hears(long epoch) {
        return epoch == context.members().epoch() && exchange.isPresent();
    }

    /** A manager reports. An epoch has one agreement: a second would undo what was written after the first. */
    public void reported(int from, GroupMessage.Reporting message) {
        var running = exchange.orElseThrow();
        if (running.isComplete()) {
            return;
        }
        running.hear(from, message).forEach(context::tell);
        if (running.isComplete()) {
            agree(running.reports());
        }
    }

    private void agree(ReportExchange complete) {
        var before = context.records().all().stream()
                .collect(Collectors.toMap(v -> v.record().name(), VersionedRecord::record, (a, b) -> a, TreeMap::new));
        context.agreed(true);
        fresh = false;
        met |= complete.managers().size() > 1 && !context.members().isTakingOver();
        maintenance.agreed(complete);
        replication.agreed(complete);
        var concluded = complete.conclude(context.records(), context.members()::wasOff,
                context.attributes().reservations().nodes()::contains, context.central());
        handsOff.agreed(complete.wallSeconds());
        notices.agreed(complete);
        // A new member has no earlier records, so the first ones that it hears are no changes.
        concluded.stream().map(ReportExchange.Conclusion::service).filter(before::containsKey)
                .forEach(s -> {
                    notices.changed(before.get(s), context.record(s));
                    context.startProbes().written(before.get(s), context.record(s));
                });
        learnHistory(complete);
        concluded.forEach(c -> conclude(complete, c.service(), c.what(), c.why()));
        orders.agreed(complete).forEach(c -> conclude(complete, c.service(), c.what(), c.why()));
        reconciler.agreed(complete);
        probes.agreed(complete, before.values());
        records.remember();
        workers.each(Worker::agreed);
        peerCalls.onAgreed();
        readiness.agreed(complete);
        var stillHere = List.copyOf(adopted);
        adopted.clear();
        stillHere.forEach(s -> workers.of(s).accept(Job.afterAdoption()));
        // A service that was found to have ended needs a place too, even if the managers are the same.
        events.agreed(complete, !concluded.isEmpty());
        tellOfMembers(complete.managers());
        known.clear();
        known.putAll(complete.managers());
        departed.clear();
        if (lifecycle.is(Phase.LEAVING)) {
            lifecycle.leave();
        }
    }

    /** Reports the managers that came or went since the last agreement. A restarted one did both. */
    private void tellOfMembers(SortedMap<Integer, Long> present) {
        known.forEach((node, joining) -> {
            if (!joining.equals(present.get(node))) {
                context.report(Weight.EVENT, "State change: " + context.nameOf(node) + " DOWN", "");
            }
        });
        if (!present.get(context.self()).equals(known.get(context.self()))) {
            context.report(Weight.EVENT, "State change: Local UP", "");
        }
        present.forEach((node, joining) -> {
            if (node != context.self() && !joining.equals(known.get(node))) {
                context.report(Weight.EVENT, "State change: " + context.nameOf(node) + " UP", "");
            }
        });
    }

    /** The best-informed manager sends its decisions to the others. New decisions are numbered after those. */
    private void learnHistory(ReportExchange complete) {
        complete.numbers().forEach(context.history()::reached);
        complete.historians().forEach((service, node) -> {
            if (node == context.self()) {
                context.tell(new GroupMessage.Decided(service, context.history().number(service),
                        context.history().of(service)));
            }
        });
    }

    private void conclude(ReportExchange complete, ServiceName service, String what, String why) {
        context.say(Weight.EVENT, "Service " + service + " is " + what + ": " + why);
        new Decisions(context).conclude(service, what, why, complete.wallSeconds());
    }

    /** Forgets the last agreement, so that this manager is like one that has just started. */
    void forget() {
        fresh = true;
        known.clear();
        adopted.clear();
        reconciler.forget();
        replication.forget();
        events.forget("the cluster may not act");
        context.records().forget();
    }
}
