package org.quorate.rgmanager.core.placement;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.time.Moment;

/** All that this member remembers for placement: each {@link Track}, the arrivals, and the starts it has asked for. */
public final class Tracks {
    /** One for each service that was looked at since the last loss of quorum. */
    private final Map<ServiceName, Track> tracks = new LinkedHashMap<>();
    /** The services that this member has sent to a node, until their records say where they start. */
    private final Map<ServiceName, Integer> planned = new LinkedHashMap<>();
    /** By node id, how often it occurs in {@link #planned}. */
    private final SortedMap<Integer, Integer> plannedLoads = new TreeMap<>();
    private final Arrivals arrivals = new Arrivals();

    public Track of(ServiceName service) {
        return tracks.computeIfAbsent(service, _ -> new Track());
    }

    public Collection<Track> all() {
        return tracks.values();
    }

    public Arrivals arrivals() {
        return arrivals;
    }

    /** A service takes room on a node from now on. */
    public void plan(ServiceName service, int node) {
        unplan(service);
        planned.put(service, node);
        plannedLoads.merge(node, 1, Integer::sum);
    }

    /** A service's record tells again where it takes room. Returns whether it had been planned. */
    public boolean unplan(ServiceName service) {
        Integer node = planned.remove(service);
        if (node != null) {
            plannedLoads.merge(node, -1, Integer::sum);
        }
        return node != null;
    }

    Optional<Integer> planned(ServiceName service) {
        return Optional.ofNullable(planned.get(service));
    }

    /** The choice for one service, which counts the others where they were sent. */
    public MemberChoice choice(ClusterState cluster, ServiceName service) {
        var written = MemberChoice.ofAll(cluster);
        return planned.isEmpty() ? written : written.supposing(
                other -> other.equals(service) ? null : planned.get(other),
                node -> plannedLoads.getOrDefault(node, 0) - (planned(service).equals(Optional.of(node)) ? 1 : 0));
    }

    public PlacementMemory copy(Moment now) {
        return new PlacementMemory(tracks.entrySet().stream()
                .flatMap(track -> track.getValue().copy(track.getKey()).stream()).toList(), arrivals.probations(now));
    }

    /** Takes up the memory of another manager. */
    public void restore(PlacementMemory memory, Moment now) {
        memory.services().forEach(copy -> of(copy.name()).restore(copy));
        memory.probations().forEach((node, millis) -> arrivals.putOnProbation(node,
                now.plus(Duration.ofMillis(millis))));
    }

    public void forget() {
        tracks.clear();
        planned.clear();
        plannedLoads.clear();
        arrivals.forget();
    }
}
