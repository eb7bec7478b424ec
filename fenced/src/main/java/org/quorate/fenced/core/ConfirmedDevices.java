package org.quorate.fenced.core;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.RememberDevices;
import org.quorate.fenced.core.state.FenceEvent.MethodChecked;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.protocol.cman.NodeName;

/**
 * The nodes whose first fence method said "on" when it was last asked about them as members. Only such a method's "off"
 * means anything: a wrong plug, or a hypervisor that does not know the machine, says "off" all the time.
 */
final class ConfirmedDevices {
    /** The fingerprint of each node's method that said "on". Stored after each change, to survive a power cut. */
    private final SortedMap<NodeName, String> methods = new TreeMap<>();

    /** What was stored before this start. */
    void recalled(SortedMap<NodeName, String> stored) {
        methods.putAll(stored);
    }

    void checked(DomainView view, MethodChecked check, List<FenceEffect> todo) {
        if (!view.epoch().names().contains(check.node()) || check.power() == Power.UNKNOWN) {
            return;
        }
        boolean changed = check.power() == Power.ON
                ? !check.method().equals(methods.put(check.node(), check.method()))
                : methods.remove(check.node()) != null;
        if (changed) {
            methods.keySet().removeIf(node -> view.policy().node(node).isEmpty());
            todo.add(new RememberDevices(methods));
        }
    }

    /** Whether the first method that the node has now is the one that said "on", and speaks of its power. */
    boolean has(FencePolicy policy, NodeName node) {
        return saidOn(policy, node) && !policy.leavesRunning(node, 1);
    }

    /** Whether the first method that the node has now is the one that said "on", be that of its power or its key. */
    boolean saidOn(FencePolicy policy, NodeName node) {
        return policy.node(node).filter(one -> one.firstMethod().equals(methods.get(node))).isPresent();
    }
}
