package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A start of one service that is to be tried again, unless the service's record changes meanwhile. */
final class PostponedStart {
    private static final Duration DELAY = Duration.ofSeconds(3);

    private final ServiceName service;
    private final CoreContext context;
    /** The record at the time the start was postponed; present only while a StartDue timer is pending. */
    private Optional<ServiceRecord> waiting = Optional.empty();

    PostponedStart(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    /** Postpones the start of the service, which has this record. */
    void add(ServiceRecord record) {
        if (waiting.isEmpty()) {
            context.wake(DELAY, new ServicesEvent.StartDue(service));
        }
        waiting = Optional.of(record);
    }

    /**
     * The job to run now that the timer has fired, if any. While the service is frozen or starts are locked, the start
     * is postponed again: nobody else would think of it afterwards.
     */
    Optional<Job> due(boolean workerIsIdle) {
        var postponed = waiting;
        waiting = Optional.empty();
        var record = context.record(service);
        if (postponed.filter(record.flagged(false, record.partial())::equals).isEmpty()
                || !context.configuration().has(service)) {
            return Optional.empty();
        }
        if (!context.agreed() || !workerIsIdle || record.frozen() || context.locked()) {
            add(postponed.get());
        } else if (context.central()) {
            // The event master hears of it, and may try again.
            context.tell(new GroupMessage.Write(record, context.records().version(service) + 1, false, true,
                    List.of()));
        } else {
            return Optional.of(Job.own(ServiceRequest.START, 0, "its start was postponed"));
        }
        return Optional.empty();
    }
}
