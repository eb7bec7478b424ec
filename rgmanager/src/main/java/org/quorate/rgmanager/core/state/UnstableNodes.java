package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.time.Moment;

/** Nodes that keep failing soon after they join. Failing back to them at once would interrupt services each time. */
public final class UnstableNodes {
    /** A membership shorter than this counts against a node, and one this long clears it. */
    public static final Duration PROBATION = Duration.ofMinutes(1);
    private static final int FAILURES = 5;

    /** When each node last joined; removed when it is fenced. */
    private final SortedMap<Integer, Moment> joinedAt = new TreeMap<>();
    /** How many memberships in a row ended by fencing within {@link #PROBATION}. */
    private final SortedMap<Integer, Integer> shortLived = new TreeMap<>();

    public void joined(int node, Moment now) {
        if (joinedAt.containsKey(node) && !isNew(node, now)) {
            shortLived.remove(node);
        }
        joinedAt.put(node, now);
    }

    public void fenced(int node, Moment now) {
        if (joinedAt.containsKey(node)) {
            shortLived.put(node, isNew(node, now) ? shortLived.getOrDefault(node, 0) + 1 : 0);
            joinedAt.remove(node);
        }
    }

    /** Whether running services must not fail back to this node yet. */
    public boolean isOnProbation(int node, Moment now) {
        return shortLived.getOrDefault(node, 0) >= FAILURES && isNew(node, now);
    }

    private boolean isNew(int node, Moment now) {
        return joinedAt.containsKey(node) && now.isBefore(joinedAt.get(node).plus(PROBATION));
    }
}
