package org.quorate.simulation.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.time.Chance;

/** Edits of the nodes of a cluster.conf: one is removed or added, or gets other votes, or two swap their ids. */
public final class NodeChanges {
    private static final int FEWEST_NODES = 3;

    private NodeChanges() {}

    private record Node(String name, int id, int votes) {
        String xml() {
            return "<clusternode name='" + name + "' nodeid='" + id + "' votes='" + votes + "'><fence>"
                    + "<method name='power'><device name='pdu' port='" + name + "'/></method></fence></clusternode>";
        }
    }

    /** The document with the nodes of another configuration. */
    public static String withNodesOf(ClusterConfig config, String document) {
        return with(nodes(config), document);
    }

    /**
     * The document with the nodes that are in force, after one edit. Ids that were swapped are put back.
     *
     * @param first names all machines
     */
    public static String edited(ClusterConfig first, ClusterConfig inForce, String document, Chance chance) {
        var nodes = nodes(inForce);
        nodes.replaceAll(node -> new Node(node.name(), first.node(node.name()).orElseThrow().id(), node.votes()));
        var absent = nodes(first).stream().filter(node -> inForce.node(node.name()).isEmpty()).toList();
        int at = chance.between(0, nodes.size() - 1);
        var one = nodes.get(at);
        int kind = chance.between(1, 7);
        if (kind <= 3 && nodes.size() > FEWEST_NODES) {
            nodes.remove(at);
        } else if (kind <= 5 && !absent.isEmpty()) {
            nodes.add(chance.oneOf(absent));
        } else if (kind <= 6) {
            nodes.set(at, new Node(one.name(), one.id(), one.votes() == 1 ? 2 : 1));
        } else {
            int next = (at + 1) % nodes.size();
            var other = nodes.get(next);
            nodes.set(at, new Node(one.name(), other.id(), one.votes()));
            nodes.set(next, new Node(other.name(), one.id(), other.votes()));
        }
        return with(nodes, document);
    }

    /** The document with the first ids again, and with one of the nodes that were removed. */
    public static String restored(ClusterConfig first, ClusterConfig inForce, String document) {
        var nodes = nodes(inForce);
        nodes.replaceAll(node -> new Node(node.name(), first.node(node.name()).orElseThrow().id(), node.votes()));
        nodes(first).stream().filter(node -> inForce.node(node.name()).isEmpty()).findFirst().ifPresent(nodes::add);
        return with(nodes, document);
    }

    private static List<Node> nodes(ClusterConfig config) {
        return config.nodes().stream().map(node -> new Node(node.name(), node.id(), node.votes()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String with(List<Node> nodes, String document) {
        return document.replaceFirst("(?s)<clusternodes>.*</clusternodes>",
                nodes.stream().map(Node::xml).collect(Collectors.joining("\n", "<clusternodes>", "</clusternodes>")));
    }
}
