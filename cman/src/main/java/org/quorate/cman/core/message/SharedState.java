package org.quorate.cman.core.message;

import java.util.List;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.protocol.cman.NodeName;

/** The parts of a report that grow with the number of nodes. The members of one epoch hold the same. */
public record SharedState(List<Start> lastMembers, List<FailureRecord> standings, VotingHistory history,
        List<ConfiguredNode> nodes, TakeoverState takeover, List<NodeName> tookOverWith) {
    /** What stands in their place in a summary. */
    public static final SharedState NONE =
            new SharedState(List.of(), List.of(), VotingHistory.BLANK, List.of(), TakeoverState.NONE, List.of());

    public static SharedState of(NodeReport node) {
        var voting = node.voting();
        return new SharedState(node.lastMembers(), node.standings(), voting.history(), voting.settings().nodes(),
                voting.takeover(), voting.tookOverWith());
    }

    /** The same report with these parts. */
    public CmanMessage.Info into(CmanMessage.Info info) {
        var node = info.node();
        return new CmanMessage.Info(info.view(), info.round(), new NodeReport(node.peer(), node.id(), node.name(),
                node.incarnation(), node.cluster(), node.configVersion(), node.expected(), node.twoNode(),
                node.deviceVotes(), node.formed(), node.stateful(), node.quorate(), node.seen(), node.last(),
                lastMembers, node.since(), node.groups(), node.addresses(), node.joinedAtMillis(), standings,
                node.rules(), node.waitForAll(), into(node.voting())), info.complaints());
    }

    private VotingReport into(VotingReport voting) {
        var own = voting.settings();
        var settings = new VoteSettings(nodes, own.disk(), own.own(), own.expected(), own.cleanStart(),
                own.lastNodeStanding(), own.reliesOnWatchdog(), own.waitForAll());
        return new VotingReport(history, voting.diskStores(), voting.disk(), settings, voting.fencings(),
                voting.orders(), takeover, tookOverWith, voting.recordedIn(), voting.unrecordedIn(), voting.services(),
                voting.watchdog(), voting.keepers(), voting.dormant(), voting.hasCutRival(), voting.raceMillis(),
                voting.heedsFencing());
    }
}
