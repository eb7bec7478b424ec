package org.quorate.ccsd.nodeagent.event;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The nodes with which this one exchanges events.
 *
 * @param configured all nodes of cluster.conf, in its order
 * @param members    the members whose ccsd runs; none while this node is no member
 */
public record EventNodes(String self, Supplier<List<String>> configured, Supplier<List<String>> members) {
    private static final int NEIGHBOURS = 2;

    /** All other nodes, beginning with the one behind this node. */
    List<String> others() {
        var all = configured.get();
        int own = all.indexOf(self);
        var others = new ArrayList<>(all.subList(own + 1, all.size()));
        others.addAll(all.subList(0, Math.max(0, own)));
        return others;
    }

    /** The next few members. A node whose cmand has just ended knows of none, and takes the next nodes. */
    List<String> neighbours() {
        var present = members.get();
        return others().stream().filter(node -> present.isEmpty() || present.contains(node)).limit(NEIGHBOURS).toList();
    }
}
