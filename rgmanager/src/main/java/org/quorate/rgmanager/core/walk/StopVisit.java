package org.quorate.rgmanager.core.walk;

import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.walk.VisitStep.Children;
import org.quorate.rgmanager.core.walk.VisitStep.Done;

/** Stops the children of a node, all of them, then the node itself, even if children failed. */
final class StopVisit {
    private StopVisit() {}

    /**
     * Begins the visit of a node.
     *
     * @param asked the operation that came to the node; a conditional one may do without it where the service can
     */
    static VisitStep begin(TreeNode node, Operation asked) {
        return new Children(node, Operation.STOP, true, (below, later) -> VisitStep.runAlone(node, "stop", later,
                (exitCode, end) -> new Done(ended(node, asked, below, exitCode))));
    }

    private static WalkResult ended(TreeNode node, Operation asked, WalkResult below, int exitCode) {
        boolean nothingToStop = exitCode == AgentExit.NOT_INSTALLED && node.state() == ResourceState.STOPPED;
        boolean stopped = exitCode == 0 || nothingToStop;
        boolean quiesce = node.isMarked(Mark.QUIESCE);
        boolean dispensable = asked == Operation.CONDITIONAL_STOP && node.nonCritical()
                && (quiesce || node.isMarked(Mark.NEEDSTART));
        node.clear(Mark.NEEDSTOP);
        node.clear(Mark.QUIESCE);
        if (stopped) {
            node.inUse(false);
        }
        if (stopped && !below.failure()) {
            node.state(ResourceState.STOPPED);
            if (quiesce && asked == Operation.CONDITIONAL_STOP) {
                node.disableSubtree();
                return below.and(new WalkResult(WalkResult.PARTIAL));
            }
            return below;
        }
        if (dispensable) {
            node.disableSubtree();
            return new WalkResult(WalkResult.PARTIAL);
        }
        node.state(ResourceState.FAILED);
        return below.and(WalkResult.FAILED);
    }
}
