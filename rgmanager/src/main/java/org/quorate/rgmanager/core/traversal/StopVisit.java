package org.quorate.rgmanager.core.traversal;

import java.util.function.Function;
import java.util.function.IntFunction;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.rule.OcfRule;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.traversal.VisitStep.Children;
import org.quorate.rgmanager.core.traversal.VisitStep.Done;
import org.quorate.rgmanager.core.traversal.VisitStep.Run;
import org.quorate.rgmanager.core.tree.Footprint;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** Stops the children of a node, all of them, then the node itself, even if children failed. */
final class StopVisit {
    private StopVisit() {}

    /**
     * Begins the visit of a node.
     *
     * @param asked the operation that came to the node; a conditional one may do without it where the service can
     */
    static VisitStep begin(TreeNode node, Operation asked, Moment now) {
        if (node.role() == Role.PROMOTION && node.children().stream().allMatch(StopVisit::isBareAddress)) {
            // Replicas may be connected to the primary's address, and the demotion sends them its last changes.
            return demote(node, now, stopped -> new Children(node, Operation.STOP, true,
                    (below, _) -> new Done(ended(node, asked, below, stopped))));
        }
        return new Children(node, Operation.STOP, true, (below, later) -> {
            Function<Boolean, VisitStep> then = stopped -> new Done(ended(node, asked, below, stopped));
            return node.role() == Role.PROMOTION ? demote(node, later, then) : stop(node, later, then);
        });
    }

    private static boolean isBareAddress(TreeNode use) {
        return use.children().isEmpty() && (use.resource().type().equals("ip")
                || use.resource().rule().api() == AgentApi.OCF
                        && use.value(OcfRule.VARIANT).filter(type -> type.matches("IPaddr2?|IPv6addr")).isPresent());
    }

    private static VisitStep stop(TreeNode node, Moment now, Function<Boolean, VisitStep> then) {
        return VisitStep.runAlone(node, "stop", now, (exitCode, _) -> judge(node, exitCode, then));
    }

    /** What cannot be demoted is stopped: the lock must not go before one of the two has succeeded. */
    private static VisitStep demote(TreeNode node, Moment now, Function<Boolean, VisitStep> then) {
        if (!node.footprint().mayRun()) {
            return then.apply(true);
        }
        return node.resource().action("demote", 0).isEmpty() ? stop(node, now, then)
                : VisitStep.runAlone(node, "demote", now,
                        (exitCode, later) -> exitCode == 0 ? then.apply(true) : stop(node, later, then));
    }

    /**
     * Decides whether the resource is stopped. What was started here is stopped only if its agent says so. A failed
     * stop of anything else must not block the failover, unless the resource turns out to run.
     */
    private static VisitStep judge(TreeNode node, int exitCode, Function<Boolean, VisitStep> then) {
        if (exitCode == 0 || exitCode == AgentExit.NOT_INSTALLED && !node.footprint().mayRun()) {
            return then.apply(true);
        }
        if (node.footprint() == Footprint.SKIPPED) {
            return probe(node, status -> then.apply(status != 0));
        }
        // Only OCF defines an answer that rules out the remains of a failed start.
        return !node.inUse() && node.resource().rule().api() == AgentApi.OCF
                ? probe(node, status -> then.apply(status == AgentExit.NOT_RUNNING)) : then.apply(false);
    }

    private static VisitStep probe(TreeNode node, IntFunction<VisitStep> then) {
        AgentApi api = node.resource().rule().api();
        return RunAgent.probe(node)
                .<VisitStep>map(agent -> new Run(agent, (exitCode, _) -> then.apply(api.meaning("status", exitCode))))
                .orElseGet(() -> then.apply(AgentExit.NOT_INSTALLED));
    }

    private static TraversalResult ended(TreeNode node, Operation asked, TraversalResult below, boolean stopped) {
        boolean quiesce = node.isMarked(Mark.QUIESCE);
        boolean dispensable = asked == Operation.CONDITIONAL_STOP && node.nonCritical()
                && (quiesce || node.isMarked(Mark.NEEDSTART));
        node.clear(Mark.NEEDSTOP);
        node.clear(Mark.QUIESCE);
        if (stopped) {
            node.stopped();
        }
        if (stopped && !below.failure()) {
            node.state(ResourceState.STOPPED);
            if (quiesce && asked == Operation.CONDITIONAL_STOP) {
                node.disableSubtree();
                return below.and(new TraversalResult(TraversalResult.PARTIAL));
            }
            return below;
        }
        if (dispensable) {
            node.disableSubtree();
            return new TraversalResult(TraversalResult.PARTIAL);
        }
        node.state(ResourceState.FAILED);
        return below.and(TraversalResult.FAILED);
    }
}
