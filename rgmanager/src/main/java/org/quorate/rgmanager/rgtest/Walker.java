package org.quorate.rgmanager.rgtest;

import java.io.PrintStream;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.ResourceTree;
import org.quorate.rgmanager.core.walk.CheckSlots;
import org.quorate.rgmanager.core.walk.Operation;
import org.quorate.rgmanager.core.walk.TreeWalk;
import org.quorate.rgmanager.core.walk.WalkResult;
import org.quorate.rgmanager.core.walk.WalkStep;
import org.quorate.time.Moment;

/** Drives walks over trees from the first step to the last, one call of an agent after the other. */
record Walker(AgentCalls calls, PrintStream out) {
    /** Operates on a resource with everything below each of its uses. */
    WalkResult walk(ResourceTree tree, Operation operation, Resource resource) throws InterruptedException {
        TreeWalk walk = TreeWalk.of(tree, operation, resource, CheckSlots.unlimited());
        WalkStep step = walk.next(now());
        while (true) {
            switch (step) {
                case WalkStep.RunAgent call -> {
                    int exitCode = calls.run(call);
                    step = walk.on(new WalkStep.OperationEnded(call.node(), exitCode), now());
                }
                case WalkStep.Announce(var line) -> {
                    out.println(line);
                    step = walk.next(now());
                }
                case WalkStep.Complain(var line) -> {
                    out.println(line);
                    step = walk.next(now());
                }
                case WalkStep.Wait(var held) -> throw new IllegalStateException("nobody else holds " + held);
                case WalkStep.Finished(var result) -> {
                    return result;
                }
            }
        }
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }
}
