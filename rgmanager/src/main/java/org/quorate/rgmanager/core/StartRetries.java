package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceState.STOPPED;
import static org.quorate.rgmanager.core.state.RetrySchedule.delay;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * New attempts to start the services that a failure has left stopped. The cause may pass without any event in the
 * cluster, as when storage returns. Every member keeps the time and computes the same placement, so no attempt depends
 * on one node.
 */
final class StartRetries {
    private final CoreContext context;
    private final Workers workers;
    private final EventMaster events;
    private final Watchlist changed;

    StartRetries(CoreContext context, Workers workers, EventMaster events) {
        this.context = context;
        this.workers = workers;
        this.events = events;
        changed = context.changes().watch("retries", this::hasWork);
    }

    /** Plans the attempts, and makes those that are due. */
    void look() {
        if (!context.agreed()) {
            return;
        }
        changed.take().forEach(service ->
                toBeTried(service).ifPresentOrElse(this::look, () -> context.retries().cancel(service)));
    }

    /** A service's delay may have passed. */
    void due(ServiceName service) {
        context.retries().advance(service, context.now());
        changed.add(service);
    }

    private boolean hasWork(ServiceName service) {
        return toBeTried(service).map(one -> context.retries().due(service, one.version()).isEmpty() || mayStart(one))
                .orElseGet(() -> context.retries().has(service));
    }

    private Optional<VersionedRecord> toBeTried(ServiceName service) {
        return context.records().find(service).filter(this::isToBeTried);
    }

    private boolean mayStart(VersionedRecord written) {
        var service = written.record().name();
        return context.retries().isReached(service) && !written.record().frozen() && !context.locked()
                && !context.reconfiguring(service) && workers.find(service).map(Worker::isIdle).orElse(true);
    }

    private boolean isToBeTried(VersionedRecord written) {
        var service = written.record().name();
        return written.note().startDue() && written.record().is(STOPPED) && context.configuration().has(service)
                && !context.policy(service).waitsAfterFailure() && !context.isUnit(service);
    }

    private void look(VersionedRecord written) {
        var service = written.record().name();
        int rounds = written.note().rounds();
        if (context.retries().due(service, written.version()).isEmpty()) {
            plan(written, delay(rounds));
            if (rounds > 0 && written.record().lastOwner() == context.self()) {
                context.say(Weight.EVENT, "Service " + service + " is tried again in " + delay(rounds).toSeconds()
                        + " s: " + why(written.note()));
            }
        }
        if (mayStart(written)) {
            // If no member can take it now, nothing is written that would plan the next attempt.
            plan(written, delay(Math.max(rounds, 1)));
            start(service, why(written.note()));
        }
    }

    private void plan(VersionedRecord written, Duration delay) {
        context.retries().plan(written.record().name(), written.version(), context.now().plus(delay));
        context.retries().advance(written.record().name(), context.now());
        context.wake(delay, new ServicesEvent.RetryDue(written.record().name()));
    }

    private void start(ServiceName service, String why) {
        if (context.central()) {
            events.becameIdle(service);
        } else {
            workers.assign(new Assignments(context).starts(List.of(service), why));
        }
    }

    private String why(RecoveryNote note) {
        return note.failedStarts().isEmpty() ? "the node on which it failed is fenced" : "it failed to start on "
                + note.failedStarts().keySet().stream().map(context::nameOf).collect(Collectors.joining(", "));
    }
}
