package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * New attempts to start the services that a failure has left stopped. The cause may pass without any event in the
 * cluster, as when storage returns. Every member keeps the time and computes the same placement, so no attempt depends
 * on one node.
 */
final class StartRetries {
    private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

    private final CoreContext context;
    private final Workers workers;
    private final EventMaster events;

    StartRetries(CoreContext context, Workers workers, EventMaster events) {
        this.context = context;
        this.workers = workers;
        this.events = events;
    }

    /** The delay after so many rounds in which every start failed. */
    static Duration delay(int rounds) {
        var delay = rounds == 0 ? Duration.ZERO : FIRST_DELAY;
        for (int round = 1; round < rounds && delay.compareTo(LONGEST_DELAY) < 0; round++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
    }

    /** Plans the attempts, and makes those that are due. */
    void look() {
        if (!context.agreed()) {
            return;
        }
        var waiting = context.records().where(this::isToBeTried);
        context.retries().keep(waiting.stream().map(one -> one.record().name()).collect(Collectors.toSet()));
        waiting.forEach(this::look);
    }

    private boolean isToBeTried(VersionedRecord written) {
        var service = written.record().name();
        return written.note().startDue() && written.record().is(STOPPED) && context.configuration().has(service)
                && !context.policy(service).waitsAfterFailure();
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
        boolean due = !context.now().isBefore(context.retries().due(service, written.version()).orElseThrow());
        if (due && !written.record().frozen() && !context.locked() && !context.reconfiguring(service)
                && workers.of(service).isIdle()) {
            // If no member can take it now, nothing is written that would plan the next attempt.
            plan(written, delay(Math.max(rounds, 1)));
            start(service, why(written.note()));
        }
    }

    private void plan(VersionedRecord written, Duration delay) {
        context.retries().plan(written.record().name(), written.version(), context.now().plus(delay));
        context.wake(delay, new ServicesEvent.RecoveryDue());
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
