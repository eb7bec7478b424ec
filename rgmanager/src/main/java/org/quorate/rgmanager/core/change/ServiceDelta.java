package org.quorate.rgmanager.core.change;

import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/**
 * The effect of a configuration change on each service as a whole.
 *
 * <p>A service is new where its name is, also if a resource of that name was there before and no service; it is gone
 * likewise. rg_test(8) looks at resources alone there, and RHCS forgot to stop or to start such services.
 */
public final class ServiceDelta {
    private final ServiceConfiguration old;
    private final ServiceConfiguration now;
    private final Delta delta;

    /** Marks both configurations. */
    public ServiceDelta(ServiceConfiguration old, ServiceConfiguration now) {
        this.old = old;
        this.now = now;
        delta = Delta.mark(old.resources(), now.resources());
    }

    /** Whether it is an instance that the change leaves running by its old definition, for a plan to restart. */
    public boolean rolls(ServiceName service) {
        return old.replicated().isInstance(service) && InstanceChange.of(old, now, service) == InstanceChange.ROLL;
    }

    /** What is done to a service of the old configuration by the member that runs it. */
    public Delta.Down down(ServiceName service) {
        if (InstanceChange.of(old, now, service) == InstanceChange.REPLACE) {
            return Delta.Down.DISABLE;
        }
        var down = delta.down(old.root(service).orElseThrow());
        return down == Delta.Down.CONDITIONAL_STOP && !now.has(service) ? Delta.Down.DISABLE : down;
    }

    /** What is done to a service of the new configuration. */
    public Delta.Up up(ServiceName service) {
        if (InstanceChange.of(old, now, service) == InstanceChange.REPLACE) {
            return Delta.Up.INITIALIZE;
        }
        var up = delta.up(now.root(service).orElseThrow());
        return up == Delta.Up.CONDITIONAL_START && !old.has(service) ? Delta.Up.INITIALIZE : up;
    }

    /** Whether something of a service may run here that should have been stopped by the old configuration. */
    public boolean leavesBehind(ServiceName service) {
        return down(service) != Delta.Down.LEAVE && delta.leavesBehind(old.root(service).orElseThrow());
    }

    /** Tells the new trees what runs, once the old ones have been stopped where they are marked. */
    public void carryOver() {
        delta.carryOver();
    }
}
