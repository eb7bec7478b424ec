package org.quorate.api.ccs.change;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;

/**
 * The quorum now and with another cluster.conf, as cmand counts it.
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

    static QuorumOutlook of(Epoch epoch, ClusterConfig next) {
        int ofMembers = epoch.members().stream().mapToInt(Member::votes).sum();
        int device = epoch.votes() > ofMembers ? QuorumDiskConfig.of(next).map(QuorumDiskConfig::votes).orElse(0) : 0;
        int then = device + epoch.members().stream().mapToInt(member -> next.node(member.name().name())
                .map(NodeConfig::votes).orElse(member.votes())).sum();
        var names = epoch.members().stream().map(member -> member.name().name()).toList();
        return new QuorumOutlook(epoch.votes(), epoch.quorum(), then, needed(next.cman().expectedVotes(), then,
                epoch.quorum(), next.cman().twoNode(), epoch.members().size()),
                next.nodes().stream().map(NodeConfig::name).filter(name -> !names.contains(name)).toList());
    }

    /**
     * More than half of what is expected or present. Members that are quorate and lose nobody go on with half of it
     * when
     * more is expected than before, but with no less than they needed.
     *
     * @param expected votes by the other cluster.conf
     * @param present  votes then
     * @param before   the quorum now
     */
    static int needed(int expected, int present, int before, boolean twoNode, int members) {
        if (twoNode && members <= 2) {
            return 1;
        }
        int half = (present + 2) / 2;
        int most = Math.max((expected + 2) / 2, half);
        int enough = Math.max(before, Math.max((expected + 1) / 2, half));
        return present < most && present >= enough ? enough : most;
    }

    /** Whether the members would lose their quorum by the change alone. */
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
