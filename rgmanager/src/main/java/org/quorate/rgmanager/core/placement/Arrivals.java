package org.quorate.rgmanager.core.placement;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.time.Moment;

/** The members that are worth waiting for, by this member's clock. */
public final class Arrivals {
    /** How long a first start waits for a member whose manager has not joined. */
    static final Duration JOINING = Duration.ofSeconds(10);
    /** The wait for a member that may know later orders. Its manager stops leftovers before it joins. */
    static final Duration JOINING_WITH_ORDERS = Duration.ofMinutes(1);
    /** A membership shorter than this counts against a node, and one this long clears it. */
    public static final Duration PROBATION = Duration.ofMinutes(1);
    private static final int FAILURES = 5;

    /** Where each node was at the last agreement; empty before the first, and after a loss of quorum. */
    private final SortedMap<Integer, Presence> presences = new TreeMap<>();
    /** Since when the manager of each node is expected; only nodes that are silent or victims. */
    private final SortedMap<Integer, Moment> expectedSince = new TreeMap<>();
    /** Until when each node's manager counts as new; removed when the node is fenced. */
    private final SortedMap<Integer, Moment> newUntil = new TreeMap<>();
    /** How many memberships in a row ended by fencing within {@link #PROBATION}. */
    private final SortedMap<Integer, Integer> shortLived = new TreeMap<>();

    /** The managers have agreed. A victim of a cold start is most often a node that boots more slowly. */
    public void agreed(ClusterState cluster) {
        boolean first = presences.isEmpty();
        for (int node : cluster.configuration().nodes().keySet()) {
            var now = cluster.presence(node);
            var before = presences.put(node, now);
            if (now == Presence.SILENT && before != Presence.ONLINE && before != Presence.SILENT
                    || now == Presence.VICTIM && first) {
                expectedSince.put(node, cluster.now());
            } else if (now != before) {
                expectedSince.remove(node);
            }
        }
    }

    /** Quorum is lost: what follows is a cold start. */
    public void forget() {
        presences.clear();
        expectedSince.clear();
    }

    SortedMap<Integer, Moment> expectedSince() {
        return expectedSince;
    }

    public void joined(int node, Moment now) {
        if (newUntil.containsKey(node) && !isNew(node, now)) {
            shortLived.remove(node);
        }
        newUntil.put(node, now.plus(PROBATION));
    }

    public void fenced(int node, Moment now) {
        expectedSince.remove(node);
        if (newUntil.containsKey(node)) {
            shortLived.put(node, isNew(node, now) ? shortLived.getOrDefault(node, 0) + 1 : 0);
            newUntil.remove(node);
        }
    }

    /** Until when no running service fails back to a node, because it keeps failing soon after it joins. */
    public Optional<Moment> probation(int node, Moment now) {
        return shortLived.getOrDefault(node, 0) >= FAILURES && isNew(node, now)
                ? Optional.of(newUntil.get(node)) : Optional.empty();
    }

    /** The milliseconds that are left of each {@link #probation}. */
    SortedMap<Integer, Long> probations(Moment now) {
        var left = new TreeMap<Integer, Long>();
        newUntil.keySet().forEach(node -> probation(node, now)
                .ifPresent(end -> left.put(node, now.until(end).toMillis())));
        return left;
    }

    void putOnProbation(int node, Moment until) {
        shortLived.put(node, FAILURES);
        newUntil.put(node, until);
    }

    private boolean isNew(int node, Moment now) {
        return newUntil.containsKey(node) && now.isBefore(newUntil.get(node));
    }
}
