package org.quorate.rgmanager.crm;

import java.util.List;
import java.util.Optional;

/**
 * The state of the cluster that agents can ask for.
 *
 * @param self       this node's name
 * @param nodes      all nodes of cluster.conf
 * @param attributes one node and name may have both a reboot value and a forever value
 * @param instances  the running instances of all resources of services with instances
 */
public record Snapshot(String self, boolean quorate, List<Node> nodes, List<Attribute> attributes,
        List<Instance> instances) {
    public Snapshot {
        nodes = List.copyOf(nodes);
        attributes = List.copyOf(attributes);
        instances = List.copyOf(instances);
    }

    /** A node of cluster.conf. */
    public record Node(int id, String name, boolean online) {}

    /**
     * The value of an attribute.
     *
     * @param node "" for the one value of the cluster
     */
    public record Attribute(String node, String name, boolean forever, String value) {}

    /**
     * A resource on one node.
     *
     * @param agent in the form {@code ocf:heartbeat:pgsql}
     */
    public record Instance(String resource, String agent, String node, boolean promoted, boolean failed) {}

    /** The node of that name, in any case: pgsql converts names to lower case. */
    Node node(String name) throws Refusal {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst()
                .or(() -> nodes.stream().filter(node -> node.name().equalsIgnoreCase(name)).findFirst())
                .orElseThrow(() -> new Refusal(Answer.NO_SUCH, "cluster.conf has no node " + name));
    }

    /** The value of an attribute with this lifetime. */
    public Optional<String> value(String node, String name, boolean forever) {
        return attributes.stream()
                .filter(one -> one.node().equals(node) && one.name().equals(name) && one.forever() == forever)
                .map(Attribute::value).findFirst();
    }
}
