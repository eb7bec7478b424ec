package org.quorate.rgmanager.core.recovery;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.OwedFailback;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.placement.PlacementMemory;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.placement.Track;
import org.quorate.rgmanager.core.placement.Tracks;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * Carries out the {@link Target} of each service that has changed. One member acts for a service, and the others only
 * watch. Two that both take themselves for that member do no harm: a service runs only where its lock is held.
 */
public final class Reconciler {
    private final CoreContext context;
    private final Workers workers;
    private final PeerCalls peerCalls;
    private final EventMaster events;
    private final Replication replication;
    private final Readiness readiness;
    private final Tracks tracks;
    private final Targets targets;
    private final Watchlist changed;
    /** The services whose last request from here has no answer yet, each with what it is for. */
    private final SortedMap<ServiceName, Attempt> attempts = new TreeMap<>();
    /** The wait that this member last saw for each service that it acts for. */
    private final SortedMap<ServiceName, Target.Wait> waits = new TreeMap<>();
    /** Those of {@link #waits} that found no node; the end of any other service may make room for them. */
    private final SortedSet<ServiceName> withoutNode = new TreeSet<>();
    /** The services for which something is due once their worker here has ended its job. */
    private final SortedSet<ServiceName> behindJob = new TreeSet<>();
    /** The running services that break a rule. Any change of another service may give one of them a node. */
    private final SortedSet<ServiceName> breaching = new TreeSet<>();
    /** The memory to take up at the first agreement; none afterwards, and outside a prediction. */
    private PlacementMemory inherited = PlacementMemory.NONE;

    /** A request for the record with this version. */
    private record Attempt(Target target, long version) {}

    public Reconciler(CoreContext context, Workers workers, PeerCalls peerCalls, EventMaster events,
            Replication replication, Readiness readiness) {
        this.readiness = readiness;
        this.replication = replication;
        this.context = context;
        this.workers = workers;
        this.peerCalls = peerCalls;
        this.events = events;
        targets = context.targets();
        tracks = targets.tracks();
        changed = context.changes().watchSharedState("reconciler");
    }

    /** All managers have reported. A change of managers ends each stop that lasts until a change. */
    public void agreed(ReportExchange complete) {
        tracks.arrivals().agreed(context);
        tracks.all().forEach(Track::reopen);
        var newcomers = complete.newcomers(context.self());
        newcomers.forEach(node -> tracks.arrivals().joined(node, context.now()));
        if (complete.isNews()) {
            context.records().resumeAll();
            targets.welcome(newcomers);
        }
        if (newcomers.contains(context.self())) {
            complete.failbacks().forEach(owed -> tracks.of(owed.service()).welcome(List.of(owed.node())));
        }
        tracks.restore(inherited, context.now());
        inherited = PlacementMemory.NONE;
    }

    /**
     * The owner of a service makes its failback, and a manager that has restarted has forgotten which are owed.
     *
     * @param known the managers of the last agreement, with their join numbers
     */
    public List<OwedFailback> failbacksOfRestartedOwners(SortedMap<Integer, Long> known) {
        var restarted = new TreeMap<>(context.members().managers());
        known.forEach(restarted::remove);
        if (restarted.isEmpty() || known.isEmpty()) {
            return List.of();
        }
        return context.declared().stream().filter(service -> context.record(service).is(STARTED)
                        && restarted.containsKey(context.record(service).owner()))
                .flatMap(service -> tracks.of(service).newcomers().stream()
                        .map(node -> new OwedFailback(service, node))).toList();
    }

    /** In a prediction, this member goes on from the memory of a real one. */
    public void inherit(PlacementMemory memory) {
        inherited = memory;
    }

    /** Whether this member carries out the target of a service. */
    public boolean actsFor(ServiceName service) {
        return actor(context.record(service)) == context.self();
    }

    /** Whether {@link #look} has anything to look at. */
    public boolean hasWork() {
        return context.agreed() && changed.hasAny();
    }

    public void look() {
        if (!hasWork()) {
            return;
        }
        var services = new TreeSet<>(changed.take());
        boolean freesRoom = false;
        for (var service : services) {
            freesRoom |= see(service) && !context.record(service).is(STARTING);
        }
        if (freesRoom) {
            services.addAll(withoutNode);
        }
        // A conflict may be new, and the service that has to move may be another one than that which has changed.
        var rules = PlacementRules.written(context);
        if (services.stream().anyMatch(one -> !breaching.contains(one) && rules.conflict(one).isPresent())) {
            context.declared().stream().filter(one -> rules.conflict(one).isPresent()).forEach(services::add);
        }
        services.addAll(breaching);
        var open = new ArrayDeque<>(services);
        while (!open.isEmpty()) {
            context.configuration().relations().leadersOf(open.pop()).stream().filter(services::add).forEach(open::add);
        }
        services.stream().sorted(context.configuration().startOrder()).forEach(this::reconcile);
    }

