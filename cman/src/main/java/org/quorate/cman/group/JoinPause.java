package org.quorate.cman.group;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The pause after a node has joined the view, so that nodes that start together share the next one. */
public final class JoinPause {
    private static final int SMALL_CLUSTER = 8;
    private static final Duration PER_NODE = Duration.ofMillis(170);
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private JoinPause() {}

    /** The pause of a cluster with so many nodes; zero for a small one. */
    public static Duration of(int nodes, Duration token) {
        return Collections.min(List.of(
                PER_NODE.multipliedBy(Math.max(0, nodes - SMALL_CLUSTER)), token.dividedBy(2), LONGEST));
    }
}
