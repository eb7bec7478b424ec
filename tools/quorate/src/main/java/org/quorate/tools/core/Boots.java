package org.quorate.tools.core;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The present boot of each member that tells it.
 *
 * @param byNode the id of each node's boot
 */
public record Boots(SortedMap<String, String> byNode) {
    public Boots {
        byNode = Collections.unmodifiableSortedMap(new TreeMap<>(byNode));
    }

    /** The text that a step stores when it begins. */
    public String mark() {
        return byNode.entrySet().stream().map(one -> word(one.getKey(), one.getValue()))
                .collect(Collectors.joining(" "));
    }

    /** The nodes of an earlier {@link #mark} that have booted since. */
    public List<String> rebootedSince(String mark) {
        var before = List.of(mark.split(" "));
        return byNode.keySet().stream().filter(node -> !before.contains(word(node, byNode.get(node)))
                && before.stream().anyMatch(old -> old.startsWith(node + "="))).toList();
    }

    /** The word of a mark for one boot of a node. */
    public static String word(String node, String boot) {
        return node + "=" + Integer.toHexString(boot.hashCode());
    }
}