    /**
     * Notes a new version of a record, and returns whether there is one. Each stop judges the place anew, except that
     * of a restart, which chooses no place.
     */
    private boolean see(ServiceName service) {
        var track = tracks.of(service);
        if (!track.see(context.records().version(service), context.now())) {
            return false;
        }
        var record = context.record(service);
        // A node that has joined during the stop, or since the owner failed, is still owed its failback.
        boolean judged = track.noteOwner(record) && record.is(STOPPED);
        if (record.is(STARTING, STARTED)) {
            tracks.unplan(service);
        } else if (targets.hasPreferences(service) && !judged
                && workers.find(service).filter(Worker::isRestarting).isEmpty()) {
            track.judge(targets.ranking(service));
        }
        return true;
    }

    private void reconcile(ServiceName service) {
        var record = context.record(service);
        boolean runs = record.is(STARTED) && context.isOnline(record.owner());
        boolean acts = actor(record) == context.self();
        boolean marks = !runs && steward() == context.self();
        if (!targets.hasPreferences(service)) {
            tracks.of(service).judgeAllAlike();
        } else if (isOwed(record, runs, acts) && new SightingRules(context, service).adopter().isEmpty()) {
            tracks.of(service).postpone(targets.ranking(service), runs ? record.owner() : 0);
        } else {
            // The place that an administrator has chosen by hand sticks, like that of a move.
            tracks.of(service).judge(targets.ranking(service));
        }
        if (PlacementRules.written(context).breach(service).isPresent()) {
            breaching.add(service);
        } else {
            breaching.remove(service);
        }
        if (runs && context.configuration().replicated().hasPrimary(service)) {
            replication.review(service);
            readiness.follow(service, targets.ofPrimary(service), context.members().coordinator() == context.self());
        }
        withoutNode.remove(service);
        var before = Optional.ofNullable(waits.remove(service));
        if (attempts.containsKey(service) || !acts && !marks) {
            return;
        }
        var target = targets.of(service);
        if (acts && !context.isUnit(service)) {
            readiness.follow(service, target, true);
        }
        switch (target) {
            case Target.Mark(var state, var why) when marks -> mark(record, state, why);
            case Target.Wait wait when acts -> await(service, wait, before);
            case Target.Mark _, Target.Stay _, Target.Wait _ -> { }
            case Target due when acts -> carryOut(service, due);
            case Target _ -> { }
        }
    }

    /** Whether a start or a move is still to come. */
    private boolean isOwed(ServiceRecord record, boolean runs, boolean acts) {
        var service = record.name();
        if (context.isUnit(service)) {
            return runs && isMoveOwed(targets.ofPrimary(service), context.members().coordinator() == context.self());
        }
        if (!runs) {
            return hasPlace(record) || !record.is(DISABLED, FAILED) && targets.isDue(service);
        }
        var target = targets.of(service);
        if (!acts) {
            // The member that acts may find no move due, and then asks for no test.
            readiness.follow(service, target, false);
        }
        return isMoveOwed(target, acts);
    }

    /**
     * Whether a service has got its node, but cannot be moved from there yet: its start or restart waits for locks or
     * agents, or its owner has no manager. An obstacle to a new start says nothing about such a service.
     */
    private boolean hasPlace(ServiceRecord record) {
        return record.is(STARTING) || record.is(STARTED) && context.presence(record.owner()) == Presence.SILENT
                || workers.find(record.name()).filter(one -> one.isStarting() || one.isRestarting()).isPresent();
    }

    /**
     * A move that nothing hinders is left to the member that acts. If that makes none, it has heard of an update and of
     * a newcomer in another order, and its judgement counts.
     */
    private static boolean isMoveOwed(Target target, boolean acts) {
        return !(target instanceof Target.Stay) && (acts || !(target instanceof Target.Move));
    }

    /**
     * The member that acts for a service. The last owner of a stopped one knows whether it is in the middle of a move.
     */
    private int actor(ServiceRecord record) {
        if (context.central()) {
            return context.master();
        }
        if (context.isOnline(record.owner())) {
            return record.owner();
        }
        return record.owner() == 0 && context.online().contains(record.lastOwner()) ? record.lastOwner() : steward();
    }

    /** The member that acts for the services of no other. */
    private int steward() {
        return context.members().steward();
    }

    private void mark(ServiceRecord record, ServiceState state, String why) {
        var marked = record.released().in(state, context.wallSeconds()).flagged(record.frozen(), false);
        tracks.of(record.name()).write();
        context.tell(new GroupMessage.Write(marked, context.records().version(record.name()) + 1, state == STOPPED,
                false, new Decisions(context).of(record, marked, ServiceRequest.STOP, why)));
    }

    private void await(ServiceName service, Target.Wait wait, Optional<Target.Wait> before) {
        waits.put(service, wait);
        if (wait.reason() == Target.Reason.NO_NODE || wait.reason() == Target.Reason.SIGHTING) {
            withoutNode.add(service);
        }
        if (before.filter(last -> last.reason() == wait.reason() && last.until().equals(wait.until())).isEmpty()) {
            wait.until().ifPresent(end -> context.wake(context.now().until(end), new ServicesEvent.PlanDue(service)));
            announce(service, wait);
        }
    }

