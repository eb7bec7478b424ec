package org.quorate.cman.core.decision;

import java.util.Map;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Takeover;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.VotingRecord;

/** Which partition may take over. The only harm of a wrong choice is a healthy node that is switched off. */
final class TakeoverPolicy {
    private TakeoverPolicy() {}

    /** The first row that fits a partition which cannot go on by its records. */
    static Takeover.Kind of(Partition partition) {
        boolean alone = partition.members().size() == 1;
        boolean configured = partition.configuredQuorum().reached();
        if (partition.isOverridden() || partition.takeover().kind() == Takeover.Kind.ORDERED) {
            return Takeover.Kind.ORDERED;
        } else if (waitsForAll(partition)) {
            return Takeover.Kind.NONE;
        } else if (alone && partition.isWarm() && isLastOfTwo(partition)) {
            return Takeover.Kind.RACE;
        } else if (alone && partition.isTwoNode()) {
            return Takeover.Kind.WAITING;
        } else if (configured && (isComplete(partition) || partition.history().formed().isEmpty())) {
            return partition.settings().startsCold() && !isMajorityOfFile(partition) ? Takeover.Kind.ORDERED
                    : Takeover.Kind.STARTUP;
        } else if (partition.settings().startsCold() && !partition.hasMajority()) {
            // The nodes with the majority could start again later, and would then fence nobody.
            return Takeover.Kind.NONE;
        } else if (configured && (expectsTooFew(partition) || hasMajorityWithDevice(partition))) {
            return Takeover.Kind.STARTUP;
        }
        // With only one of the two majorities, partitions that reboot each other would take turns without end.
        return partition.hasMajority() || configured && isMajorityOfFile(partition) && outvotesAbsent(partition)
                ? Takeover.Kind.WAITING : Takeover.Kind.NONE;
    }

    /** Whether rule 3 is skipped. That is safe only where no minority takes over by itself. */
    static boolean startsClean(Partition partition) {
        return partition.settings().startsCold() && !partition.isTwoNode() && !waitsForAll(partition)
                && partition.expected() / 2 >= partition.settings().sum() / 2;
    }

    /**
     * Whether overridden nodes must stay off, because they could start again as a cluster of their own. They would then
     * undo the order by fencing the members; where rule 3 is skipped, they would not even fence them.
     */
    static boolean overrideLeavesOff(Partition partition) {
        var settings = partition.settings();
        int absent = settings.nodes().stream().filter(node -> !partition.names().contains(node.name()))
                .mapToInt(node -> node.votes()).sum();
        return !partition.isTwoNode() && (settings.startsCold() || 2 * absent > settings.sum());
    }

    static boolean waitsForAll(Partition partition) {
        return partition.members().stream().anyMatch(NodeReport::waitForAll)
                && partition.members().stream().noneMatch(NodeReport::formed) && !isComplete(partition);
    }

    private static boolean isComplete(Partition partition) {
        return partition.settings().nodes().stream().allMatch(node -> partition.names().contains(node.name()));
    }

    /** Whether two nodes have all votes, and the other cannot go on without a takeover either. */
    private static boolean isLastOfTwo(Partition partition) {
        return (partition.isTwoNode() || partition.isLastNodeStanding())
                && partition.history().all().map(VotingRecord::votes).allMatch(votes -> votes.hasTwoVotersAtMost()
                        && 2 * votes.of(partition.names(), false) >= votes.total());
    }

    /** Whether starting nodes are told to expect fewer votes than cluster.conf gives. */
    private static boolean expectsTooFew(Partition partition) {
        return partition.expected() < partition.settings().sum()
                && partition.members().stream().allMatch(node -> node.voting().recordedIn() == 0);
    }

    private static boolean isMajorityOfFile(Partition partition) {
        return 2 * partition.configuredQuorum().present() > partition.settings().sum();
    }

    /**
     * Whether the members lack only votes of their own, as after {@code leave remove}. An administrator who has given
     * the absent nodes most votes does not want a cluster without them, whatever a fence device says.
     */
    private static boolean outvotesAbsent(Partition partition) {
        return partition.history().all().allMatch(record -> partition.configuredQuorum().present()
                > record.votes().nodes().entrySet().stream()
                        .filter(node -> !partition.names().contains(new NodeName(node.getKey())))
                        .mapToInt(Map.Entry::getValue).sum());
    }

    /** A device that has no record, or cannot store one, still gives its votes to one partition only. */
    private static boolean hasMajorityWithDevice(Partition partition) {
        int device = Math.max(partition.device(), 0);
        return partition.hasMajority() || device > 0 && !partition.diskRemembers() && partition.history().all()
                .allMatch(record -> record.votes().of(record.counted(partition.voters()), false) + device
                        >= record.votes().quorum());
    }
}
