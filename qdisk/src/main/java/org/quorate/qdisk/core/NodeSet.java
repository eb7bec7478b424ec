package org.quorate.qdisk.core;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.NodeId;

/**
 * A set of the node ids that a quorum disk has room for.
 *
 * @param bits bit n - 1 stands for node n
 */
public record NodeSet(int bits) {
    /** No node. */
    public static final NodeSet EMPTY = new NodeSet(0);
    /** Every node that has a status block. */
    public static final NodeSet ALL = new NodeSet((1 << QuorumDiskConfig.MAX_NODES) - 1);

    /** The set of these nodes, without those that have no status block. */
    public static NodeSet of(List<NodeId> nodes) {
        int bits = 0;
        for (var node : nodes) {
            bits |= bit(node);
        }
        return new NodeSet(bits);
    }

    private static int bit(NodeId node) {
        return node.number() > QuorumDiskConfig.MAX_NODES ? 0 : 1 << node.number() - 1;
    }

    /** The nodes in ascending order. */
    public List<NodeId> ids() {
        return IntStream.rangeClosed(1, QuorumDiskConfig.MAX_NODES).mapToObj(NodeId::new).filter(this::has).toList();
    }

    boolean has(NodeId node) {
        return (bits & bit(node)) != 0;
    }

    boolean isEmpty() {
        return bits == 0;
    }

    boolean overlaps(NodeSet other) {
        return (bits & other.bits) != 0;
    }

    NodeSet without(NodeSet other) {
        return new NodeSet(bits & ~other.bits);
    }

    @Override
    public String toString() {
        return ids().stream().map(id -> id + " ").collect(Collectors.joining("", "{ ", "}"));
    }
}
