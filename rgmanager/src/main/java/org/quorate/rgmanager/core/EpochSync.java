package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceRequest.STATUS;
import static org.quorate.api.rgmanager.ServiceState.DISABLED;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.Notices;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.time.Moment;

/**
 * The synchronisation of the managers' service records in a new epoch: each reports what it knows, and when all reports
 * are there all conclude the same from them.
 */
public final class EpochSync {
    /** The time that a manager gets in each epoch, however long it was silent before. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(5);

    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Workers workers;
    private final RecordUpdates records;
    private final ManagerLifecycle lifecycle;
    private final Reconciler reconciler;
    private final Orders orders;
    private final EventMaster events;
    private final Maintenance maintenance;
    private final Notices notices;
    private final Replication replication;
    private final HandsOffNode handsOff;
    /** Services found running here at start-up; reported in each epoch until the first agreement. */
    private final SortedSet<ServiceName> adopted = new TreeSet<>();
    /** The managers of the last agreement, with their join numbers; empty while {@link #fresh}. */
    private final SortedMap<Integer, Long> known = new TreeMap<>();
    /** The reports of the current epoch; empty until this manager has sent its own. */
    private Optional<ReportExchange> exchange = Optional.empty();
    /** Whether this manager has reached no agreement since its start, or since it last forgot its records. */
    private boolean fresh = true;
    /** Whether this manager has ever agreed with another one outside a takeover; never reset. */
    private boolean met;
    /** Since when each manager owes a report. It outlasts epochs: a node that keeps rebooting makes many. */
    private final SortedMap<Integer, Moment> awaitedSince = new TreeMap<>();
    /** The highest version of cluster.conf among the members of the last epoch. */
    private int configVersion;

