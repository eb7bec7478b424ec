package org.quorate.api.ccs.change;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;

/**
 * The quorum now and with another cluster.conf, estimated by cmand's rules for the next votes.
 *
 * @param present     votes now
 * @param needed      votes now
 * @param presentThen votes of the same members and of the quorum device
 * @param neededThen  votes
 * @param absent      nodes of the other cluster.conf that are no members
 */
public record QuorumOutlook(int present, int needed, int presentThen, int neededThen, List<String> absent) {
    public QuorumOutlook {
        absent = List.copyOf(absent);
    }

    static QuorumOutlook of(Epoch epoch, ClusterConfig now, ClusterConfig next) {
        var names = epoch.members().stream().map(member -> member.name().name()).toList();
        boolean diskPresent = epoch.votes() > epoch.members().stream().mapToInt(Member::votes).sum();
        int then = (diskPresent ? diskVotes(next) : 0) + epoch.members().stream().mapToInt(member ->
                next.node(member.name().name()).map(NodeConfig::votes).orElse(member.votes())).sum();
        int missing = missingThen(epoch, now, next, names, diskPresent);
        if (next.cman().lastNodeStanding() && diskVotes(next) == 0 && names.size() > 2 && (then + missing) % 2 == 0) {
            // The lowest id gets one more vote.
            then++;
        }
        int needed = next.cman().twoNode() && names.size() <= 2 ? 1 : (then + missing) / 2 + 1;
        return new QuorumOutlook(epoch.votes(), epoch.quorum(), then, needed,
                next.nodes().stream().map(NodeConfig::name).filter(name -> !names.contains(name)).toList());
    }

    /**
     * The votes that will count and not be present. Added nodes have none until they join, and votes that were taken
     * away stay away. An epoch does not say whose those are, so this takes the most that its quorum allows.
     */
    private static int missingThen(Epoch epoch, ClusterConfig now, ClusterConfig next, List<String> members,
            boolean diskPresent) {
        int missingNow = Math.max(0, 2 * epoch.quorum() - 1 - epoch.votes());
        int diskThen = diskPresent ? 0 : diskVotes(next);
        int configured = diskThen + spareVotes(next);
        int raised = Math.max(0, diskThen - diskVotes(now)) + Math.max(0, spareVotes(next) - spareVotes(now));
        for (var node : now.nodes()) {
            if (!members.contains(node.name()) && missingNow > 0) {
                int votes = next.node(node.name()).map(NodeConfig::votes).orElse(0);
                configured += votes;
                raised += Math.max(0, votes - node.votes());
            }
        }
        return Math.min(configured, missingNow + raised);
    }

    static int diskVotes(ClusterConfig config) {
        return QuorumDiskConfig.of(config).map(QuorumDiskConfig::votes).orElse(0);
    }

    /** The expected votes that nobody has. */
    private static int spareVotes(ClusterConfig config) {
        return Math.max(0, config.cman().expectedVotes() - diskVotes(config)
                - config.nodes().stream().mapToInt(NodeConfig::votes).sum());
    }

    /** Whether the new votes would dissolve the quorum. cmand then keeps the old ones until they no longer would. */
    public boolean dissolves() {
        return present >= needed && presentThen < neededThen;
    }

    /** Whether anything changes. */
    public boolean changes() {
        return present != presentThen || needed != neededThen;
    }

    /** As a person reads it. */
    public String line() {
        return "Quorum: " + present + " votes present, " + needed + " needed; then " + presentThen + " present, "
                + neededThen + " needed" + (absent.isEmpty() ? "" : "; absent: " + absent.stream()
                .collect(Collectors.joining(", ")));
    }
}
