package org.quorate.rgmanager.core.traversal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The children of one node that are still to be visited, what came out so far, and what the node makes of it. */
final class Siblings {
    /** The groups of children not begun yet, in visiting order; only shrinks. */
    private final Deque<ChildOrder.Group> groups;
    private final Operation operation;
    private final boolean mine;
    private final VisitStep.Returned then;
    /** The unvisited children of the current group. */
    private Deque<TreeNode> nodes = new ArrayDeque<>();
    /** The combined result of the children visited so far. */
    private TraversalResult result = TraversalResult.SUCCESS;
    /** Whether the current group has a declared start or stop level. */
    private boolean inLevel;
    /** Whether the remaining levels are skipped since one did not succeed; never in a stop. */
    private boolean levelsOver;

    Siblings(List<ChildOrder.Group> groups, Operation operation, boolean mine, VisitStep.Returned then) {
        this.groups = new ArrayDeque<>(groups);
        this.operation = operation;
        this.mine = mine;
        this.then = then;
    }

    Operation operation() {
        return operation;
    }

    /** Whether they belong to what is operated on. */
    boolean mine() {
        return mine;
    }

    /** What the node makes of the result. */
    VisitStep.Returned then() {
        return then;
    }

    TraversalResult result() {
        return result;
    }

    /** The next one to be visited, if the rule of the operation lets the traversal go on. */
    Optional<TreeNode> next() {
        if (operation != Operation.STOP && result.failure()) {
            return Optional.empty();
        }
        while (nodes.isEmpty() && !groups.isEmpty()) {
            ChildOrder.Group group = groups.poll();
            if (group.level() == 0 || !levelsOver) {
                nodes = new ArrayDeque<>(group.nodes());
                inLevel = group.level() > 0;
            }
        }
        return Optional.ofNullable(nodes.poll());
    }

    /** Takes the result of the one visited last. */
    void took(TraversalResult of) {
        result = result.and(of);
        // What is in need of repair may be what the next levels stand on.
        levelsOver |= operation != Operation.STOP && inLevel && !of.success();
    }
}
