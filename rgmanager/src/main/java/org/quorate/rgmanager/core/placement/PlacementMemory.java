package org.quorate.rgmanager.core.placement;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.Ranking;

/**
 * A copy of the {@link Tracks}, from which a prediction goes on. It has no requests that are under way.
 *
 * @param probations by node id, the milliseconds for which no service fails back to it
 */
public record PlacementMemory(List<Service> services, SortedMap<Integer, Long> probations) {
    /** Nothing is remembered. */
    public static final PlacementMemory NONE = new PlacementMemory(List.of(), Collections.emptySortedMap());

    /** The fields of one {@link Track}. */
    public record Service(ServiceName name, long version, SortedMap<Integer, Ranking.Fit> judged, List<Integer> tried,
            boolean migrationFailed) {}
}
