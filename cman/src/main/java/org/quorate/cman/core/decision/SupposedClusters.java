package org.quorate.cman.core.decision;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.votes.PredictionVotes;
import org.quorate.votes.QuorumModel;
import org.quorate.votes.Voters;

/** The voting rules as predictions use them. cmand itself never does. */
public final class SupposedClusters implements QuorumModel {
    /** For the service loader. */
    public SupposedClusters() {}

    @Override
    public Voters started(ClusterConfig config) {
        return SupposedCluster.decided(new SupposedReports(config, 1, config.nodes(), List.copyOf(config.nodeNames()),
                VotingHistory.BLANK));
    }

    @Override
    public Voters running(ClusterConfig config, CmanReply.Status status, String records) {
        var epoch = status.present();
        var members = epoch.members().stream().map(member -> new NodeConfig(member.name().name(),
                member.id().number(), config.node(member.name().name()).map(NodeConfig::votes).orElse(member.votes()),
                1, Optional.empty(), Optional.empty(), List.of(), List.of())).toList();
        var withDisk = epoch.members().stream()
                .filter(member -> status.deviceVotes() > 0 && member.isIn(CmanRequest.LeaseDevice.GROUP))
                .map(member -> member.name().name()).toList();
        var blank = new SupposedReports(config, config.version(), members, withDisk, VotingHistory.BLANK);
        var reports = VotingText.parse(records).flatMap(VotingHistory::last).map(last -> blank.keeping(
                new VotingRecord(last.number(), last.votes(), blank.all().stream().map(NodeReport::start).toList(),
                        last.victims(), last.watchdogs()))).orElse(blank);
        return new SupposedCluster(reports, new PredictionVotes(epoch.quorate(), epoch.votes(), epoch.quorum()),
                epoch.takeover().underWay());
    }
}
