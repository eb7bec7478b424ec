package org.quorate.rgmanager.core.change;

import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * Whether a change of configuration replaces a service with instances as a whole. Its agents expect to be stopped and
 * started by plans, so single resources of an instance are never restarted.
 */
final class InstanceChange {
    private InstanceChange() {}

    /** Whether this is a primary or an instance in either configuration, and has to stop and start anew. */
    static boolean replaces(ServiceConfiguration old, ServiceConfiguration now, ServiceName unit) {
        if (!old.replicated().isUnit(unit) && !now.replicated().isUnit(unit)) {
            return false;
        }
        var service = old.replicated().serviceOf(unit);
        if (!old.replicated().unit(unit).equals(now.replicated().unit(unit))
                || old.replicated().hasPrimary(service) != now.replicated().hasPrimary(service)) {
            return true;
        }
        var before = anyInstance(old, service);
        var after = anyInstance(now, service);
        return Comparison.of(old.root(service).orElseThrow().resource(), now.root(service).orElseThrow().resource())
                == Comparison.DIFFERENT || !ChangeScope.haveSameChildren(before, after);
    }

    private static TreeNode anyInstance(ServiceConfiguration configuration, ServiceName service) {
        return configuration.root(ReplicatedServices.instance(service, configuration.nodes().firstKey())).orElseThrow();
    }
}
