package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Comparator;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.policy.StartRule;

/**
 * Parts running services that {@code apart}, {@code needs} or {@code exclusive} forbid on one node, as after an update.
 * The least important one that has a free node moves. One moves at a time in the whole cluster: two could choose the
 * same node, and the loser would not be let back.
 */
record Conflicts(Targets targets, ClusterState cluster) {
    /** The node that a service is to leave for now, if any. */
    Optional<Integer> destination(ServiceName service) {
        var order = Comparator.<ServiceName, Boolean>comparing(targets::isPlaced)
                .thenComparing(cluster.configuration().startOrder());
        return freeNode(service).filter(_ -> cluster.declared().reversed().stream()
                .filter(other -> !other.equals(service)).noneMatch(other -> mayTakeRoom(other)
                        || order.compare(service, other) < 0 && freeNode(other).isPresent()));
    }

    /** The best node on which a service with a conflict, and all its followers, could run. */
    private Optional<Integer> freeNode(ServiceName service) {
        if (PlacementRules.written(cluster).conflict(service).isEmpty() || !isMovable(cluster.record(service))) {
            return Optional.empty();
        }
        var ranking = targets.ranking(service);
        return ranking.free().filter(node -> node != cluster.record(service).owner()
                && ranking.fit(node).compareTo(Ranking.Fit.STRANDS_FOLLOWER) > 0).findFirst();
    }

    private boolean isMovable(ServiceRecord record) {
        var service = record.name();
        return !record.frozen() && cluster.online().contains(record.owner()) && cluster.unmanaged(service).isEmpty()
                && cluster.note(service).intent() != Intent.STOP && new StartRule(cluster, service).dependencyMet();
    }

    /** Whether a service is on its way to a node, or from one. */
    private boolean mayTakeRoom(ServiceName service) {
        var record = cluster.record(service);
        if (!cluster.configuration().isTied(service)) {
            return false;
        }
        return record.is(STOPPED) ? targets.of(service) instanceof Target.Start
                : !record.is(STARTED, DISABLED, FAILED) || targets.tracks().planned(service).isPresent();
    }
}
