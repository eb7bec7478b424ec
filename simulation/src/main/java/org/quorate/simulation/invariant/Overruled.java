package org.quorate.simulation.invariant;

import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** Nodes that may be quorate only by an administrator's command, and those that have joined them since. */
final class Overruled {
    private final Set<Start> starts = new HashSet<>();
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();

    private record Start(NodeId id, long incarnation) {}

    void on(WorldEvent happening) {
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            present.put(node, epoch);
            if (has(epoch)) {
                add(epoch);
            }
        } else if (happening instanceof WorldEvent.QuorumOverruled(var node)) {
            add(present.getOrDefault(node, Epoch.NONE));
        }
    }

    private void add(Epoch epoch) {
        epoch.members().forEach(one -> starts.add(new Start(one.id(), one.incarnation())));
    }

    boolean has(Epoch epoch) {
        return epoch.members().stream().anyMatch(one -> starts.contains(new Start(one.id(), one.incarnation())));
    }
}
