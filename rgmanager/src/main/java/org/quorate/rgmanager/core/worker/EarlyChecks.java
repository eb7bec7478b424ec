package org.quorate.rgmanager.core.worker;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The status checks of one service that are brought forward after a sign of failure. Their number is limited,
 * or a service that dies at once would be restarted as fast as the node can do it.
 */
public final class EarlyChecks {
    private static final int LIMIT = 5;
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final ServiceName service;
    private final CoreContext context;
    private final Threshold recent = new Threshold(LIMIT, PERIOD);
    /** The resources whose sign {@link #take} has not answered yet. */
    private final Map<TreeNode, Sign> signs = new LinkedHashMap<>();

    /** What the kernel has reported of a resource. */
    public enum Sign { PROCESS_EXITED, ADDRESS_REMOVED }

    EarlyChecks(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    /** Makes the check of the resource at a path due, whatever its interval. */
    void note(TreeNode root, String path, Sign sign) {
        root.subtree().filter(node -> node.path().equals(path)).forEach(node -> {
            node.checks().processExited();
            signs.put(node, sign);
        });
    }

    /** Whether a check is to begin now; it is counted then. Signs in a frozen service wait until it is unfrozen. */
    boolean take() {
        if (signs.isEmpty() || context.record(service).frozen()) {
            return false;
        }
        var found = signs.keySet().stream().filter(node -> node.checks().hasUncheckedExit())
                .map(node -> switch (signs.get(node)) {
                    case PROCESS_EXITED -> "the main process of " + node.resource().fullName() + " has exited";
                    case ADDRESS_REMOVED -> node.resource().fullName() + " has left its interface";
                }).toList();
        signs.clear();
        if (found.isEmpty()) {
            return false;
        }
        String what = service + ": " + String.join(", ", found);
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
