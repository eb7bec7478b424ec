package org.quorate.fenced.agent;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.config.fence.FenceDevice;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * Orders to switch off that devices may still carry out, although the victim has rejoined and the agent was killed. The
 * node then fails again. Its fencing must switch it on, and not take it for a node that was off already.
 */
final class PendingOrders {
    /** Enough for a slow device to cut the power, and for the cluster to notice that. */
    private static final Duration VALIDITY = Duration.ofMinutes(2);

    /** For each node, when the last order for each of its plugs was abandoned. */
    private final Map<NodeName, Map<FenceDevice, Moment>> abandoned = new HashMap<>();

    /** A node has rejoined while agents were rebooting it by these plugs. */
    synchronized void abandon(NodeName node, Collection<FenceDevice> plugs, Moment now) {
        // The order may never have arrived, and a hypervisor's "on" would resume a machine that is suspended by then.
        plugs.stream().filter(plug -> !plug.callsSuspendedOff())
                .forEach(plug -> abandoned.computeIfAbsent(node, _ -> new HashMap<>()).put(plug, now));
    }

    /** The plugs of a node that such an order may have switched off by now. */
    synchronized Set<FenceDevice> plugsOf(NodeName node, Moment now) {
        return abandoned.getOrDefault(node, Map.of()).entrySet().stream()
                .filter(order -> now.isBefore(order.getValue().plus(VALIDITY))).map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** A node has been fenced, so no earlier order explains a later "off". */
    synchronized void forget(NodeName node) {
        abandoned.remove(node);
    }
}
