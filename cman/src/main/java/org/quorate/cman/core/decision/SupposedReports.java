package org.quorate.cman.core.decision;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * The reports of members that have been running together, and have no news.
 *
 * @param version  grows with each supposed update, since a draft may keep its config_version
 * @param withDisk the nodes that could be the master of a quorum disk
 */
record SupposedReports(ClusterConfig config, int version, List<NodeConfig> members, List<String> withDisk,
        VotingHistory history) {
    SupposedReports keeping(VotingRecord formed) {
        return new SupposedReports(config, version, members, withDisk, VotingHistory.of(formed));
    }

    SupposedReports without(List<String> nodes, boolean disk) {
        return new SupposedReports(config, version,
                members.stream().filter(node -> !nodes.contains(node.name())).toList(),
                disk ? List.of() : withDisk, history);
    }

    /** The same members with another cluster.conf. A disk that it adds has no votes yet. */
    SupposedReports reading(ClusterConfig next) {
        return new SupposedReports(next, version + 1,
                members.stream().map(node -> next.node(node.name()).orElse(node)).toList(),
                Settings.Disk.of(config).votes() == 0 ? List.of() : withDisk, history);
    }

    SupposedReports updated(ClusterConfig next) {
        var present = next.nodes().stream().filter(node -> config.node(node.name()).isEmpty()
                || members.stream().anyMatch(member -> member.name().equals(node.name()))).toList();
        boolean newDisk = Settings.Disk.of(config).votes() == 0;
        return new SupposedReports(next, version + 1, present, present.stream().map(NodeConfig::name).filter(name ->
                newDisk || withDisk.contains(name) || !withDisk.isEmpty() && config.node(name).isEmpty()).toList(),
                history);
    }

    /** In the order of their ids. */
    List<NodeReport> all() {
        return members.stream().sorted(Comparator.comparingInt(NodeConfig::id)).map(node -> of(node, List.of()))
                .toList();
    }

    /** The same after one member has said goodbye with {@code remove}, while all hold locks. */
    List<NodeReport> leavingWithVotes(String leaver) {
        var goodbye = members.stream().filter(node -> node.name().equals(leaver))
                .map(node -> FailureRecord.unknown(new NodeId(node.id()), new NodeName(leaver)).leave(1, true))
                .toList();
        return members.stream().sorted(Comparator.comparingInt(NodeConfig::id)).map(node -> of(node, goodbye)).toList();
    }

    /** A cluster that has just started is supposed to have armed its watchdogs. */
    private SelfFencing promiseOf(NodeConfig node) {
        return !history.isBlank() ? history.watchdogOf(new NodeName(node.name())) : WatchdogConfig.of(config)
                .map(one -> new SelfFencing(one.lease().toMillis(), one.timeout().toMillis())).orElse(SelfFencing.NONE);
    }

    private NodeReport of(NodeConfig node, List<FailureRecord> goodbyes) {
        var settings = Settings.of(config, node);
        boolean disk = settings.disk().votes() > 0 && withDisk.contains(node.name());
        boolean formed = !history.isBlank();
        var voting = new VotingReport(history, disk, history, settings.forVoting(), List.of(), List.of(),
                TakeoverState.NONE, List.of(), formed ? 1 : 0, 0, 0, promiseOf(node));
        return new NodeReport(new Peer(node.name()), new NodeId(node.id()), new NodeName(node.name()), 1, config.name(),
                version, settings.expectedVotes(), settings.twoNode(), disk ? settings.disk().votes() : -1, formed,
                !goodbyes.isEmpty(), formed, 1, 1, List.of(), 1, new TreeMap<>(), List.of(), 1, goodbyes,
                NodeReport.RULES, config.cman().waitForAll(), voting);
    }
}
