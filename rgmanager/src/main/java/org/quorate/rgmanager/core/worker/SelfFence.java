package org.quorate.rgmanager.core.worker;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.rgmanager.core.state.ServicesEffect.Reboot;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The reboot that {@code self_fence} asks for, if the agent hangs in its stop and so cannot order it itself. */
final class SelfFence {
    /** The words that {@code ocf_is_true} accepts. */
    private static final List<String> YES = List.of("1", "y", "yes", "true", "on");

    private SelfFence() {}

    /**
     * The reboot that the end of an agent call requires, if any. A resource that was not started here requires none:
     * the clean-up at start-up would reboot the node again and again while its storage hangs.
     */
    static Optional<Reboot> after(RunAgent call, AgentEnded ended, TreeNode root) {
        if (ended.cause() != AgentEnded.Cause.TIMED_OUT || !call.operation().equals("stop")) {
            return Optional.empty();
        }
        return root.subtree().filter(node -> node.path().equals(call.node()) && node.footprint().mayRun())
                .filter(SelfFence::isSet).findFirst()
                .map(_ -> new Reboot("self_fence: the stop of " + call.node() + " timed out after "
                        + call.timeout().toSeconds() + " s"));
    }

    /** Whether a resource reboots the node if it cannot be stopped. */
    static boolean isSet(TreeNode node) {
        return YES.contains(node.value("self_fence").orElse("").toLowerCase(Locale.ROOT));
    }
}
