package org.quorate.rgmanager.core.traversal;

import java.util.Optional;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/**
 * The next step in the visit of one tree node, interpreted by {@link TreeTraversal}: what it needs, and what it does
 * when it has got it. Rules so read from top to bottom, although each agent call is somebody else's to carry out.
 */
sealed interface VisitStep {
    /** The agent has to run. */
    record Run(RunAgent agent, Ended then) implements VisitStep {}

    /** The children come next, with this operation; {@code mine} if they belong to what is operated on. */
    record Children(TreeNode parent, Operation operation, boolean mine, Returned then) implements VisitStep {}

    /** The same node comes next, with another operation. */
    record Again(TreeNode node, Operation operation, Returned then) implements VisitStep {}

    /** A line is to be said. */
    record Say(String line, Next then) implements VisitStep {}

    /** A line is to be said to whom it concerns. */
    record Complain(String line, Next then) implements VisitStep {}

    /** Another traversal holds the resource. */
    record Hold(Resource resource, Next then) implements VisitStep {}

    /** The visit is over. */
    record Done(TraversalResult result) implements VisitStep {}

    /** Goes on. */
    @FunctionalInterface
    interface Next {
        VisitStep go(Moment now);
    }

    /** Goes on after an agent's end. */
    @FunctionalInterface
    interface Ended {
        VisitStep go(int exitCode, Moment now);
    }

    /** Goes on after the children, or after the node itself. */
    @FunctionalInterface
    interface Returned {
        VisitStep go(TraversalResult result, Moment now);
    }

    /** The visit ends well. */
    static VisitStep done() {
        return new Done(TraversalResult.SUCCESS);
    }

    /** The visit ends with the children's result, unless the node's own rules say otherwise. */
    static VisitStep children(TreeNode node, Operation operation, boolean mine) {
        return new Children(node, operation, mine, (result, _) -> new Done(result));
    }

    /** Runs an operation at depth 0 if the agent declares it; otherwise it has succeeded, unless there is no agent. */
    static VisitStep run(TreeNode node, String operation, Moment now, Ended then) {
        boolean absent = node.resource().rule().api() == AgentApi.ABSENT;
        return run(node, operation, 0, then)
                .orElseGet(() -> then.go(absent ? AgentExit.NOT_INSTALLED : 0, now));
    }

    /** Runs an operation, if the agent declares it with that depth. */
    static Optional<VisitStep> run(TreeNode node, String operation, int depth, Ended then) {
        AgentApi api = node.resource().rule().api();
        return RunAgent.of(node, operation, depth).map(agent -> new Run(agent, (exitCode, later) ->
                then.go(api.meaning(operation, exitCode), later)));
    }

    /** Runs start, stop or their like: no two traversals do that to one resource at once. */
    static VisitStep runAlone(TreeNode node, String operation, Moment now, Ended then) {
        Resource resource = node.resource();
        if (resource.held()) {
            return new Hold(resource, later -> runAlone(node, operation, later, then));
        }
        resource.held(true);
        return run(node, operation, now, (exitCode, later) -> {
            resource.held(false);
            return then.go(exitCode, later);
        });
    }
}
