package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.api.rgmanager.ServiceRequest.RESTART;
import static org.quorate.api.rgmanager.ServiceRequest.STATUS;
import static org.quorate.api.rgmanager.ServiceResult.FAILURE;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.policy.Evaluation;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.state.UnstableNodes;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * Services that were busy here when members or other services came or went, and so could not be looked at: they are as
 * soon as they are at rest. RHCS has such requests wait in the queue of each member; here one member is chosen when
 * it is known what became of the service. So are those that were looked at by one configuration here and by another
 * elsewhere, as soon as this one is in use here.
 *
 * <p>So are those that an administrator held back, by locking starts or freezing them: RHCS forgets what happened
 * meanwhile, and leaves stopped what ran on a node that died. All members know the same of these, since each of them
 * looks at everything when one joins.
 */
final class DeferredPlacements {
    private final CoreContext context;
    private final Workers workers;
    private final EventMaster events;
    /** Services to place once their worker is idle, each with the members that joined meanwhile. */
    private final SortedMap<ServiceName, SortedSet<Integer>> passedOver = new TreeMap<>();
    /** Services whose placement was skipped; they stay here while frozen or while starts are locked. */
    private final SortedSet<ServiceName> heldBack = new TreeSet<>();
    /** Services that this member stopped for a restart or move while starts were locked; known only here. */
    private final SortedSet<ServiceName> leftStopped = new TreeSet<>();
    /** Services that were placed and whose record is unchanged since; a new configuration places them again. */
    private final SortedSet<ServiceName> given = new TreeSet<>();
    private final Watchlist atRest;

    DeferredPlacements(CoreContext context, Workers workers, EventMaster events) {
        this.context = context;
        this.workers = workers;
        this.events = events;
        atRest = context.changes().watch("passed over", service -> passedOver.containsKey(service)
                && !context.reconfiguring(service) && workers.find(service).map(Worker::isIdle).orElse(true));
    }

    /** What is busy here could not be looked at when these members came; all else was. */
    void passOverBusy(Collection<Integer> newcomers) {
        workers.busy().forEach(service -> passOver(service, newcomers));
        lookedAt(context.services());
    }

    /** Delays the failback to a new member that keeps failing. */
    void joined(int node) {
        context.unstable().joined(node, context.now());
        if (context.unstable().isOnProbation(node, context.now())) {
            context.say(Weight.WARNING, context.nameOf(node) + " keeps failing soon after it joins; delaying failback"
                    + " to it for " + UnstableNodes.PROBATION.toSeconds() + " s");
            context.wake(UnstableNodes.PROBATION, new ServicesEvent.FailbackDue(node));
        }
    }

    void failbackDue(int node) {
        context.services().stream().filter(service -> context.record(service).owner() == context.self())
                .forEach(service -> passOver(service, List.of(node)));
    }

    /** A member may have services again: all look at everything, as when one came. */
    void welcome(int node, String why) {
        if (context.records().locked()) {
            holdBack();
            return;
        }
        passOverBusy(List.of(node));
        var assignments = new Assignments(context);
        workers.assign(assignments.places(context.services(), why).stream()
                .filter(one -> !workers.isBusy(one.service())).toList());
        workers.assign(assignments.moves(List.of(node)));
    }

    /** A service came or went, and what depends on it could not be looked at if it is busy here; all else was. */
    void passOverDependents(ServiceName other) {
        dependents(other).filter(workers::isBusy).forEach(service -> passOver(service, List.of()));
        lookedAt(dependents(other).toList());
    }

    /** A service has ended with its node, and nobody starts it. Dependents that are busy here are passed over. */
    void stopDependents(ServiceName ended) {
        dependents(ended).filter(service -> !workers.isBusy(service))
                .forEach(service -> stopIfLeftAlone(service, ended + " has ended with its node"));
    }

    private Stream<ServiceName> dependents(ServiceName other) {
        return context.configuration().dependents(other).stream();
    }

    /** What nobody runs of these services was given to somebody, or to nobody. */
    private void lookedAt(Collection<ServiceName> services) {
        var assignments = new Assignments(context);
        services.stream().filter(s -> assignments.isWanting(context.record(s))).forEach(given::add);
    }

    /** A service's record was written: who runs it is not what it was when it was looked at. */
    void written(ServiceName service) {
        given.remove(service);
    }

