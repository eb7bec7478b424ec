package org.quorate.cman.core.decision;

import java.util.List;
import java.util.TreeMap;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.quorum.QuorumWait;
import org.quorate.cman.core.quorum.Tally;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/** The figures that the daemons and commands get for an epoch. */
final class Tallies {
    private Tallies() {}

    /** Members that act with these votes. */
    static Tally quorate(Partition partition, VoteTable votes) {
        return of(partition, votes, partition.names(), true, QuorumWait.NONE, false);
    }

    /** Members without quorum, by the first record of which they lack a majority. */
    static Tally inquorate(Partition partition, Takeover.Kind kind) {
        var history = partition.history();
        var voters = partition.voters();
        var waits = ColdStartRule.waitsForAll(partition) ? QuorumWait.ALL_NODES
                : kind == Takeover.Kind.WAITING ? QuorumWait.ABSENT_NODES : QuorumWait.NONE;
        var quorum = partition.configuredQuorum();
        boolean standsBy = partition.device() == 0;
        if (history.formed().isEmpty() || partition.isTwoNode()) {
            var own = new TreeMap<NodeId, Integer>();
            partition.members().forEach(node -> own.put(node.id(), node.voting().settings().own()));
            return new Tally(own, quorum, partition.expected(), partition.device(), false, waits,
                    standsBy && quorum.present() + partition.settings().disk() >= quorum.needed());
        }
        var record = history.all()
                .filter(one -> !one.votes().isMajority(one.counted(voters), partition.diskRemembers()))
                .findFirst().or(history::last).orElseThrow();
        return of(partition, record.votes(), record.counted(voters), false, waits,
                standsBy && history.hasMajority(voters, true));
    }

    private static Tally of(Partition partition, VoteTable votes, List<NodeName> counted, boolean quorate,
            QuorumWait waits, boolean needsDisk) {
        var members = new TreeMap<NodeId, Integer>();
        partition.members().forEach(node ->
                members.put(node.id(), counted.contains(node.name()) ? votes.of(node.name()) : 0));
        int device = partition.diskMaster().isPresent() ? votes.disk() : partition.device();
        int present = votes.of(counted, false) + Math.max(device, 0);
        // One of two nodes is shown as enough, since it would take over.
        boolean twoNode = partition.isTwoNode() && votes.hasTwoVotersAtMost();
        return new Tally(members, new Quorum(twoNode ? 1 : votes.quorum(), present), twoNode ? 1 : votes.expected(),
                device, quorate, waits, needsDisk);
    }
}
