package org.quorate.rgmanager.core.change;

import java.util.ArrayList;
import java.util.List;
import org.quorate.rgmanager.core.tree.ResourceTree;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.walk.CheckSlots;
import org.quorate.rgmanager.core.walk.Operation;
import org.quorate.rgmanager.core.walk.TreeWalk;
import org.quorate.rgmanager.core.walk.WalkStep;
import org.quorate.time.Moment;

/**
 * Which agents a change calls for one service, if all of them succeed.
 *
 * @param stopped by the old configuration
 * @param cleaned by the new one, on every member, so that what is new begins from nothing
 * @param started by the new one
 */
record PlannedCalls(List<WalkStep.RunAgent> stopped, List<WalkStep.RunAgent> cleaned, List<WalkStep.RunAgent> started) {
    PlannedCalls {
        stopped = List.copyOf(stopped);
        cleaned = List.copyOf(cleaned);
        started = List.copyOf(started);
    }

    /** The calls of a walk over a root, which leaves the tree as if they had been made. */
    static List<WalkStep.RunAgent> walk(ResourceTree tree, Operation operation, TreeNode root) {
        var made = new ArrayList<WalkStep.RunAgent>();
        TreeWalk walk = TreeWalk.of(tree, operation, root.resource(), CheckSlots.unlimited());
        WalkStep step = walk.next(Moment.START);
        while (!(step instanceof WalkStep.Finished)) {
            step = switch (step) {
                case WalkStep.RunAgent call -> {
                    made.add(call);
                    yield walk.on(new WalkStep.OperationEnded(call.node(), 0), Moment.START);
                }
                case WalkStep.Announce _, WalkStep.Complain _ -> walk.next(Moment.START);
                case WalkStep.Wait(var held) -> throw new AssertionError("nobody else holds " + held);
                case WalkStep.Finished _ -> step;
            };
        }
        return made;
    }
}
