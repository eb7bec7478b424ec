package org.quorate.rgmanager.core.replication;

import java.util.ArrayDeque;
import java.util.Deque;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.AgentPriority;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.PlanVariables;

/** The {@code notify} calls of one instance on this node. Their exit codes do not count. */
final class Notifications {
    private final CoreContext context;
    private final ServiceName instance;
    /** The calls of the current notification that have not begun. */
    private final Deque<RunAgent> calls = new ArrayDeque<>();
    /** Told when {@link #calls} have all ended; does nothing between notifications. */
    private Runnable ended = () -> { };
    /** Whether a call has begun and not ended; it may belong to a notification that was given up. */
    private boolean running;

    Notifications(CoreContext context, ServiceName instance) {
        this.context = context;
        this.instance = instance;
    }

    /** The name under which its calls are made, beside those of the instance's worker. */
    ServiceName caller() {
        return new ServiceName(instance + " (notify)");
    }

    /** Notifies each resource that wants it. Nobody waits for an earlier notification any more. */
    void begin(PlanCall about, ServiceConfiguration by, Runnable then) {
        cancel();
        var variables = new PlanVariables(by, about.plan().service(), context.self());
        by.root(instance).stream().flatMap(TreeNode::subtree).flatMap(use -> RunAgent.of(use, "notify", 0).stream())
                .forEach(call -> calls.add(variables.asNotification(call, about)));
        ended = then;
        if (!running) {
            agentEnded();
        }
    }

    /** Ends the notification: an agent may be waiting in it for a node that has died. */
    void cancel() {
        calls.clear();
        finish();
        if (running && !context.calls().withdraw(caller())) {
            context.put(new ServicesEffect.EndTheAgent(caller()));
        }
    }

    void agentEnded() {
        running = !calls.isEmpty();
        if (running) {
            context.calls().beginFor(instance, caller(), calls.remove(), AgentPriority.RECOVERY,
                    context.calls().ticket());
        } else {
            finish();
        }
    }

    private void finish() {
        var then = ended;
        ended = () -> { };
        then.run();
    }
}
