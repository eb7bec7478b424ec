package org.quorate.rgmanager.core.request;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The steps that have resources read their files again. The answer is NO if none of them can. */
record Reloading(ServiceContext context) {
    /** The exit codes for wrong arguments and for an action that is not implemented. Agents use either. */
    private static final List<Integer> UNSUPPORTED = List.of(2, 3);

    RequestStep reload(Optional<TreeNode> running, String name) {
        return next(running.stream().flatMap(root -> root.subtree().skip(1))
                .filter(use -> use.state() == ResourceState.STARTED && use.role() != Role.PROMOTION)
                .filter(use -> isMeant(use, name)).toList(), false);
    }

    /** The reload of an OCF agent has no agreed meaning, so it runs only for a resource that is named. */
    private static boolean isMeant(TreeNode use, String name) {
        var resource = use.resource();
        boolean own = List.of("script", "systemd").contains(resource.type());
        return name.isEmpty() ? own : (own || resource.rule().api() == AgentApi.OCF)
                && List.of(resource.name(), resource.fullName()).contains(name);
    }

    private RequestStep next(List<TreeNode> left, boolean reloaded) {
        if (left.isEmpty()) {
            return Answer.of(reloaded ? ServiceResult.SUCCESS : ServiceResult.NO);
        }
        String name = left.getFirst().resource().fullName();
        var rest = left.subList(1, left.size());
        return new RequestStep.Call(RunAgent.reload(left.getFirst()), (exitCode, output) -> {
            if (exitCode == 0) {
                return new RequestStep.Decide("reload " + name, DecisionKind.BY_COMMAND, () -> next(rest, true));
            }
            return UNSUPPORTED.contains(exitCode) ? next(rest, reloaded) : Answer.because(ServiceResult.FAILURE,
                    "the reload of " + name + " has failed on " + context.cluster().nameOf(context.self())
                            + (output.isEmpty() ? "" : ": " + output));
        });
    }
}
