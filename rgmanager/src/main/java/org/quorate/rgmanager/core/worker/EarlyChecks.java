package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The status checks of one service that are brought forward because a main process has exited. Their number is limited,
 * or a service that dies at once would be restarted as fast as the node can do it.
 */
final class EarlyChecks {
    private static final int LIMIT = 5;
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final ServiceName service;
    private final CoreContext context;
    private final Threshold recent = new Threshold(LIMIT, PERIOD);
    /** The resources whose exit {@link #take} has not answered yet, each once. */
    private final List<TreeNode> exited = new ArrayList<>();

    EarlyChecks(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    /** Makes the check of the resource at a path due, whatever its interval. */
    void exited(TreeNode root, String path) {
        root.subtree().filter(node -> node.path().equals(path)).forEach(node -> {
            node.checks().processExited();
            exited.remove(node);
            exited.add(node);
        });
    }

    /** Whether a check is to begin now; it is counted then. Exits in a frozen service wait until it is unfrozen. */
    boolean take() {
        if (exited.isEmpty() || context.record(service).frozen()) {
            return false;
        }
        var names = exited.stream().filter(node -> node.checks().hasUncheckedExit())
                .map(node -> node.resource().fullName()).toList();
        exited.clear();
        if (names.isEmpty()) {
            return false;
        }
        String what = service + ": the main process of " + String.join(", ", names) + " has exited";
        if (recent.exhausted(context.now())) {
            context.say(Weight.WARNING, what + "; after " + LIMIT + " early checks within " + PERIOD.toSeconds()
                    + " s, it is checked within " + context.configuration().pollInterval().toSeconds() + " s");
            return false;
        }
        recent.add(context.now());
        context.say(Weight.EVENT, what + "; checking now");
        return true;
    }
}
