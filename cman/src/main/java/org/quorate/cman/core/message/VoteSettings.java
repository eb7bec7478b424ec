package org.quorate.cman.core.message;

import java.util.Collection;
import java.util.List;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * The settings of one node that decide about votes.
 *
 * @param nodes            those of its cluster.conf, in the order of their ids
 * @param disk             the votes of the quorum disk
 * @param own              its own votes, which {@code cman_tool join -v} may have set
 * @param expected         the votes that it expects, which {@code cman_tool join -e} may have set
 * @param cleanStart       whether a majority may start without switching off all absent nodes
 * @param lastNodeStanding whether nodes that left or are fenced lose their votes
 * @param reliesOnWatchdog whether some node has only its watchdog, so that no takeover could switch it off
 * @param waitForAll       whether that cluster.conf has wait_for_all, which a node reads only when it starts
 */
public record VoteSettings(List<ConfiguredNode> nodes, int disk, int own, int expected, boolean cleanStart,
        boolean lastNodeStanding, boolean reliesOnWatchdog, boolean waitForAll) implements Positional {

    public VoteSettings {
        nodes = List.copyOf(nodes);
    }

    /** Whether a majority of the records may go on although all its members have restarted. */
    public boolean startsCold() {
        return cleanStart || reliesOnWatchdog;
    }

    /** Whether these nodes have more than half of all votes, with those of the disk if it is with them. */
    public boolean isMajority(Collection<NodeName> present, boolean withDisk) {
        int votes = nodes.stream().filter(node -> present.contains(node.name())).mapToInt(ConfiguredNode::votes).sum();
        return 2 * (votes + (withDisk ? disk : 0)) > sum();
    }

    /** The votes of all nodes and the disk. */
    public int sum() {
        return nodes.stream().mapToInt(ConfiguredNode::votes).sum() + disk;
    }
}
