package org.quorate.tools.core;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members of the cluster at one moment.
 *
 * @param joinedAtMs when each has joined
 */
public record Members(SortedMap<String, Long> joinedAtMs) {
    public Members {
        joinedAtMs = Collections.unmodifiableSortedMap(new TreeMap<>(joinedAtMs));
    }

    /** Whether the node is a member. */
    public boolean has(String node) {
        return joinedAtMs.containsKey(node);
    }

    /** Those that have left, or joined anew, by a later moment. */
    List<String> goneBy(Members later) {
        return joinedAtMs.keySet().stream().filter(node -> !joinedAtMs.get(node).equals(later.joinedAtMs.get(node)))
                .toList();
    }
}
