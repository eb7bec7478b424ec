package org.quorate.tools.pacemaker.graph;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** A directed graph whose vertices are the numbers below its size. */
public final class Graph {
    private final List<List<Integer>> successors;
    private final List<List<Integer>> predecessors;

    private Graph(int size) {
        successors = IntStream.range(0, size).<List<Integer>>mapToObj(_ -> new ArrayList<>(0)).toList();
        predecessors = IntStream.range(0, size).<List<Integer>>mapToObj(_ -> new ArrayList<>(0)).toList();
    }

    /** The graph of some edges. */
    public static <E> Graph of(int size, List<E> edges, ToIntFunction<E> from, ToIntFunction<E> to) {
        var graph = new Graph(size);
        for (E edge : edges) {
            graph.successors.get(from.applyAsInt(edge)).add(to.applyAsInt(edge));
            graph.predecessors.get(to.applyAsInt(edge)).add(from.applyAsInt(edge));
        }
        return graph;
    }

    /**
     * A rank for each vertex, which is above those of its successors, and otherwise follows the numbers. Without the
     * edges that lead to a higher rank, the graph has no cycle.
     */
    public int[] ranks() {
        int[] ranks = new int[successors.size()];
        List<Integer> order = postOrder();
        for (int i = 0; i < ranks.length; i++) {
            ranks[order.get(i)] = i;
        }
        return ranks;
    }

    /** A number for each vertex, which two share exactly if they lie on a common cycle (Kosaraju). */
    public int[] components() {
        int[] components = new int[successors.size()];
        var seen = new BitSet();
        for (int root : postOrder().reversed()) {
            walk(root, predecessors, seen, vertex -> components[vertex] = root);
        }
        return components;
    }

    /** The given vertices, and those from which one of them can be reached. */
    public BitSet reaching(IntStream targets) {
        var seen = new BitSet();
        targets.forEach(target -> walk(target, predecessors, seen, _ -> { }));
        return seen;
    }

    private List<Integer> postOrder() {
        var order = new ArrayList<Integer>(successors.size());
        var seen = new BitSet();
        for (int root = 0; root < successors.size(); root++) {
            walk(root, successors, seen, order::add);
        }
        return order;
    }

    private record Visit(int vertex, Iterator<Integer> next) {}

    /** Depth first; reports each new vertex when all beyond it are done. */
    private static void walk(int root, List<List<Integer>> edges, BitSet seen, IntConsumer done) {
        var path = new ArrayDeque<Visit>();
        if (!seen.get(root)) {
            seen.set(root);
            path.push(new Visit(root, edges.get(root).iterator()));
        }
        while (!path.isEmpty()) {
            if (!path.peek().next().hasNext()) {
                done.accept(path.pop().vertex());
                continue;
            }
            int vertex = path.peek().next().next();
            if (!seen.get(vertex)) {
                seen.set(vertex);
                path.push(new Visit(vertex, edges.get(vertex).iterator()));
            }
        }
    }
}
