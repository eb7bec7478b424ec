package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import org.quorate.protocol.rgmanager.ServiceName;

/** Whether a service may use a node although a drill or patch has drained that: it may if it has no other place. */
record LastResort(ClusterState cluster, PlacementRules rules, int node) {
    /** An instance is needed where its service is, since only a running one can be promoted or tell of its data. */
    boolean isOpenTo(ServiceName unit) {
        var service = cluster.configuration().replicated().serviceOf(unit);
        return cluster.isSoftlyDrained(node) && cluster.configuration().allows(unit, node)
                && (couldNotLeave(service) || cluster.online().stream().noneMatch(other -> isPlace(service, other)));
    }

    /** A service runs on without its soft dependency, but would not start again. */
    private boolean couldNotLeave(ServiceName service) {
        var policy = cluster.policy(service);
        return cluster.record(service).holder() == node && policy.dependsSoftly() && !policy.migratable()
                && !new StartRule(cluster, rules, service).dependencyMet();
    }

    private boolean isPlace(ServiceName service, int other) {
        if (!StartRule.isPermitted(cluster, service, other)) {
            return false;
        }
        var replicated = cluster.configuration().replicated();
        if (replicated.has(service) && !replicated.hasPrimary(service)) {
            var instance = ReplicatedServices.instance(service, other);
            return cluster.record(instance).is(STARTED) || rules.failedStart(instance, other).isEmpty();
        }
        return cluster.record(service).holder() == other || rules.against(service, other)
                .or(() -> rules.againstRoom(service, other)).or(() -> rules.lack(service, other))
                .or(() -> rules.failedStart(service, other))
                .or(() -> rules.strandedFollower(service, other)
                        .filter(_ -> rules.strandedFollower(service, node).isEmpty())).isEmpty();
    }
}
