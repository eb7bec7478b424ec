package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.FAILED;
import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * Acts when {@link PlacementRules} change their answer: it starts a service for which room has become free, and moves
 * one that may not stay. Plans do the same for primaries and instances.
 */
final class RuleKeeper {
    private final CoreContext context;
    private final Workers workers;
    private final EventMaster events;
    private final Watchlist changed;
    /** The members that the rules left each service when it was last looked at. */
    private final SortedMap<ServiceName, List<Integer>> allowed = new TreeMap<>();
    /** The services whose {@link #allowed} has changed since they were last at rest. */
    private final SortedSet<ServiceName> reconsidered = new TreeSet<>();
    /** The stopped services with needs, as of their last look; only they wait for capacity. */
    private final SortedSet<ServiceName> waitingForRoom = new TreeSet<>();
    /** The version of each record when its service was last sent away; it is sent once for each. */
    private final SortedMap<ServiceName, Long> sentAway = new TreeMap<>();

    RuleKeeper(CoreContext context, Workers workers, EventMaster events) {
        this.context = context;
        this.workers = workers;
        this.events = events;
        changed = context.changes().watch("rules", service -> isRuled(service) && isToLeave(service));
    }

    void look() {
        if (!context.agreed()) {
            return;
        }
        var services = new TreeSet<>(changed.take(this::isRuled));
        if (services.stream().anyMatch(context.configuration().relations()::hasNeeds)) {
            waitingForRoom.removeIf(service -> !isRuled(service));
            services.addAll(waitingForRoom);
        }
        context.configuration().inOrder(services.stream()).forEach(this::look);
    }

    private boolean isRuled(ServiceName service) {
        return context.configuration().relations().concern(service) && context.configuration().has(service)
                && !context.isUnit(service);
    }

    private void look(ServiceName service) {
        var rules = PlacementRules.written(context);
        var nodes = context.online().stream().filter(node -> rules.against(service, node).isEmpty()).toList();
        var before = allowed.put(service, nodes);
        if (!nodes.equals(before)) {
            reconsidered.add(service);
            sentAway.remove(service);
        }
        var record = context.record(service);
        waitingForRoom.remove(service);
        if (record.is(STOPPED) && context.configuration().relations().hasNeeds(service)) {
            waitingForRoom.add(service);
        }
        if (isToLeave(service)) {
            sendAway(service, rules.againstStaying(service).orElseThrow());
        } else if (record.is(STARTED, DISABLED, FAILED) && rules.againstStaying(service).isEmpty()) {
            reconsidered.remove(service);
        } else if (record.is(STOPPED) && mayAct(service) && reconsidered.remove(service)) {
            start(service);
        }
    }

    private boolean mayAct(ServiceName service) {
        return context.agreed() && !context.locked() && !context.record(service).frozen()
                && !context.reconfiguring(service) && workers.find(service).map(Worker::isIdle).orElse(true);
    }

    private boolean isToLeave(ServiceName service) {
        int actor = context.central() ? context.master() : context.record(service).owner();
        return actor == context.self() && mayAct(service) && context.victims().isEmpty()
                && sentAway.getOrDefault(service, 0L) != context.records().version(service)
                && PlacementRules.written(context).againstStaying(service).isPresent();
    }

    private void sendAway(ServiceName service, String why) {
        sentAway.put(service, context.records().version(service));
        if (context.central()) {
            events.becameIdle(service);
            return;
        }
        for (var one : Assignments.alone(context).departures(List.of(service), why)) {
            boolean migrates = one.request() == ServiceRequest.RELOCATE && context.policy(service).migratable();
            workers.of(service).accept(Job.own(migrates ? ServiceRequest.MIGRATE : one.request(), one.target(),
                    one.why()));
        }
    }

    /** What failed to start has its own schedule, and what an administrator stopped stays so. */
    private void start(ServiceName service) {
        var note = context.records().note(service);
        if (note.startDue() || note.intent() == Intent.STOP || allowed.get(service).isEmpty()) {
            return;
        }
        if (context.central()) {
            events.becameIdle(service);
        } else if (context.online().indexOf(context.self()) == 0) {
            workers.entrust(Assignments.alone(context).starts(List.of(service), "its rules leave it a node"));
        }
    }
}
