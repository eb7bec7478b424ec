package org.quorate.rgmanager.core.walk;

import java.util.Optional;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.tree.Footprint;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.walk.VisitStep.Done;
import org.quorate.time.Moment;

/** Starts a node, then its children; a failure ends the walk, and nothing is undone here. */
final class StartVisit {
    private StartVisit() {}

    /**
     * Begins the visit of a node.
     *
     * @param asked the operation that came to the node; only a conditional one lets it be reconfigured
     */
    static VisitStep begin(TreeNode node, Operation asked, Moment now) {
        if (node.state() == ResourceState.DISABLED) {
            return VisitStep.done();
        }
        Optional<String> refusal = node.resource().refusalOf(node);
        if (refusal.isPresent()) {
            return new VisitStep.Complain(node.resource().fullName() + " cannot be started: " + refusal.get(),
                    later -> ended(node, isAbsent(node) ? AgentExit.NOT_INSTALLED : AgentExit.NOT_CONFIGURED,
                            Operation.START, later));
        }
        return asked == Operation.CONDITIONAL_START && node.isMarked(Mark.RECONFIG)
                ? VisitStep.runAlone(node, "reconfig", now, (exitCode, later) ->
                        ended(node, exitCode, Operation.CONDITIONAL_START, later))
                : VisitStep.runAlone(node, node.role() == Role.PROMOTION ? "promote" : "start", now,
                        (exitCode, later) -> ended(node, exitCode, Operation.START, later));
    }

    private static boolean isAbsent(TreeNode node) {
        return node.resource().rule().api() == AgentApi.ABSENT;
    }

    private static VisitStep ended(TreeNode node, int exitCode, Operation children, Moment now) {
        node.clear(Mark.NEEDSTART);
        node.clear(Mark.RECONFIG);
        if (exitCode != 0) {
            // The next round of checks sees at once what is missing, even if no check is due.
            node.checks().failedToStart(exitCode);
            // Where nothing is installed nothing was begun, so there is nothing that a stop would have to clear away.
            if (exitCode != AgentExit.NOT_INSTALLED) {
                node.state(ResourceState.FAILED);
                node.mayHaveStarted();
            }
            return new Done(WalkResult.FAILED);
        }
        node.state(ResourceState.STARTED);
        node.footprint(Footprint.STARTED);
        node.checks().started(now);
        node.tolerance().ifPresent(Threshold::clear);
        return VisitStep.children(node, children, true);
    }
}
