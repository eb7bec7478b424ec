package org.quorate.config.edit;

import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.Element;

/**
 * The node ids of a cluster.conf while nodes are added or removed. In a file without any {@code nodeid}, a node's id
 * is its position, so the ids are written down before the list changes.
 */
public final class NodeIds {
    private NodeIds() {}

    /** Whether a node has this id, written or by its position. */
    public static boolean isTaken(ClusterEdit edit, int id) {
        return ClusterConfig.despiteErrors(edit.root()).node(id).isPresent();
    }

    /** Writes the ids that only follow from positions, except into the nodes that this edit removes. */
    public static void makePermanent(ClusterEdit edit, Element... removed) {
        List<NodeConfig> nodes = ClusterConfig.despiteErrors(edit.root()).nodes();
        List<Element> elements = edit.root().child("clusternodes").map(all -> all.all("clusternode")).orElse(List.of());
        for (int i = 0; i < nodes.size(); i++) {
            Element element = elements.get(i);
            if (nodes.get(i).hasId() && element.attribute("nodeid").isEmpty() && !List.of(removed).contains(element)) {
                edit.set(element, "nodeid", Integer.toString(nodes.get(i).id()));
            }
        }
    }
}
