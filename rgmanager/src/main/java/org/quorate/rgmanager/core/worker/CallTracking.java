package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Adds what the cluster knows to the {@link Tracking} that a traversal has given an agent call. */
record CallTracking(ServiceName service, ServiceConfiguration configuration, CoreContext context) {
    /** A node that has lost its quorum reboots after a minute, and a kill is milder than that. */
    private static final Duration WITHOUT_QUORUM = Duration.ofSeconds(20);

    RunAgent of(RunAgent call) {
        return switch (call.tracking()) {
            case Tracking.None _ -> call;
            case Tracking.Joined _ ->
                    call.operation().equals("start") ? call.tracked(new Tracking.Joined(checkLies(call))) : call;
            case Tracking.Ending ending -> {
                var timely = context.quorate() ? ending : ending.within(WITHOUT_QUORUM);
                yield call.tracked(ending.check().isPresent() && checkLies(call) ? timely.unchecked() : timely);
            }
        };
    }

    private boolean checkLies(RunAgent call) {
        return configuration.root(service).stream().flatMap(TreeNode::subtree)
                .filter(use -> use.path().equals(call.node())).anyMatch(this::checkLies);
    }

    /** A shared resource may rightly run elsewhere, and {@code __no_probe_on} says that its check is wrong. */
    private boolean checkLies(TreeNode use) {
        return context.findings().checkLies(use) || !use.isProbedOn(context.nameOf(context.self()))
                || configuration.partsOf(use.path()).stream().allMatch(configuration::isShared);
    }
}
