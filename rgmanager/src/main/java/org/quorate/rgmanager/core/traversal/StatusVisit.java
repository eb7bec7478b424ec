package org.quorate.rgmanager.core.traversal;

import java.util.EnumSet;
import java.util.Optional;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.traversal.VisitStep.Children;
import org.quorate.rgmanager.core.traversal.VisitStep.Done;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** Runs the deepest check of a node that is due, tries to recover what failed, and decides what a failure means. */
final class StatusVisit {
    private final TreeNode node;
    private final CheckSlots slots;

    StatusVisit(TreeNode node, CheckSlots slots) {
        this.node = node;
        this.slots = slots;
    }

    VisitStep begin(Moment now) {
        if (node.state() == ResourceState.DISABLED || node.isNew()) {
            return VisitStep.done();
        }
        if (node.state() == ResourceState.FAILED && node.checks().startFailed()) {
            // Its check might pass, but the resources after it were never started.
            return new Done(failed(now));
        }
        if (node.checks().isUnhealthy()) {
            // The agent is not asked, since its own check may hang together with the program.
            node.checks().meetDemand(false);
            return new Done(failed(now));
        }
        Optional<ActionRule> due = node.checks().due(node.resource().actions(), now);
        if (due.isEmpty()) {
            return trial(now);
        }
        if (!slots.take(node.checks().hasUncheckedExit())) {
            return decide(node.checks().lastResult(), now);
        }
        int depth = due.get().depth();
        long exits = node.checks().exits();
        return VisitStep.run(node, "status", depth, (exitCode, later) -> {
            slots.giveBack();
            node.checks().ended(depth, exits, later);
            node.checks().meetDemand(exitCode == 0);
            return checked(exitCode, later);
        }).orElseThrow();
    }

    /** Many scripts return before their program answers, so a failure ahead of the regular check means nothing. */
    private VisitStep trial(Moment now) {
        var check = node.checks().trial(node.resource().actions());
        if (check.isEmpty() || !slots.take(false)) {
            return decide(node.checks().lastResult(), now);
        }
        return VisitStep.run(node, "status", check.get().depth(), (exitCode, later) -> {
            slots.giveBack();
            node.checks().trialEnded(exitCode == 0, later);
            node.checks().meetDemand(exitCode == 0);
            return decide(node.checks().lastResult(), later);
        }).orElseThrow();
    }

    private VisitStep checked(int exitCode, Moment now) {
        if (exitCode == 0) {
            node.mayHaveStarted();
        }
        int result = exitCode != 0 && tolerated(now) ? 0 : exitCode;
        node.checks().remember(result);
        if (result == 0 || node.resource().action("recover", 0).isEmpty()) {
            return decide(result, now);
        }
        return VisitStep.runAlone(node, "recover", now, (recovered, later) -> {
            if (recovered == 0) {
                node.checks().remember(0);
            }
            return decide(recovered, later);
        });
    }

    private boolean tolerated(Moment now) {
        boolean tolerated = node.tolerance().filter(t -> !t.exhausted(now)).isPresent();
        if (tolerated) {
            node.tolerance().get().add(now);
        }
        return tolerated;
    }

    private VisitStep decide(int result, Moment now) {
        if (result != 0) {
            return new Done(failed(now));
        }
        node.state(ResourceState.STARTED);
        node.clear(Mark.NEEDSTOP);
        return children(true);
    }

    /**
     * Checks what is below, for which an independent node answers even if it is not checked itself.
     *
     * @param mine whether the node belongs to what is checked
     */
    VisitStep children(boolean mine) {
        return new Children(node, Operation.STATUS, mine, (below, later) -> new Done(
                below.failure() && node.independent() ? failed(later) : below));
    }

    /** The node or something below that only it can repair has failed. */
    private TraversalResult failed(Moment now) {
        if (!node.independent()) {
            return TraversalResult.FAILED;
        }
        boolean exhausted = node.restarts().filter(r -> r.exhausted(now)).isPresent();
        if (node.nonCritical() && (exhausted || node.restarts().isEmpty())) {
            node.restarts().ifPresent(Threshold::clear);
            node.markSubtree(ResourceState.FAILED, EnumSet.of(Mark.NEEDSTOP, Mark.QUIESCE));
            return new TraversalResult(TraversalResult.RECOVERABLE | TraversalResult.PARTIAL);
        }
        if (!exhausted) {
            node.restarts().ifPresent(r -> r.add(now));
            node.markSubtree(ResourceState.FAILED, EnumSet.of(Mark.NEEDSTOP, Mark.NEEDSTART));
            return new TraversalResult(TraversalResult.RECOVERABLE);
        }
        node.restarts().ifPresent(Threshold::clear);
        return TraversalResult.FAILED;
    }
}