    /** Another configuration is in use, perhaps later than elsewhere: two may have left a service to each other. */
    void configured() {
        given.forEach(service -> passOver(service, List.of()));
        given.clear();
    }

    /** Members came or went, and what is frozen stays as it is; so does everything while starts are locked. */
    void holdBack() {
        context.services().stream().filter(this::staysAsItIs).forEach(heldBack::add);
    }

    /** A service came or went: what depends on it stays as it is for the same reasons. */
    void holdBackDependents(ServiceName other) {
        dependents(other).filter(this::staysAsItIs).forEach(heldBack::add);
    }

    /** With central processing what happens while starts are locked is decided about when they are not. */
    private boolean staysAsItIs(ServiceName service) {
        return context.record(service).frozen() || context.records().locked() && !context.central();
    }

    /** What a change stopped may be started: by whom is seen to elsewhere, unless one decides for all. */
    void isFree(ServiceName service) {
        if (context.record(service).frozen()) {
            heldBack.add(service);
        } else if (context.central()) {
            events.becameIdle(service);
        }
    }

    /** Its member shuts down while starts are locked. */
    void holdBack(ServiceName service) {
        heldBack.add(service);
    }

    /**
     * A job has ended. What was only to be restarted or to go elsewhere was stopped for that, and must not stay stopped
     * when starts are not locked any more. This member remembers it, which had it in hand.
     */
    void ended(ServiceName service, ServiceRequest asked, ServiceResult result) {
        boolean runsOn = asked == STATUS && result == FAILURE || asked == RESTART || asked == RELOCATE;
        if (runsOn && context.agreed() && context.records().locked() && context.record(service).is(STOPPED)) {
            leftStopped.add(service);
        }
    }

    /**
     * Starts are not locked any more: what nobody runs of these services is started, by whoever all members choose, and
     * what runs without what it depends on is stopped.
     */
    void release() {
        release(context.services(), "starts are not locked any more");
    }

    /** A service is not frozen any more. */
    void release(ServiceName service) {
        release(List.of(service), "it is not frozen any more");
    }

    private void release(Collection<ServiceName> services, String why) {
        if (context.records().locked()) {
            return;
        }
        var free = services.stream().filter(s -> !context.record(s).frozen()).filter(heldBack::remove).toList();
        if (context.central()) {
            free.forEach(events::becameIdle);
            return;
        }
        // All members plan the same: not less for what is busy here, and before anything of it is begun.
        var places = new Assignments(context).places(free, why);
        var busy = new TreeSet<>(free.stream().filter(workers::isBusy).toList());
        workers.assign(places.stream().filter(one -> !busy.contains(one.service())).toList());
        lookedAt(free);
        var freed = new TreeSet<>(free);
        var toRunOn = services.stream().filter(s -> !context.record(s).frozen()).filter(leftStopped::remove)
                .filter(s -> !freed.contains(s)).toList();
        workers.entrust(Assignments.alone(context).starts(toRunOn, why));
        for (var service : free) {
            if (busy.contains(service)) {
                passOver(service, List.of());
            } else {
                stopIfLeftAlone(service, why);
            }
        }
    }

    private boolean stopIfLeftAlone(ServiceName service, String why) {
        boolean alone = new Evaluation(context).isLeftAlone(service);
        if (alone) {
            workers.of(service).accept(Job.ownForDependency(why + "; its dependency is not running"));
        }
        return alone;
    }

    private void passOver(ServiceName service, Collection<Integer> newcomers) {
        passedOver.computeIfAbsent(service, _ -> new TreeSet<>()).addAll(newcomers);
        atRest.add(service);
    }

    /** Something happened: perhaps what was passed over is at rest now. */
    void look() {
        if (context.agreed()) {
            atRest.take().forEach(service -> look(service, passedOver.remove(service)));
        }
    }

    /** Nothing is known of any service any more. */
    void forget() {
        passedOver.clear();
        heldBack.clear();
        leftStopped.clear();
        given.clear();
    }

    private void look(ServiceName service, Collection<Integer> newcomers) {
        if (context.locked() || context.central() || !context.configuration().has(service)) {
            return;
        }
        if (stopIfLeftAlone(service, "it was busy when services changed")) {
            return;
        }
        var assignments = Assignments.alone(context);
        workers.entrust(assignments.starts(List.of(service), "members or services changed while it was busy"));
        assignments.move(service, newcomers).ifPresent(one -> workers.entrust(List.of(one)));
    }
}
