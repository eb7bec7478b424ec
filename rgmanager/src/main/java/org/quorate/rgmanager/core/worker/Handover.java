package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;

/**
 * The target's part in a planned move: it queues for the service's locks while the owner stops the service, so that
 * they pass to it as they are released. Nobody waits for this, and the start that follows is an ordinary one.
 *
 * <p>Requests that no start takes up would hold up another node, so they are withdrawn as soon as the move takes any
 * other course.
 */
public final class Handover {
    /** After a longer stop the gain is lost in the outage, and this node would have had more time to fail unseen. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final ServiceName service;
    private final CoreContext context;
    private final ServiceLock lock;
    /** The version of the record that said stopping when the locks were last requested ahead. */
    private long version;
    /** The epoch of that request. */
    private long epoch;

    Handover(ServiceName service, CoreContext context, ServiceLock lock) {
        this.service = service;
        this.context = context;
        this.lock = lock;
    }

    /** The owner has begun to stop the service for this node. The start of a VM has a search of its own to make. */
    void begin() {
        if (lock.isWanted() || !isPossible() || context.policy(service).migratable()) {
            return;
        }
        version = context.records().version(service);
        epoch = context.members().epoch();
        lock.queueAhead();
        context.wake(LIMIT, new ServicesEvent.HandoverLate(service, lock.number()));
    }

    private boolean isPossible() {
        return context.agreed() && !context.locked() && !context.reconfiguring(service)
                && context.configuration().has(service);
    }

    /** Withdraws the requests unless the stop goes on, or has just succeeded. */
    void review() {
        if (lock.isAhead() && !(isPossible() && context.members().epoch() == epoch && isOnCourse())) {
            withdraw("the move has taken another course");
        }
    }

    private boolean isOnCourse() {
        long writes = context.records().version(service) - version;
        return writes == 0
                || writes == 1 && context.record(service).is(STOPPED) && context.note(service).intent() != Intent.STOP;
    }

    /** The time for the request with this number is up. */
    public void late(long number) {
        if (number == lock.number()) {
            withdraw("no start has come for it");
        }
    }

    /** Withdraws the requests, unless a start has taken them up. */
    public void withdraw(String why) {
        if (lock.isAhead()) {
            lock.drop(why);
        }
    }
}
