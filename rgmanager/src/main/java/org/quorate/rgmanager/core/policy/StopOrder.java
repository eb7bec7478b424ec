package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;

/**
 * In a planned stop, hard dependents stop first. The service's owner writes that it is stopping, and waits. The owners
 * of the dependents see that write and stop them. Nobody asks anybody, so the rule is the same with central processing.
 */
public record StopOrder(ClusterState cluster) {
    /** The wait for a dependent to begin its stop. Its node may be busy with it. */
    public static final Duration TO_BEGIN = Duration.ofSeconds(10);
    /** The wait for a stop that has begun. An agent that hangs must not keep two services down. */
    public static final Duration TO_END = Duration.ofMinutes(5);

    /** Whether this change of state begins a planned stop. A stop after a failure has another state. */
    public static boolean isPlanned(ServiceState before, ServiceState after) {
        return before == STARTED && after == STOPPING;
    }

    /** The dependents that this member has to stop now. */
    public List<ServiceName> toStopHere(ServiceName service) {
        // What needs an instance is moved, not stopped, when the rules bar its node.
        return goingFirst(service).stream().filter(record -> record.owner() == cluster.self() && !record.is(STOPPING))
                .map(ServiceRecord::name).filter(cluster.configuration().dependents(service)::contains).toList();
    }

    /** Whether no dependent is left that has not begun to stop. */
    public boolean allHaveBegun(ServiceName service) {
        return goingFirst(service).stream().allMatch(record -> record.is(STOPPING));
    }

    /** The dependents whose stop has begun and not ended. */
    public List<ServiceName> stopping(ServiceName service) {
        return goingFirst(service).stream().filter(record -> record.is(STOPPING)).map(ServiceRecord::name).toList();
    }

    /** Whether there is anything to wait for. */
    public boolean holdsUp(ServiceName service) {
        return !goingFirst(service).isEmpty();
    }

    /**
     * The services whose stop on this member may wait for something else when this record changes: its dependencies,
     * and the instance of a replicated service that it needs or belongs to.
     */
    public Stream<ServiceName> concernedBy(ServiceName written) {
        var configuration = cluster.configuration();
        var own = Stream.of(configuration.replicated().serviceOf(written)).filter(configuration.replicated()::has);
        var instances = Stream.concat(configuration.relations().instancesNeededBy(written), own)
                .map(service -> ReplicatedServices.instance(service, cluster.self()));
        return Stream.concat(cluster.policy(written).depend().stream(), instances);
    }

    /** While an administrator has locked starts, no service is stopped for its dependency. */
    private List<ServiceRecord> goingFirst(ServiceName service) {
        if (cluster.locked() && !cluster.ending()) {
            return List.of();
        }
        return Stream.concat(cluster.configuration().dependents(service).stream(), needingInstance(service))
                .filter(dependent -> !cluster.policy(dependent).dependsSoftly()).map(cluster::record)
                .filter(record -> record.is(STARTING, STARTED, MIGRATING, STOPPING) && !record.frozen()
                        && cluster.isOnline(record.owner())).toList();
    }

    /** The services that cannot stay where they are without this instance. */
    private Stream<ServiceName> needingInstance(ServiceName instance) {
        var configuration = cluster.configuration();
        if (!configuration.replicated().isInstance(instance)) {
            return Stream.empty();
        }
        return configuration.relations().affectedBy(configuration.replicated().serviceOf(instance))
                .filter(follower -> PlacementRules.written(cluster)
                        .missingInstance(follower, cluster.record(follower).owner()).isPresent());
    }
}
