package org.quorate.rgmanager.core.traversal;

import java.util.Optional;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.VisitStep.Done;
import org.quorate.rgmanager.core.tree.Footprint;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** Starts a node, then its children; a failure ends the traversal, and nothing is undone here. */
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
                ? VisitStep.runAlone(node, node.resource().rule().reconfigOperation(), now, (exitCode, later) ->
                        exitCode != 0 && node.resource().rule().api() == AgentApi.OCF ? reloadFailed(node, exitCode)
                                : ended(node, exitCode, Operation.CONDITIONAL_START, later))
                : VisitStep.runAlone(node, node.role() == Role.PROMOTION ? "promote" : "start", now,
                        (exitCode, later) -> ended(node, exitCode, Operation.START, later));
    }

    /** The change is then made as if it could not be reloaded: by a restart, which for an instance is up to a plan. */
    private static VisitStep reloadFailed(TreeNode node, int exitCode) {
        node.clear(Mark.NEEDSTART);
        node.clear(Mark.RECONFIG);
        return new VisitStep.Complain(node.resource().fullName() + " has to restart, because its reload returned "
                + exitCode, _ -> node.isOfInstance() ? VisitStep.children(node, Operation.CONDITIONAL_START, true)
                        : new VisitStep.Again(node, Operation.STOP, (stopped, later) -> stopped.failure()
                                ? ended(node, exitCode, Operation.START, later)
                                : new VisitStep.Again(node, Operation.START, (started, _) -> new Done(started))));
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
            return new Done(TraversalResult.FAILED);
        }
        node.state(ResourceState.STARTED);
        node.footprint(Footprint.STARTED);
        node.runsAsDefined();
        node.checks().started(now);
        node.tolerance().ifPresent(Threshold::clear);
        return VisitStep.children(node, children, true);
    }
}