    private void announce(ServiceName service, Target.Wait wait) {
        var decisions = new Decisions(context);
        boolean runs = context.record(service).is(STARTED) && context.isOnline(context.record(service).owner());
        switch (wait.reason()) {
            case NO_NODE -> decisions.tellOnce(service, "not started", new RefusalReasons(service, context).scores());
            case DEPENDENCY -> decisions.tellOnce(service, runs ? "postpone the move" : "not started", wait.what());
            case SIGHTING -> decisions.tellOnce(service, "not started", "it waits for " + wait.what());
            case FENCING -> {
                if (runs) {
                    decisions.tellOnce(service, "postpone the move", wait.what());
                }
            }
            case NOT_READY -> decisions.tellOnce(service, "postpone the move", "it waits for " + wait.what());
            case RETRY, MEMBER -> context.say(Weight.EVENT, "Service " + service + " waits for " + wait.what());
            case BUSY, FROZEN, LOCKED, UNATTENDED, HALTED, REFUSED -> { /* the cause has a line of its own */ }
        }
    }

    private void carryOut(ServiceName service, Target target) {
        if (target.starts() && context.isProbeDue(service)) {
            context.startProbes().request(service);
            return;
        }
        if (context.central()) {
            events.due(service);
            return;
        }
        if (workers.find(service).filter(Worker::hasRequests).isPresent()) {
            behindJob.add(service);
            return;
        }
        var attempt = new Attempt(target, context.records().version(service));
        attempts.put(service, attempt);
        switch (target) {
            case Target.Start(int node, var why) -> {
                tracks.plan(service, node);
                if (node == context.self()) {
                    workers.of(service).accept(Job.ofReconciler(ServiceRequest.START, node, why));
                } else {
                    peerCalls.ask(node, ServiceRequest.START, service, node, RequestPurpose.RECONCILER_CHOSE, why,
                            answer -> ended(service, answer));
                }
            }
            case Target.Move(int node, boolean live, var why) -> {
                tracks.plan(service, node);
                workers.of(service).accept(Job.ofReconciler(live ? ServiceRequest.MIGRATE : ServiceRequest.RELOCATE,
                        node, why));
            }
            case Target.Stop(var cause, var why) -> workers.of(service).accept(switch (cause) {
                case DEPENDENCY -> Job.ownForDependency(why);
                case NO_NODE -> Job.ofReconciler(ServiceRequest.STOP, 0, why);
                case DISABLED -> Job.ofReconciler(ServiceRequest.DISABLE, 0, why);
            });
            case Target.MakeRoom(int node, var others, var why) -> peerCalls.ask(node, ServiceRequest.STOP,
                    others.getLast(), 0, RequestPurpose.PLAIN, why, answer -> ended(service, answer));
            case Target.Stay _, Target.Wait _, Target.Mark _ -> throw new AssertionError(target + " is no request");
        }
    }

    /** A job of a worker here has ended. */
    public void jobEnded(ServiceName service, Job job, Answer answer) {
        if (job.isOfReconciler() || job.isForDependency() && attempts.containsKey(service)
                && attempts.get(service).target() instanceof Target.Stop) {
            ended(service, answer);
        } else if (behindJob.remove(service)) {
            changed.add(service);
        }
        if (!attempts.containsKey(service)) {
            unplan(service);
        }
        if (job.purpose() == RequestPurpose.RECONCILER_CHOSE && targets.hasPreferences(service)) {
            tracks.of(service).doubt(context.self());
            changed.add(service);
        }
        if (job.request() == ServiceRequest.STATUS && answer.result() == ServiceResult.FAILURE) {
            haltIfGivenUp(service);
        }
    }

    private void ended(ServiceName service, Answer answer) {
        var attempt = attempts.remove(service);
        if (attempt == null) {
            return;
        }
        if (attempt.version() == context.records().version(service)) {
            tracks.of(service).attempted(attempt.target(), answer.result(), answer.why(), context.now());
        }
        unplan(service);
        context.touchWithRelatives(service);
    }

    private void unplan(ServiceName service) {
        if (tracks.unplan(service)) {
            withoutNode.forEach(changed::add);
            context.touchWithRelatives(service);
        }
    }

    /**
     * A recovery policy has wanted another member, and there is none. A start here would defeat that policy. If there
     * are others, the recovery has ended for an obstacle, and the service starts once that is gone.
     */
    private void haltIfGivenUp(ServiceName service) {
        if (context.agreed() && context.record(service).is(STOPPED) && !context.note(service).startDue()
                && context.online().equals(List.of(context.self())) && targets.of(service) instanceof Target.Start) {
            context.halt(service);
        }
    }

    /** Quorum is lost, and no answer will come. */
    public void forget() {
        tracks.forget();
        attempts.clear();
        waits.clear();
        withoutNode.clear();
        behindJob.clear();
        breaching.clear();
    }
}
