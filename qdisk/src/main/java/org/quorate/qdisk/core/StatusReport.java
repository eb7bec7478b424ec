package org.quorate.qdisk.core;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The content of the status file.
 *
 * @param own      this node's block
 * @param others   the blocks of the other nodes that are alive
 * @param minScore the score that a node needs
 */
public record StatusReport(StatusBlock own, List<StatusBlock> others, int minScore) {
    /** The text in the format of qdisk(5). */
    public String text(String timeStamp) {
        var master = all().filter(block -> block.state() == DiskState.MASTER).findFirst();
        return "Time Stamp: " + timeStamp
                + "\nNode ID: " + own.node()
                + "\nScore: " + own.score() + "/" + own.maxScore() + " (Minimum required = " + minScore + ")"
                + "\nCurrent state: " + own.state().word()
                + "\nInitializing Set: " + nodes(block -> block.state() == DiskState.INITIALIZING)
                + "\nVisible Set: " + nodes(block -> block.state().isFit())
                + "\nMaster Node ID: " + master.map(block -> block.node().toString()).orElse("(none)")
                + "\nQuorate Set: " + master.map(StatusBlock::granted).orElse(NodeSet.EMPTY) + "\n";
    }

    private NodeSet nodes(Predicate<StatusBlock> wanted) {
        return NodeSet.of(all().filter(wanted).map(StatusBlock::node).toList());
    }

    private Stream<StatusBlock> all() {
        return Stream.concat(Stream.of(own), others.stream());
    }
}
