package org.quorate.qdisk.core;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.cman.NodeId;
import org.quorate.config.NodeConfig;

/**
 * The choice of the partition that should have the disk's votes, from one read of the disk. Nodes may disagree about
 * it for a cycle; that only one of them holds the votes is ensured by {@link Election}.
 *
 * @param own        this node's block as it would be written now
 * @param others     the blocks of the other nodes whose word on their quorum still holds
 * @param candidates those of them that could be master
 * @param nodes      the configured nodes, for their votes
 * @param diskVotes  the disk's votes
 */
record Arbitration(StatusBlock own, List<StatusBlock> others, List<StatusBlock> candidates, List<NodeConfig> nodes,
        int diskVotes) {
    private static final Comparator<Rank> BETTER = Comparator.comparing(Rank::reachesQuorum)
            .thenComparing(Rank::quorateSoFar).thenComparingInt(Rank::score).thenComparingInt(Rank::votes);

    private record Rank(boolean reachesQuorum, boolean quorateSoFar, int score, int votes) {}

    /** Whether this node is the one to bid: of the best partition, and the lowest node id among equals. */
    boolean shouldBid() {
        var ownRank = rank(own, partition());
        return !isQuorateElsewhere() && candidates.stream()
                .filter(other -> !isQuorateWithout(other.network().partition()))
                .noneMatch(other -> {
                    int order = BETTER.compare(rank(other, partitionOf(other)), ownRank);
                    return order > 0 || order == 0 && other.node().compareTo(own.node()) < 0;
                });
    }

    /** Whether a partition that shares no node with this one is quorate. */
    boolean isQuorateElsewhere() {
        return isQuorateWithout(partition());
    }

    /** A node that has reported a separate and better partition. */
    Optional<StatusBlock> betterRival() {
        return rivals().filter(other -> !other.network().partition().overlaps(partition())).findFirst();
    }

    /** Whether the nodes outside this partition could still turn out to form a better one. */
    boolean isOpen() {
        return rivals().findAny().isPresent();
    }

    private Stream<StatusBlock> rivals() {
        return candidates.stream().filter(other -> !partition().has(other.node())).filter(other -> {
            var theirs = partitionOf(other).without(partition());
            return !isQuorateWithout(theirs) && BETTER.compare(rank(other, theirs), rank(own, partition())) > 0;
        });
    }

    private boolean isQuorateWithout(NodeSet partition) {
        return withOwn(others).map(block -> block.network().quorate())
                .anyMatch(quorate -> !quorate.isEmpty() && !quorate.overlaps(partition));
    }

    private Rank rank(StatusBlock speaker, NodeSet partition) {
        int votes = nodes.stream().filter(node -> partition.has(new NodeId(node.id())))
                .mapToInt(NodeConfig::votes).sum();
        int score = withOwn(candidates).filter(block -> partition.has(block.node()))
                .mapToInt(StatusBlock::score).max().orElse(0);
        var network = speaker.network();
        return new Rank(votes + diskVotes >= network.quorum(), !network.quorate().isEmpty(), score, votes);
    }

    private NodeSet partition() {
        return partitionOf(own);
    }

    /**
     * A node's partition without the nodes that say that they have lost it. A node that is not heard still hears all
     * others, and would otherwise outrank them with their own votes.
     */
    private NodeSet partitionOf(StatusBlock speaker) {
        var lostIt = withOwn(candidates).filter(block -> !block.node().equals(speaker.node())
                && !block.network().partition().has(speaker.node())).map(StatusBlock::node).toList();
        return speaker.network().partition().without(NodeSet.of(lostIt));
    }

    private Stream<StatusBlock> withOwn(List<StatusBlock> blocks) {
        return Stream.concat(Stream.of(own), blocks.stream());
    }
}
