package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceRequest.MIGRATE;
import static org.quorate.api.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.api.rgmanager.ServiceState.STARTED;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * Nodes that are to run no services for the time being. cluster.conf says which, but members take a new one into use at
 * different moments: so each manager tells the others of its own node, and all go by what was told.
 */
final class Maintenance {
    private final CoreContext context;
    private final Workers workers;
    private final DeferredPlacements deferred;
    private final EventMaster events;
    /** Whether this node is about to be fenced, and so gives its services away as if it were in maintenance. */
    private final BooleanSupplier evacuating;
    /** How services that still run here were sent away last; of those alone. */
    private final SortedMap<ServiceName, ServiceRequest> sent = new TreeMap<>();
    /** What the others have heard of this node last, or will. */
    private boolean told;
    private final Watchlist gone;
    private final Watchlist toLeave;

    Maintenance(CoreContext context, Workers workers, DeferredPlacements deferred, EventMaster events,
            BooleanSupplier evacuating) {
        this.evacuating = evacuating;
        this.context = context;
        this.workers = workers;
        this.deferred = deferred;
        this.events = events;
        gone = context.changes().watch("sent away",
                service -> sent.containsKey(service) && context.record(service).owner() != context.self());
        toLeave = context.changes().watch("maintenance", service -> isToLeave(service) && context.victims().isEmpty());
    }

    /** All members have reported. */
    void agreed(ReportExchange complete) {
        told = complete.maintained().contains(context.self());
        sent.clear();
        context.members().maintain(complete.maintained());
    }

    /** A member, perhaps this one, says of itself whether it is in maintenance. */
    void told(int node, boolean on) {
        if (!context.agreed() || context.isMaintained(node) == on) {
            return;
        }
        context.members().maintain(node, on);
        context.nodesChanged();
        context.say(Weight.EVENT, context.nameOf(node) + (on ? " is in maintenance: its services go to other members"
                : " is not in maintenance any more"));
        if (context.central()) {
            events.maintained(node, on);
        } else if (!on) {
            deferred.welcome(node, context.nameOf(node) + " is not in maintenance any more");
        }
    }

    /** Something happened: perhaps cluster.conf says something else of this node now, or a service can leave it. */
    void look() {
        if (!context.agreed() || context.ending()) {
            return;
        }
        boolean wanted = context.configuration().maintained().contains(context.self()) || evacuating.getAsBoolean();
        if (wanted != told) {
            told = wanted;
            context.tell(new GroupMessage.Maintained(wanted));
        }
        if (context.isMaintained(context.self()) && wanted && !context.central() && !context.locked()) {
            sendAway();
        }
    }

    private void sendAway() {
        gone.take().forEach(sent::remove);
        if (!context.victims().isEmpty()) {
            context.configuration().inOrder(toLeave.take(this::isToLeave).stream()).forEach(service ->
                    new Decisions(context).tellOnce(service, "postpone the move",
                            new RefusalReasons(service, context).couldNotRestart()));
            return;
        }
        var leaving = context.configuration().inOrder(toLeave.take().stream());
        String why = context.nameOf(context.self())
                + (evacuating.getAsBoolean() ? " is to be fenced" : " is in maintenance");
        for (var one : Assignments.alone(context).departures(leaving, why)) {
            boolean migrates = one.request() == RELOCATE && context.policy(one.service()).migratable()
                    && !sent.containsKey(one.service());
            var how = migrates ? MIGRATE : one.request();
            sent.put(one.service(), how);
            workers.of(one.service()).accept(Job.own(how, one.target(), one.why()));
        }
    }

    /** A VM that cannot be migrated is stopped and started; what stays after that does so until members change. */
    private boolean isToLeave(ServiceName service) {
        var record = context.record(service);
        return record.owner() == context.self() && record.is(STARTED) && !record.frozen()
                && context.configuration().has(service) && !context.isUnit(service) && !context.reconfiguring(service)
                && workers.find(service).map(Worker::isIdle).orElse(true)
                && sent.getOrDefault(service, MIGRATE) == MIGRATE;
    }
}
