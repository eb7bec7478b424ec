package org.quorate.rgmanager.core.replication;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/**
 * The nodes whose copies of a service's data a forced start has given up. An agent may rate a copy by its data alone,
 * and the abandoned history may be the longer one. So such a node is no candidate until it has followed a primary.
 */
record OverruledNodes(Instances instances) {
    /** The writes that release the nodes whose agents find them fit beside a primary. */
    Stream<NodeAttribute> corrections() {
        int primary = instances.primary();
        var promotion = instances.promotion();
        return instances.nodes(node -> primary != 0 && promotion.isOverruled(node) && !promotion.isOverruled(primary)
                && instances.runs(node) && instances.fault(node).isEmpty() && promotion.isFitByScore(node)).stream()
                .map(this::release);
    }

    /** The write by which an administrator says that a node's data is good enough; empty if none is needed. */
    Optional<NodeAttribute> accepting(int node) {
        return Optional.of(release(node)).filter(_ -> instances.promotion().isOverruled(node));
    }

    private NodeAttribute release(int node) {
        return NodeAttribute.of(node, AttributeNames.overruled(instances.service()), true, Optional.empty());
    }
}
