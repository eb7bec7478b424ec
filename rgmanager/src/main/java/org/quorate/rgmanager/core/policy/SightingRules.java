package org.quorate.rgmanager.core.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.wire.internal.Sighting;
import org.quorate.wire.internal.Sighting.Kind;

/** The consequences of one service's {@link Sighting}s for its starts. */
public record SightingRules(ClusterState cluster, ServiceName service) {
    /** The sightings that count: those of configured nodes, without what the service's holder runs itself. */
    public Stream<Sighting> all() {
        return cluster.sightings(service).stream().filter(seen -> cluster.isConfigured(seen.node())
                && !(seen.kind().isStray() && seen.node() == cluster.record(service).holder()));
    }

    public Stream<Sighting> strays() {
        return all().filter(seen -> seen.kind().isStray());
    }

    /** The result of a node's last probe, unless that found nothing of note. */
    public Optional<Sighting> probedOn(int node) {
        return cluster.sightings(service).stream().filter(seen -> seen.node() == node && !seen.is(Kind.START_FAILED))
                .findFirst();
    }

    public Optional<Sighting> failedStart(int node) {
        return cluster.sightings(service).stream().filter(seen -> seen.node() == node && seen.is(Kind.START_FAILED))
                .findFirst();
    }

    /** Why a node ranks last. */
    Optional<String> demerit(int node) {
        return failedStart(node).map(this::advice);
    }

    /**
     * Why the service must not be on a node. A stray copy leaves at most its own node, where a start adds no owner. The
     * holder stays, unless the service was moved by hand.
     */
    public Optional<String> against(int node) {
        if (cluster.sightings(service).isEmpty()) {
            return Optional.empty();
        }
        if (node == cluster.record(service).holder()) {
            return adopter().filter(other -> other != node)
                    .map(other -> "it was moved by hand to " + cluster.nameOf(other) + ", and is adopted there");
        }
        return strays().filter(seen -> seen.node() != node || seen.is(Kind.MISPLACED, Kind.DUPLICATE)).findFirst()
                .map(this::advice);
    }

    /** The permitted node that alone runs the whole service, or has the primary's role with its agent's consent. */
    public Optional<Integer> adopter() {
        var copies = cluster.sightings(service).stream()
                .filter(seen -> seen.kind().isStray() && cluster.isConfigured(seen.node())).toList();
        int holder = cluster.record(service).holder();
        return copies.stream().filter(seen -> copies.size() == 1 && seen.is(Kind.WHOLE, Kind.PROMOTED))
                .map(Sighting::node).filter(node -> holder == 0 || holder == node || hasVacated(holder))
                .filter(node -> cluster.online().contains(node) && cluster.configuration().allows(service, node)
                        && !cluster.isMaintained(node) && cluster.ban(service, node).isEmpty()
                        && new Promotion(cluster, service).againstByScore(node).isEmpty()).findFirst();
    }

    public boolean hasVacated(int node) {
        return probedOn(node).filter(seen -> seen.is(Kind.VACATED)).isPresent();
    }

    /**
     * Why the cluster does not take charge of the service. It is stricter than a failover: somebody may be at work on
     * a part of the service, and that person is there to read the answer.
     *
     * @param named the node that an administrator has named for the start; 0 for none
     */
    public Optional<String> againstTakingCharge(int named) {
        var adopter = adopter();
        // A promoted instance gets its score only once it has started.
        return strays().filter(seen -> !seen.is(Kind.PROMOTED) && adopter.isEmpty()
                && (seen.node() != named || against(named).isPresent())).findFirst().map(this::advice).or(this::hung);
    }

    /** Why the owner starts no resource of the running service. */
    public Optional<String> againstResourceStarts() {
        return strays().findFirst().map(this::advice);
    }

    /** Why the owner does not start what an update has added. */
    public Optional<String> againstGrowth() {
        return againstResourceStarts().or(this::hung);
    }

    /** The probe whose answer is needed before the cluster takes charge. */
    public Optional<String> hung() {
        return all().filter(seen -> seen.is(Kind.HUNG) && cluster.isOnline(seen.node())).findFirst().map(this::advice);
    }

    private boolean awaitsResume(Sighting seen) {
        return seen.is(Kind.WHOLE, Kind.PROMOTED) && cluster.isHandsOff(seen.node())
                && cluster.configuration().allows(service, seen.node());
    }

    /** A sighting and the way out of it. */
    public String advice(Sighting seen) {
        String node = cluster.nameOf(seen.node());
        String name = cluster.configuration().replicated().serviceOf(service).text();
        String clear = "quorate service clear " + name;
        if (awaitsResume(seen)) {
            return seen.words(node) + "; the end of the pause adopts it there, if no other node runs it";
        }
        return seen.words(node) + switch (seen.kind()) {
            case WHOLE, PART, MISPLACED, DUPLICATE, PROMOTED -> cluster.isOnline(seen.node())
                    ? "; stop, unmount or demote it there by hand"
                    : "; start rgmanager there, or make sure that it has stopped and run " + clear;
            case HUNG -> "; repair " + node + ", or make sure that it is not active there and run " + clear;
            case START_FAILED -> "; " + clear + " forgets that";
            case VACATED, WAIVED, UNKNOWN -> "";
        };
    }
}
