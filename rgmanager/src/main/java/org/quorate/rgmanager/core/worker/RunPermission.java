package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Whether this member may run one service: its lock is held, and nobody who could still run it is its owner. */
final class RunPermission {
    /** A lock that is waited for longer has a holder that ought to be known; 10 s, RHCS's time for an answer. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ServiceName service;
    private final CoreContext context;
    private final ServiceLock lock;
    private final MigrationLock arrival;

    RunPermission(ServiceName service, CoreContext context, BooleanSupplier resourcesMayRun) {
        this.service = service;
        this.context = context;
        lock = new ServiceLock(service, context, resourcesMayRun);
        arrival = new MigrationLock(service, context);
    }

    /** The second lock, of a VM that may have come here. */
    MigrationLock arrival() {
        return arrival;
    }

    /** Whether anything of it may run here. */
    boolean mayRunHere() {
        return lock.isHeld() || arrival.isHeld();
    }

    /** Whether its VM has come here for certain, and is protected by the lock: it need not be expected any more. */
    boolean hasArrived() {
        var record = context.record(service);
        return arrival.isHeld() && lock.isHeld() && context.agreed() && record.owner() == context.self()
                && record.is(STARTED);
    }

    /**
     * It is not here, says its agent. Where its owner is another member that takes part, that member may be sending it
     * just now.
     *
     * @param asking node id of the member that knows otherwise; 0 for none
     */
    void hasNotArrived(int asking) {
        int owner = context.record(service).owner();
        if (owner == asking || owner == context.self() || context.presence(owner) != Presence.ONLINE) {
            arrival.drop("it is not here");
        }
    }

    ServiceLock lock() {
        return lock;
    }

    /** Sees to it that the lock is asked for, and that somebody looks whether it takes long. */
    void ask() {
        if (!lock.isHeld()) {
            lock.takeUnlessAsked();
            lookLater();
        }
    }

    /** Has it looked at again whether the lock takes long. */
    void lookLater() {
        context.wake(LIMIT, new ServicesEvent.LockLate(service, lock.number()));
    }

    /**
     * Whether it may be started here. Twice safe: the lock service grants nothing that a victim held, and we take
     * nothing that it owned. What it is made of is asked for as soon as nothing else is in the way.
     */
    boolean mayOwn() {
        return mayTakeParts() && takeParts();
    }

    boolean mayTakeParts() {
        return lock.isHeld() && !context.reconfiguring(service) && context.quorate()
                && context.presence(context.record(service).owner()) != Presence.VICTIM && !mayBeWithAVictim()
                && context.attributes().reservations().holder(service).orElse(context.self()) == context.self();
    }

    /**
     * The refusal of a start if cluster.conf no longer has the service. Its old definition is kept only to stop it:
     * its resources may belong to other services by now.
     */
    Optional<Answer> unconfigured() {
        return context.configuration().has(service) ? Optional.empty()
                : Optional.of(new Answer(ServiceResult.NO_SERVICE, 0, "cluster.conf version "
                        + context.configuration().version() + " does not have " + service + " any more"));
    }

    private boolean takeParts() {
        context.parts().reduce(service, List.of());
        return context.parts().take(service, context.configuration());
    }

    /**
     * A VM can be where neither its lock nor its record says it is: they follow it, and may have been lost on the
     * way, with the member that sent it or with the quorum. A member is asked; who cannot be asked is waited for.
     */
    private boolean mayBeWithAVictim() {
        return context.policy(service).migratable() && context.members().anyVictim();
    }
}
