package org.quorate.rgmanager.core.traversal;

import java.util.EnumSet;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.VisitStep.Again;
import org.quorate.rgmanager.core.traversal.VisitStep.Done;
import org.quorate.rgmanager.core.traversal.VisitStep.Say;
import org.quorate.rgmanager.core.tree.Footprint;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** An operation in progress on one node of the resource tree. */
final class Visit {
    private Visit() {}

    /**
     * Begins the visit of a node.
     *
     * @param mine whether the node belongs to what is operated on; others are only passed through
     */
    static VisitStep begin(TreeNode node, Operation operation, boolean mine, CheckSlots slots, Moment now) {
        // What is promoted is checked by its instance.
        if (!mine || node.role() == Role.PROMOTION && (operation == Operation.STATUS
                || operation == Operation.INQUIRY)) {
            return operation == Operation.STATUS ? new StatusVisit(node, slots).children(mine)
                    : VisitStep.children(node, operation, mine);
        }
        return switch (operation) {
            case START -> start(node, now);
            case STOP -> StopVisit.begin(node, Operation.STOP, now);
            case STATUS -> new StatusVisit(node, slots).begin(now);
            case INQUIRY -> inquire(node, now);
            case CONDITIONAL_START -> node.isMarked(Mark.NEEDSTART)
                    ? announced(node, "CONDSTART", later -> StartVisit.begin(node, operation, later))
                    : VisitStep.children(node, operation, true);
            case CONDITIONAL_STOP -> node.isMarked(Mark.NEEDSTOP)
                    ? announced(node, "CONDSTOP", later -> StopVisit.begin(node, operation, later))
                    : VisitStep.children(node, operation, true);
            case CONVALESCE -> node.state() == ResourceState.DISABLED
                    ? announced(node, "Convalesce", _ -> convalesce(node))
                    : VisitStep.children(node, operation, true);
        };
    }

    private static VisitStep announced(TreeNode node, String what, VisitStep.Next then) {
        return new Say("Node " + node.resource().fullName() + " - " + what, then);
    }

    private static VisitStep start(TreeNode node, Moment now) {
        forgetRestarts(node);
        if (node.parent().isEmpty()) {
            // Not the root: a VM can come here without a start.
            node.subtree().skip(1).filter(below -> !below.footprint().mayRun())
                    .forEach(below -> below.footprint(Footprint.SKIPPED));
        }
        return StartVisit.begin(node, Operation.START, now);
    }

    /** What does not start goes back to where it was, so that it can be asked for again. */
    private static VisitStep convalesce(TreeNode node) {
        enable(node);
        return new Again(node, Operation.START, (started, _) -> started.failure() ? giveUp(node) : new Done(started));
    }

    private static VisitStep giveUp(TreeNode node) {
        node.markSubtree(ResourceState.FAILED, EnumSet.of(Mark.NEEDSTOP, Mark.QUIESCE));
        return new Again(node, Operation.CONDITIONAL_STOP, (stopped, _) ->
                new Done(stopped.and(TraversalResult.FAILED)));
    }

    private static void enable(TreeNode node) {
        node.state(ResourceState.STOPPED);
        forgetRestarts(node);
        node.children().forEach(Visit::enable);
    }

    /** Only of an independent subtree: a root's restarts are its service's to count, over stops and starts. */
    private static void forgetRestarts(TreeNode node) {
        if (node.independent()) {
            node.restarts().ifPresent(Threshold::clear);
        }
    }

    private static VisitStep inquire(TreeNode node, Moment now) {
        return VisitStep.run(node, "status", now, (exitCode, _) -> switch (exitCode) {
            case 0 -> VisitStep.children(node, Operation.INQUIRY, true);
            case AgentExit.NOT_RUNNING, AgentExit.NOT_INSTALLED -> new Done(TraversalResult.FAILED);
            default -> new Done(TraversalResult.UNKNOWN);
        });
    }
}
