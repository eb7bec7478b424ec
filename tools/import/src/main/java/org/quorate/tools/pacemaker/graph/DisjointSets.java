package org.quorate.tools.pacemaker.graph;

import java.util.stream.IntStream;

/** Sets of numbers that can be joined. Each is known by its lowest number. */
public final class DisjointSets {
    private final int[] parent;

    /** One set for each number below the size. */
    public DisjointSets(int size) {
        parent = IntStream.range(0, size).toArray();
    }

    /** The lowest number in the same set. */
    public int find(int number) {
        int at = number;
        while (parent[at] != at) {
            parent[at] = parent[parent[at]];
            at = parent[at];
        }
        return at;
    }

    /** Joins two sets; false if they were one already. */
    public boolean join(int one, int other) {
        int a = find(one);
        int b = find(other);
        parent[Math.max(a, b)] = Math.min(a, b);
        return a != b;
    }
}
