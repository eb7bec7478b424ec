package org.quorate.rgmanager.core.lifecycle;

import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Workers;

/** The services that run here by an older cluster.conf. Only their owner can tell, so it publishes that. */
public final class OutdatedServices {
    private final CoreContext context;
    private final Workers workers;
    private final AttributeWrites writes;
    private final Watchlist touched;

    public OutdatedServices(CoreContext context, Workers workers, AttributeWrites writes) {
        this.context = context;
        this.workers = workers;
        this.writes = writes;
        touched = context.changes().watchSharedState("outdated");
    }

    public void look() {
        if (!context.agreed()) {
            return;
        }
        for (var unit : touched.take()) {
            workers.find(unit).ifPresent(worker -> writes.keep(AttributeNames.runsBy(unit), worker.missedUpdate()
                    .runsBy().filter(_ -> !isRolling(unit)).map(by -> Integer.toString(by.version()))));
        }
    }

    /** An instance that is not paused gets its update without an order. */
    private boolean isRolling(ServiceName unit) {
        var replicated = context.configuration().replicated();
        return replicated.isInstance(unit) && !context.record(unit).frozen()
                && !context.record(replicated.serviceOf(unit)).frozen();
    }
}
