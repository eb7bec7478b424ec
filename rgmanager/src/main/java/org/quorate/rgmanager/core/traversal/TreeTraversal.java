package org.quorate.rgmanager.core.traversal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.quorate.rgmanager.core.traversal.TraversalStep.OperationEnded;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceTree;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/**
 * One operation on a resource, wherever the tree uses it, agent call by agent call.
 *
 * <p>Whoever drives it asks for the next step, does it, and asks again: with {@link #on} after a
 * {@link TraversalStep.RunAgent}, with {@link #next} otherwise, until it is {@link TraversalStep.Finished}. Traverses
 * over one tree may interleave; none may be dropped while its agent runs.
 */
public final class TreeTraversal {
    private final Resource resource;
    private final CheckSlots slots;
    /** The ancestors of all uses of the resource; fixed after construction. */
    private final List<TreeNode> onTheWay = new ArrayList<>();
    /** The stack of unfinished sibling lists, innermost first; empty when the traversal is finished. */
    private final Deque<Siblings> open = new ArrayDeque<>();
    /** The one agent call whose end is awaited. */
    private Optional<VisitStep.Run> running = Optional.empty();
    /** Where the traversal continues; meaningful only while {@link #running} is empty. */
    private VisitStep.Next next;

    private TreeTraversal(ResourceTree tree, Operation operation, Resource resource, CheckSlots slots) {
        this.resource = resource;
        this.slots = slots;
        for (TreeNode use : resource.uses()) {
            for (Optional<TreeNode> above = use.parent(); above.isPresent(); above = above.get().parent()) {
                onTheWay.add(above.get());
            }
        }
        open.push(new Siblings(ChildOrder.of(tree.rootsUsing(resource), operation), operation, false,
                (result, _) -> new VisitStep.Done(result)));
        next = this::visitNext;
    }

    /**
     * A traversal that has not begun.
     *
     * @param resource what is operated on, with everything below each of its uses
     * @param slots    the status checks that may run at once
     */
    public static TreeTraversal of(ResourceTree tree, Operation operation, Resource resource, CheckSlots slots) {
        return new TreeTraversal(tree, operation, resource, slots);
    }

    /** Begins or continues the traversal, unless an agent runs for it. */
    public TraversalStep next(Moment now) {
        assert running.isEmpty() : "continued while " + running.get().agent().line() + " runs";
        return advance(next.go(now), now);
    }

    /** Continues the traversal after the agent's end. */
    public TraversalStep on(OperationEnded ended, Moment now) {
        VisitStep.Run run = running.orElseThrow(() -> new IllegalStateException("nothing runs that could have ended"));
        assert run.agent().node().equals(ended.node()) : ended.node() + " ended, " + run.agent().node() + " runs";
        running = Optional.empty();
        return advance(run.then().go(ended.exitCode(), now), now);
    }

    /** Gives the traversal up: its running status check has been ended without a result. */
    public void dropCheck() {
        assert running.isPresent() : "no check runs";
        running = Optional.empty();
        slots.giveBack();
    }

    private TraversalStep advance(VisitStep first, Moment now) {
        VisitStep nextStep = first;
        while (true) {
            switch (nextStep) {
                case VisitStep.Run run -> {
                    running = Optional.of(run);
                    return run.agent();
                }
                case VisitStep.Say(var line, var then) -> {
                    next = then;
                    return new TraversalStep.Announce(line);
                }
                case VisitStep.Complain(var line, var then) -> {
                    next = then;
                    return new TraversalStep.Complain(line);
                }
                case VisitStep.Hold(var held, var then) -> {
                    next = then;
                    return new TraversalStep.Wait(held.fullName());
                }
                case VisitStep.Children(var parent, var operation, var mine, var then) -> {
                    open.push(new Siblings(ChildOrder.of(parent, operation), operation, mine, then));
                    nextStep = visitNext(now);
                }
                case VisitStep.Again(var node, var operation, var then) -> {
                    open.push(new Siblings(ChildOrder.of(List.of(node), operation), operation, true, then));
                    nextStep = visitNext(now);
                }
                case VisitStep.Done(var result) -> {
                    if (open.isEmpty()) {
                        next = _ -> new VisitStep.Done(result);
                        return new TraversalStep.Finished(result);
                    }
                    open.peek().took(result);
                    nextStep = visitNext(now);
                }
            }
        }
    }

    private VisitStep visitNext(Moment now) {
        Siblings siblings = open.element();
        for (Optional<TreeNode> node = siblings.next(); node.isPresent(); node = siblings.next()) {
            boolean mine = siblings.mine() || node.get().resource() == resource;
            // A service that does not use the resource need not be looked at.
            if (mine || onTheWay.contains(node.get())) {
                return Visit.begin(node.get(), siblings.operation(), mine, slots, now);
            }
        }
        open.pop();
        return siblings.then().go(siblings.result(), now);
    }
}
