package org.quorate.rgmanager.core.request;

import java.util.Optional;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.tree.Mark;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wording.Phrase;

/** The steps that restart one resource, with those nested in it. The record and the locks stay as they are. */
final class RestartingResource {
    private final ServiceContext context;

    RestartingResource(ServiceContext context) {
        this.context = context;
    }

    RequestStep restart(Optional<TreeNode> running, String path) {
        var all = running.stream().flatMap(TreeNode::subtree).toList();
        var found = all.stream().filter(use -> use.path().equals(path)).findFirst();
        // A conditional start would also start a new resource, which may still run on another node.
        if (found.isEmpty() || all.stream().anyMatch(TreeNode::isNew)) {
            return Answer.because(ServiceResult.TRY_AGAIN, context.name() + " does not run by the present cluster.conf"
                    + " yet; see " + Phrase.WHY.mark(context.name()));
        }
        return against(found.get()).<RequestStep>map(refusal -> refusal).orElseGet(() -> new RequestStep.Decide(
                "restart " + found.get().resource().fullName(), DecisionKind.BY_COMMAND, () -> stop(found.get())));
    }

    private Optional<Answer> against(TreeNode use) {
        var cluster = context.cluster();
        if (cluster.locked()) {
            return Optional.of(Answer.because(ServiceResult.TRY_AGAIN, context.reasons().locked()));
        }
        return use.subtree().filter(one -> cluster.isUnmanaged(one.path())).findFirst()
                .map(one -> one.resource().fullName() + " is " + Phrase.UNMANAGED.mark() + "; see "
                        + Phrase.WHY.mark(context.name()))
                .or(() -> use.subtree().filter(one -> one.state() == ResourceState.DISABLED).findFirst().map(one ->
                        one.resource().fullName() + " was given up; " + Phrase.REPAIR.mark(context.name())
                                + " starts it"))
                .map(why -> Answer.because(ServiceResult.INVALID, why));
    }

    private RequestStep stop(TreeNode use) {
        use.mark(Mark.NEEDSTOP);
        return new RequestStep.Operate(Operation.CONDITIONAL_STOP, stopped -> start(use, stopped));
    }

    /** The start also follows a failed stop, which may have stopped the nested resources. */
    private RequestStep start(TreeNode use, RequestStep.Outcome stopped) {
        String name = use.resource().fullName();
        use.mark(Mark.NEEDSTART);
        return new RequestStep.Operate(Operation.CONDITIONAL_START, started -> {
            if (started.failure()) {
                return Answer.because(ServiceResult.FAILURE, name + " did not start again (" + started.why()
                        + "); the recovery policy of " + context.name() + " applies");
            }
            return stopped.failure() ? Answer.because(ServiceResult.FAILURE, name + " could not be stopped ("
                    + stopped.why() + "), and keeps running") : context.runsHere();
        });
    }
}
