package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.CONDITIONAL_START;
import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.time.Moment;

/** The duties of a worker that has no job: the locks follow the record, and what runs here is completed and checked. */
final class Upkeep {
    private final ServiceName service;
    private final CoreContext context;
    private final Worker worker;
    private final RunPermission permission;
    private final ServiceLock lock;
    private final OperatedTree tree;
    private final MigrationTargets sending;
    private final StatusChecks checks;
    /** Whether a clean-up stop was queued for a disabled VM that may be here; reset when that no longer holds. */
    private boolean swept;
    /** Whether the service runs here without what an update has added, or what a repair has stopped. */
    private boolean growing;
    /** Since when the running service has waited for that; present only with {@link #growing}. */
    private Optional<Moment> growingSince = Optional.empty();

    Upkeep(ServiceName service, CoreContext context, Worker worker, RunPermission permission, OperatedTree tree,
            MigrationTargets sending, StatusChecks checks) {
        this.service = service;
        this.context = context;
        this.worker = worker;
        this.permission = permission;
        this.tree = tree;
        this.sending = sending;
        this.checks = checks;
        lock = permission.lock();
    }

    /** The service has resources that are to start when their locks are held, and no stray copy is left. */
    void growLater() {
        growing = true;
        growingSince = growingSince.or(() -> Optional.of(context.now()));
    }

    /** For how long the service has run here without resources that are to start. */
    Optional<Duration> growthAwaited() {
        return growingSince.filter(_ -> checks.isSupervised()).map(since -> since.until(context.now()));
    }

    /** Brings the locks into line with the record, and begins the jobs that are due. */
    void run() {
        if (permission.hasArrived()) {
            if (!tree.mayRun()) {
                tree.adopt();
            }
            permission.arrival().drop("it has arrived and its lock is held here");
            // Nobody may know any more whom else it was sent to before.
            sending.mayHaveBegun();
        }
        if (context.agreed() && lock.isHeld()) {
            sending.noMore();
        }
        lock.dropIfNotMine();
        if (context.agreed() && !lock.isHeld() && record().owner() != context.self()) {
            tree.stopped();
            if (!permission.mayRunHere()) {
                tree.forget();
            }
        }
        boolean mine = context.agreed() && record().owner() == context.self() && record().is(STARTED, MIGRATING);
        if (context.agreed() && !mine) {
            growingSince = Optional.empty();
        }
        if (mine && !lock.isHeld()) {
            // It came here by itself, or was sent: it runs, and its lock has to follow.
            lock.takeUnlessAsked();
            sending.mayHaveBegun();
        }
        if (mine && lock.isHeld()) {
            // This comes before any check: the old definition may no longer describe what runs.
            var update = worker.missedUpdate().takeJob();
            if (update.isPresent()) {
                worker.accept(update.get());
                return;
            }
            worker.missedUpdate().forgetIfUndone();
            takeParts();
        }
        if (worker.isIdle()) {
            checks.followHealth();
        }
        // Taking the parts may have begun a job, and that may have released the lock.
        if (mine && lock.isHeld()) {
            checks.schedule();
            checks.beginEarly();
        }
        sweep();
    }

    /** Of what runs here and was not started by this manager, or has grown since, not all need be locked yet. */
    private void takeParts() {
        boolean complete = tree.configuration().filter(by -> context.parts().take(service, by)).isPresent();
        if (complete && growing && !context.reconfiguring(service) && !record().frozen()
                && context.mayStartResources(service, tree.configuration().orElseThrow())
                && new SightingRules(context, service).againstGrowth().isEmpty()
                && !context.startProbes().requestIfDue(service)) {
            growing = false;
            growingSince = Optional.empty();
            worker.accept(Job.own(CONDITIONAL_START, 0, "its missing resources have stopped elsewhere"));
        }
    }

    /** It may have come here, and was disabled before anybody could look. */
    private void sweep() {
        boolean due = permission.arrival().isHeld() && context.agreed() && record().is(DISABLED) && !context.ending();
        if (due && !swept) {
            swept = true;
            worker.accept(Job.own(INIT, 0, "it is disabled, and may have migrated here"));
        }
        swept &= due;
    }

    private ServiceRecord record() {
        return context.record(service);
    }
}
