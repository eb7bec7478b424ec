package org.quorate.rgmanager.rgtest;

import java.io.PrintStream;
import org.quorate.rgmanager.core.traversal.CheckSlots;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalResult;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.traversal.TreeTraversal;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceTree;
import org.quorate.time.Moment;

/** Drives traversals over trees from the first step to the last, one call of an agent after the other. */
record Traverser(AgentCalls calls, PrintStream out) {
    /** Operates on a resource with everything below each of its uses. */
    TraversalResult traverse(ResourceTree tree, Operation operation, Resource resource) throws InterruptedException {
        TreeTraversal traversal = TreeTraversal.of(tree, operation, resource, CheckSlots.unlimited());
        TraversalStep step = traversal.next(now());
        while (true) {
            switch (step) {
                case TraversalStep.RunAgent call -> {
                    int exitCode = calls.run(call);
                    step = traversal.on(new TraversalStep.OperationEnded(call.node(), exitCode), now());
                }
                case TraversalStep.Announce(var line) -> {
                    out.println(line);
                    step = traversal.next(now());
                }
                case TraversalStep.Complain(var line) -> {
                    out.println(line);
                    step = traversal.next(now());
                }
                case TraversalStep.Wait(var held) -> throw new IllegalStateException("nobody else holds " + held);
                case TraversalStep.Finished(var result) -> {
                    return result;
                }
            }
        }
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }
}
