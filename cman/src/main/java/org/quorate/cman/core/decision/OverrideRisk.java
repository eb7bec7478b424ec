package org.quorate.cman.core.decision;

import java.util.List;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.NodeName;

/**
 * The risk that absent nodes undo a takeover by a minority. They never hear of it, and when they start again, they
 * cannot tell the members' silence from their death. Nothing here decides about quorum: it serves warnings.
 */
final class OverrideRisk {

    private OverrideRisk() {}

    /** The nodes that a takeover by these members would leave out; empty unless they could start by themselves. */
    static List<NodeName> leftOut(Partition partition) {
        var impatient = partition.absent().stream().filter(node -> !waitsForAll(node, partition)).toList();
        return couldStart(impatient, partition) ? partition.absent().stream().map(ConfiguredNode::name).toList()
                : List.of();
    }

    /**
     * Whether overridden nodes stay off after their fencing. That costs nothing but a visit, so it does not rely on
     * their records or settings as {@link #leftOut} does.
     */
    static boolean leavesOff(Partition partition) {
        return !partition.isTwoNode()
                && (partition.settings().startsCold() || isMajorityOfFile(partition.absent(), partition));
    }

    static Exclusion.Harm harm(Partition partition) {
        return partition.settings().startsCold() ? Exclusion.Harm.RUN_TWICE : Exclusion.Harm.TAKE_OVER;
    }

    /** One of two nodes takes over after a long wait whether or not there was an override; that is two_node's price. */
    private static boolean couldStart(List<ConfiguredNode> nodes, Partition partition) {
        var history = partition.history();
        boolean ofFile = isMajorityOfFile(nodes, partition);
        boolean ofRecords = history.isBlank() ? ofFile
                : history.all().anyMatch(record -> ColdStartRule.isMajority(nodes, record.votes(), partition));
        return !partition.isTwoNode() && ofRecords && (ofFile || partition.settings().startsCold());
    }

    /** The members' cluster.conf says something about an absent node only if it has formed a record under that file. */
    private static boolean waitsForAll(ConfiguredNode node, Partition partition) {
        return partition.settings().waitForAll() && partition.history().formed().stream().anyMatch(record ->
                record.votes().source() == partition.source()
                        && record.members().stream().anyMatch(member -> member.name().equals(node.name())));
    }

    /** A quorum disk that the members lack may come back to the others. */
    private static boolean isMajorityOfFile(List<ConfiguredNode> nodes, Partition partition) {
        int disk = partition.diskMaster().isEmpty() ? partition.settings().disk() : 0;
        return !nodes.isEmpty()
                && 2 * (nodes.stream().mapToInt(ConfiguredNode::votes).sum() + disk) > partition.settings().sum();
    }
}
