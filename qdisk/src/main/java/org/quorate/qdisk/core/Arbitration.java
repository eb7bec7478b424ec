package org.quorate.qdisk.core;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.NodeId;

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
            .thenComparing(Rank::failedTurn, Comparator.reverseOrder()).thenComparing(Rank::quorateSoFar)
            .thenComparingInt(Rank::score).thenComparingInt(Rank::votes).thenComparingInt(Rank::services);

    private record Rank(boolean reachesQuorum, int failedTurn, boolean quorateSoFar, int score, int votes,
            int services) {}

    /** Whether this node is the one to bid: of the best partition, and the first of its equals. */
    boolean shouldBid() {
        var ownRank = rank(own, partition());
        var firstOfEquals = Comparator.comparingInt(this::servicesToFollow)
                .thenComparing(StatusBlock::node, Comparator.reverseOrder());
        return !isQuorateElsewhere() && nextInTurn().isEmpty() && candidates.stream()
                .filter(other -> !isQuorateWithout(other.network().partition()))
                .noneMatch(other -> {
                    int order = BETTER.compare(rank(other, partitionOf(other)), ownRank);
                    return order > 0 || order == 0 && firstOfEquals.compare(other, own) > 0;
                });
    }

    /**
     * A member that runs more services than this node, and so should be master before there is a split. Only a
     * partition that is quorate without the disk can afford the election.
     */
    Optional<StatusBlock> betterMaster() {
        boolean whole = partition().equals(own.network().quorate()) && !needsDisk();
        return candidates.stream().filter(other -> whole && other.network().quorate().equals(partition())
                && partitionOf(other).equals(partition()) && servicesToFollow(other) > servicesToFollow(own))
                .findFirst();
    }

    /** The nodes of separate partitions that would be quorate in place of this one if they had the disk's votes. */
    Stream<StatusBlock> contenders() {
        return candidates.stream().filter(other -> allStatePrecedence() && needsDisk()
                && !other.network().partition().overlaps(partition())
                && rank(other, partitionOf(other)).reachesQuorum());
    }

    /** A contender whose turn to fence has come, because this partition has failed more recently. */
    Optional<StatusBlock> nextInTurn() {
        return contenders().filter(other -> failedTurnOf(partitionOf(other)) < failedTurnOf(partition())).findFirst();
    }

    /** The number of the latest turn that any node has failed in. */
    int lastFailedTurn() {
        return failedTurnOf(NodeSet.ALL);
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
        int votes = votesOf(partition);
        int score = within(partition).mapToInt(StatusBlock::score).max().orElse(0);
        int services = hasWatchdogs() ? 0 : within(partition).mapToInt(block -> precedenceOf(block).services()).sum();
        var network = speaker.network();
        return new Rank(votes + diskVotes >= network.quorum(), failedTurnOf(partition), !network.quorate().isEmpty(),
                score, votes, services);
    }

    private int votesOf(NodeSet partition) {
        return nodes.stream().filter(node -> partition.has(new NodeId(node.id()))).mapToInt(NodeConfig::votes).sum();
    }

    private boolean needsDisk() {
        return votesOf(partition()) < own.network().quorum();
    }

    private int failedTurnOf(NodeSet partition) {
        return within(partition).mapToInt(block -> precedenceOf(block).failedTurn()).max().orElse(0);
    }

    /**
     * A watchdog resets a node before an election after a split could give it the votes. So services then choose the
     * master beforehand, and do not rank the partitions.
     */
    private int servicesToFollow(StatusBlock block) {
        return hasWatchdogs() ? precedenceOf(block).services() : 0;
    }

    private boolean hasWatchdogs() {
        return withOwn(candidates).allMatch(block -> block.precedence().filter(Precedence::watchdog).isPresent());
    }

    private Precedence precedenceOf(StatusBlock block) {
        return block.precedence().filter(_ -> allStatePrecedence()).orElse(Precedence.NONE);
    }

    /** Nodes that ranked differently could both bid, or both wait, for ever. */
    private boolean allStatePrecedence() {
        return candidates.stream().allMatch(block -> block.precedence().isPresent());
    }

    private Stream<StatusBlock> within(NodeSet partition) {
        return withOwn(candidates).filter(block -> partition.has(block.node()));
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
