package org.quorate.rgmanager.core.central;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.policy.ClusterState;

/** The cluster state that the event master may read. */
public interface MasterView extends ClusterState {
    /** The failover domain of a service. */
    default Optional<FailoverDomain> domain(ServiceName service) {
        return configuration().domainOf(service);
    }

    /** What cluster.conf says of a service, defaults of its type included; inherited values do not count. */
    default Optional<String> property(ServiceName service, String name) {
        return configuration().property(service, name);
    }

    /** Whether there is such a service. */
    default boolean has(ServiceName service) {
        return configuration().has(service);
    }

    /** Node id of the member whose manager is to end, or any that takes no part: nothing is to be put there. */
    default boolean mayBeGiven(int node) {
        return online().contains(node);
    }

    /** Members that services may be put on. */
    default List<Integer> available() {
        return online().stream().filter(n -> !isMaintained(n)).toList();
    }

    /** Who runs a service, as scripts are told: 0 for nobody, also while it is between two owners. */
    default int ownerOf(ServiceName service) {
        return ownerOf(record(service));
    }

    /** Who runs a service, by its record. */
    static int ownerOf(ServiceRecord record) {
        return record.is(ServiceState.STOPPED, ServiceState.DISABLED, ServiceState.FAILED, ServiceState.RECOVERING,
                ServiceState.RECOVERABLE, ServiceState.UNINITIALIZED) ? 0 : record.owner();
    }

    /** Whether a service is only kept from starting, but not stopped, while what it depends on does not run. */
    default boolean dependsSoftly(ServiceName service) {
        return policy(service).dependsSoftly();
    }

    /** Whether a service runs and might not start again if it were stopped now. */
    default boolean mustKeepRunning(ServiceName service) {
        var record = record(service);
        return record.is(ServiceState.STARTED) && isOnline(record.owner()) && !record.frozen() && !victims().isEmpty();
    }

    /** Where a service may run now, the best first. */
    default List<Integer> allowed(ServiceName service) {
        return targets().ranking(service).nodes();
    }

    /** What should happen to each service. */
    Targets targets();

    /** Has a service left as it is until something changes in the cluster, although something is due for it. */
    void halt(ServiceName service);
}
