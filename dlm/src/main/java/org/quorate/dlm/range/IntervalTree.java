package org.quorate.dlm.range;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Values with ranges that may overlap, in an AVL tree whose nodes know the highest end below them. A search takes
 * logarithmic time for each overlapping value that it visits.
 */
final class IntervalTree<T> {
    private final Function<T, OwnedRange> rangeOf;
    private final Comparator<T> order;
    /** Null while the tree is empty. */
    private Node<T> root;

    private static final class Node<T> {
        private final T value;
        private final OwnedRange range;
        private Node<T> left;
        private Node<T> right;
        /** The height of this subtree. Those of the two children differ by one at most. */
        private int height;
        /** The highest end of a range in this subtree. */
        private long reach;

        private Node(T value, OwnedRange range) {
            this.value = value;
            this.range = range;
        }
    }

    /** The comparator must tell apart any two values whose ranges have the same start. */
    IntervalTree(Function<T, OwnedRange> rangeOf, Comparator<T> tieBreak) {
        this.rangeOf = rangeOf;
        order = Comparator.<T>comparingLong(value -> rangeOf.apply(value).start()).thenComparing(tieBreak);
    }

    boolean isEmpty() {
        return root == null;
    }

    void add(T value) {
        root = with(root, value);
    }

    /** Does nothing if the value is absent. */
    void remove(T value) {
        root = without(root, value);
    }

    /** The value with the lowest start that overlaps the range and passes the test. */
    Optional<T> first(OwnedRange range, Predicate<T> test) {
        return Optional.ofNullable(first(root, range, test));
    }

    List<T> overlapping(OwnedRange range) {
        var found = new ArrayList<T>();
        first(root, range, value -> {
            found.add(value);
            return false;
        });
        return found;
    }

    private T first(Node<T> node, OwnedRange range, Predicate<T> test) {
        if (node == null || node.reach < range.start()) {
            return null;
        }
        var found = first(node.left, range, test);
        if (found != null || node.range.start() > range.end()) {
            return found;
        }
        return node.range.overlaps(range) && test.test(node.value) ? node.value : first(node.right, range, test);
    }

    private Node<T> with(Node<T> node, T value) {
        if (node == null) {
            return measured(new Node<>(value, rangeOf.apply(value)));
        }
        int side = order.compare(value, node.value);
        assert side != 0 : value + " is added twice";
        if (side < 0) {
            node.left = with(node.left, value);
        } else {
            node.right = with(node.right, value);
        }
        return balanced(node);
    }

    private Node<T> without(Node<T> node, T value) {
        if (node == null) {
            return null;
        }
        int side = order.compare(value, node.value);
        if (side == 0) {
            return joined(node.left, node.right);
        }
        if (side < 0) {
            node.left = without(node.left, value);
        } else {
            node.right = without(node.right, value);
        }
        return balanced(node);
    }

    private Node<T> joined(Node<T> left, Node<T> right) {
        if (right == null) {
            return left;
        }
        var lowest = right;
        while (lowest.left != null) {
            lowest = lowest.left;
        }
        lowest.right = without(right, lowest.value);
        lowest.left = left;
        return balanced(lowest);
    }

    private Node<T> balanced(Node<T> node) {
        int tilt = height(node.left) - height(node.right);
        if (tilt > 1) {
            if (height(node.left.left) < height(node.left.right)) {
                node.left = rotatedLeft(node.left);
            }
            return rotatedRight(node);
        }
        if (tilt < -1) {
            if (height(node.right.right) < height(node.right.left)) {
                node.right = rotatedRight(node.right);
            }
            return rotatedLeft(node);
        }
        return measured(node);
    }

    private Node<T> rotatedLeft(Node<T> node) {
        var top = node.right;
        node.right = top.left;
        top.left = measured(node);
        return measured(top);
    }

    private Node<T> rotatedRight(Node<T> node) {
        var top = node.left;
        node.left = top.right;
        top.right = measured(node);
        return measured(top);
    }

    private Node<T> measured(Node<T> node) {
        node.height = 1 + Math.max(height(node.left), height(node.right));
        node.reach = Math.max(node.range.end(), Math.max(reach(node.left), reach(node.right)));
        return node;
    }

    private static int height(Node<?> node) {
        return node == null ? 0 : node.height;
    }

    private static long reach(Node<?> node) {
        return node == null ? -1 : node.reach;
    }
}
