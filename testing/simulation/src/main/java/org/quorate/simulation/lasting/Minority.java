package org.quorate.simulation.lasting;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.time.Chance;

/** The nodes that break for good: so few that the others are quorate without them. */
public final class Minority {
    private final Chance chance;
    private final List<Defect> kinds;
    private final SortedMap<NodeId, Defect> broken = new TreeMap<>();

    /** Chance draws which nodes break, and how. */
    public Minority(Chance chance, List<Defect> kinds) {
        this.chance = chance;
        this.kinds = List.copyOf(kinds);
    }

    /** They break now. */
    public void breakDown(Site site) {
        site.group().judgeSilenceLocally();
        var whole = new ArrayList<>(site.nodes());
        int most = site.config().cman().twoNode() ? 1 : (whole.size() - 1) / 2;
        int many = chance.between(1, Math.max(1, most));
        for (int i = 0; i < many; i++) {
            var node = chance.oneOf(whole);
            whole.remove(node);
            var defect = chance.oneOf(kinds);
            if (defect == Defect.NO_LOCK_TRAFFIC && site.nodes().size() == 2) {
                // A firewall between two nodes looks the same from both, and the higher id has to go.
                node = site.nodes().getLast();
            }
            broken.put(node.machine().id(), defect);
            defect.begin(site, node, chance);
        }
    }

    /** The nodes that nothing ails. */
    List<SimulatedNode> others(Site site) {
        return site.nodes().stream().filter(node -> !broken.containsKey(node.machine().id())).toList();
    }

    /** Nodes on which services are of use to people. */
    List<SimulatedNode> serving(Site site) {
        return site.nodes().stream().filter(node -> node.machine().isOn() && !node.machine().isPaused())
                .filter(node -> !broken.containsKey(node.machine().id())
                        || broken.get(node.machine().id()).serves()).toList();
    }

    @Override
    public String toString() {
        return broken.toString();
    }
}
