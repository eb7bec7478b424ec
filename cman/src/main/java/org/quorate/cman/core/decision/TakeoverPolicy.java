package org.quorate.cman.core.decision;

import java.util.Map;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/**
 * Which partition should take over. {@link ColdStartRule} has the last word, so the only harm of a wrong choice here is
 * a healthy node that is switched off.
 */
final class TakeoverPolicy {
    private TakeoverPolicy() {}

    /** The first row that fits a partition which cannot go on by its records. */
    static Takeover.Kind of(Partition partition) {
        boolean alone = partition.members().size() == 1;
        boolean configured = partition.configuredQuorum().reached();
        if (partition.isOrdered()) {
            return Takeover.Kind.ORDERED;
        } else if (alone && partition.isWarm() && isLastOfTwo(partition)) {
            return Takeover.Kind.RACE;
        } else if (alone && partition.isTwoNode()) {
            return Takeover.Kind.WAITING;
        } else if (configured && (partition.isComplete() || partition.history().formed().isEmpty())) {
            return partition.settings().startsCold() && !partition.isMajorityOfFile() ? Takeover.Kind.ORDERED
                    : Takeover.Kind.STARTUP;
        } else if (configured && (expectsTooFew(partition) || hasMajorityWithDevice(partition))) {
            return Takeover.Kind.STARTUP;
        }
        // With only one of the two majorities, partitions that reboot each other would take turns without end.
        return partition.hasMajority() || configured && partition.isMajorityOfFile() && outvotesAbsent(partition)
                ? Takeover.Kind.WAITING : Takeover.Kind.NONE;
    }

    /** Whether two nodes have all votes, and the other cannot go on without a takeover either. */
    private static boolean isLastOfTwo(Partition partition) {
        return (partition.isTwoNode() || partition.isLastNodeStanding()) && partition.hasHalfOfTwoVoters();
    }

    /** Whether starting nodes are told to expect fewer votes than cluster.conf gives. */
    private static boolean expectsTooFew(Partition partition) {
        return partition.expected() < partition.settings().sum()
                && partition.members().stream().allMatch(node -> node.voting().recordedIn() == 0);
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