    EpochSync(CoreContext context, PeerCalls peerCalls, Workers workers, RecordUpdates records,
            ManagerLifecycle lifecycle, Reconciler reconciler, EventMaster events, Maintenance maintenance,
            Replication replication, Orders orders, HandsOffNode handsOff) {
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

    /** This still runs here, though this manager has told nobody yet. */
    void stillRuns(ServiceName service) {
        adopted.add(service);
    }

    /** An epoch is in force that may act: what was agreed before is to be agreed on anew. */
    void begin() {
        if (lifecycle.is(Phase.JOINING) && context.members().takesPart()) {
            lifecycle.enter(Phase.MEMBER);
        }
        if (lifecycle.is(Phase.MEMBER) || lifecycle.is(Phase.LEAVING)) {
            exchange = Optional.of(new ReportExchange(context.members().managers()));
            adopted.addAll(handsOff.unlocked());
            context.tell(new GroupMessage.Report(fresh, known, context.records().all(), List.copyOf(adopted),
                    workers.busy(), context.records().locked(), context.records().lockings(), context.wallSeconds(),
                    events.unhandled(), context.history().numbers(), GroupMessage.Report.RECONCILES,
                    context.configuration().maintained().contains(context.self()),
                    replication.attributes().storage().report()));
            context.members().managers().keySet().forEach(node -> awaitedSince.putIfAbsent(node, context.now()));
            var left = PeerCalls.SILENCE.minus(awaitedSince.values().stream().min(Comparator.naturalOrder())
                    .orElse(context.now()).until(context.now()));
            context.wake(left.compareTo(SHORTEST_WAIT) > 0 ? left : SHORTEST_WAIT,
                    new ServicesEvent.ReportsLate(context.members().epoch(), 0));
        }
    }

    /**
     * The managers may have waited too long for one that says nothing: nobody takes over what a failed node ran before
     * all have spoken. One of those that have asks for the end of its node; should that one hang too, the next does.
     */
    void late(long epoch, int round) {
        if (!hears(epoch) || exchange.orElseThrow().isComplete()) {
            return;
        }
        var spoken = exchange.orElseThrow().heard();
        var missing = exchange.orElseThrow().missing();
        boolean mine = !spoken.isEmpty() && spoken.get(round % spoken.size()) == context.self();
        for (int node : missing) {
            var silence = awaitedSince.getOrDefault(node, context.now()).until(context.now());
            if (silence.compareTo(PeerCalls.SILENCE) < 0) {
                continue;
            }
            String line = "rgmanager on " + context.nameOf(node) + " has not reported its services for "
                    + silence.toSeconds() + " s";
            if (mine) {
                context.put(new ServicesEffect.KillNode(context.nameOf(node), line));
            } else {
                context.say(Weight.WARNING, line);
            }
        }
        context.wake(PeerCalls.SILENCE, new ServicesEvent.ReportsLate(epoch, round + 1));
    }

    /** Another epoch is in force: nothing that was said before counts. */
    void install(Epoch epoch) {
        if (epoch.quorate() && context.members().isKnown() && !context.members().quorate()) {
            context.report(Weight.EVENT, "Quorum Regained", "");
        }
        var victims = context.members().victims();
        context.members().install(epoch);
        if (!fresh && !met && !workers.holdsAny()
                && victims.stream().anyMatch(context.members().managers()::containsKey)) {
            discardRecords();
        }
        int version = epoch.members().stream().mapToInt(Member::configVersion).max().orElse(0);
        if (version > configVersion) {
            // Each update begins the exchange anew, so a slow manager has had no chance to be heard.
            awaitedSince.clear();
        }
        configVersion = version;
        awaitedSince.keySet().removeIf(node -> !epoch.quorate() || !context.members().managers().containsKey(node));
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

    /** Whether something told in an epoch is to be heard. */
    boolean hears(long epoch) {
        return epoch == context.members().epoch() && exchange.isPresent();
    }

    /** A manager reports. An epoch has one agreement: a second would undo what was written after the first. */
    void reported(int from, GroupMessage.Report report) {
        var running = exchange.orElseThrow();
        if (running.isComplete()) {
            return;
        }
        running.hear(from, report);
        awaitedSince.remove(from);
        if (running.isComplete()) {
            agree(running);
        }
    }

    private void agree(ReportExchange complete) {
        var before = context.records().all().stream()
                .collect(Collectors.toMap(v -> v.record().name(), VersionedRecord::record, (a, b) -> a, TreeMap::new));
        context.agreed(true);
        fresh = false;
        met |= complete.managers().size() > 1 && !context.members().isTakingOver();
        context.members().former(complete.former());
        maintenance.agreed(complete);
        replication.agreed(complete);
        var concluded = complete.conclude(context.records(), context.members()::wasOff,
                context.attributes().reservations().nodes()::contains, context.central());
        handsOff.agreed(complete.wallSeconds());
        notices.agreed(complete);
        // A member that is new knows nothing of before, and what it hears of first is nothing that changed.
        concluded.stream().map(ReportExchange.Conclusion::service).filter(before::containsKey)
                .forEach(s -> notices.changed(before.get(s), context.record(s)));
        learnHistory(complete);
        concluded.forEach(c -> conclude(complete, c.service(), c.what(), c.why()));
        orders.agreed(complete).forEach(c -> conclude(complete, c.service(), c.what(), c.why()));
        if (!complete.former().isEmpty()) {
            disableAsFormerRelease(complete);
        }
        reconciler.agreed(complete);
        records.remember();
        workers.each(Worker::agreed);
        peerCalls.onAgreed();
        var stillHere = List.copyOf(adopted);
        adopted.clear();
        stillHere.forEach(s -> workers.of(s).accept(Job.own(STATUS, context.self(),
                "rgmanager has just started")));
        // What was found to have ended needs a place as well, though the managers are the same.
        events.agreed(complete, !concluded.isEmpty());
        tellOfMembers(complete.managers());
        known.clear();
        known.putAll(complete.managers());
        if (lifecycle.is(Phase.LEAVING)) {
            lifecycle.leave();
        }
    }

    /** Release 0.3.0 concludes this from its own cluster.conf, which may be behind. Otherwise the steward writes it. */
    private void disableAsFormerRelease(ReportExchange complete) {
        for (var service : context.services().stream().filter(context.targets()::isNotAutomatic).toList()) {
            context.records().conclude(service, r -> r.in(DISABLED, complete.wallSeconds()));
            conclude(complete, service, "disabled", "it was never started, and autostart is off");
        }
    }

    /** Who came or went since the last agreement: a manager that was started anew did both. */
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

    /** Who knows most tells those who know less; what is decided meanwhile is numbered behind it. */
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

    /** Nothing that was agreed on counts any more: this manager is like one that has just started. */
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
