package org.quorate.simulation.model;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.decision.Decision;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.message.VoteSettings;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;

/** The participants of a configuration of the model, and the reports that they would give to {@link Decision}. */
final class ModelCluster {
    private final List<ModelNode> nodes;
    private final ModelNode witness;
    private final List<String> features;
    /** The number of the last epoch. As in a real cluster, it is far from the numbers of the records. */
    private long epoch = 1000;

    /** All have formed record 1. The features are those of {@code testing/model/switches.pml}, joined by plus signs. */
    ModelCluster(int size, String features) {
        this.features = List.of(features.split("\\+"));
        nodes = IntStream.range(0, size).mapToObj(ModelNode::new).toList();
        witness = new ModelNode(size);
        var first = new VotingRecord(1, votes(-1, 0), nodes.stream().map(ModelNode::start).toList(), List.of());
        for (var node : nodes) {
            node.store(VotingHistory.of(first));
            node.install(first);
        }
        witness.store(diskVotes() > 0 ? new VotingHistory(List.of(), List.of(first)) : VotingHistory.BLANK);
    }

    boolean has(String feature) {
        return features.contains(feature);
    }

    List<ModelNode> nodes() {
        return nodes;
    }

    List<ModelNode> nodes(int set) {
        return nodes.stream().filter(node -> node.isIn(set)).toList();
    }

    /** The nodes of a set, and the witness if it is in it. */
    List<ModelNode> participants(int set) {
        return Stream.concat(nodes.stream(), Stream.of(witness)).filter(one -> one.isIn(set)).toList();
    }

    ModelNode witness() {
        return witness;
    }

    VoteTable votes(int voters, int doubled) {
        var votes = new TreeMap<String, Integer>();
        nodes(voters).forEach(node -> votes.put(node.name().name(), node.isIn(doubled) ? 2 : 1));
        return new VoteTable(votes, witness.isIn(voters) ? diskVotes() : 0, 0, "", 0);
    }

    private int diskVotes() {
        return has("WITNESS") ? nodes.size() - 1 : 0;
    }

    /** An exchange among these participants. The owners of the lock have state. */
    Agreement meet(int met, int owners) {
        return decide(met, owners, List.of(), TakeoverState.NONE, news(met));
    }

    /** The same after {@code cman_tool expected}, with the takeover so far and the reports of its fencing. */
    Agreement order(int met, int owners, TakeoverState takeover, List<Fencing> off) {
        return decide(met, owners, List.of(VoteChange.expected(1, nodes(met).getFirst().id(), 1)), takeover, off);
    }

    /** The model keeps news for ever, while cmand drops it with the entry. So only news of a reported entry is told. */
    private List<Fencing> news(int met) {
        var entries = VotingHistory.merge(participants(met).stream().map(ModelNode::history).toList()).all()
                .flatMap(VotingRecord::holders).toList();
        return nodes(met).stream().flatMap(node -> node.news().stream())
                .filter(entry -> entries.stream().anyMatch(entry::isSame)).map(entry -> off(entry, 0)).toList();
    }

    static Fencing off(Holder entry, long ageMillis) {
        return new Fencing(entry, "agent", entry.id(), 0, ageMillis);
    }

    private Agreement decide(int met, int owners, List<VoteChange> orders, TakeoverState takeover,
            List<Fencing> fencings) {
        epoch++;
        var members = nodes(met);
        var reports = members.stream().map(node -> {
            boolean master = witness.isIn(met) && node == members.getFirst();
            return report(node, members, node.isIn(owners), new VotingReport(node.history(), master,
                    master ? witness.history() : VotingHistory.BLANK, settings(), fencings, orders, takeover,
                    List.of(), node.hasInstalled() ? 1 : 0, 0, 0, SelfFencing.NONE));
        }).toList();
        return Decision.of(Admission.of(reports));
    }

    private VoteSettings settings() {
        return new VoteSettings(nodes.stream().map(node -> new ConfiguredNode(node.id(), node.name(), 1)).toList(),
                diskVotes(), 1, nodes.size() + diskVotes(), has("CLEAN_START"), false, has("WATCHDOG_ONLY"),
                has("WAIT_FOR_ALL"));
    }

    /** Every node claims to have met a quorate one, which is the worst case for {@code wait_for_all}. */
    private NodeReport report(ModelNode node, List<ModelNode> members, boolean stateful, VotingReport voting) {
        return new NodeReport(new Peer(node.name().name()), node.id(), node.name(), node.start().incarnation(), "model",
                1, voting.settings().expected(), false, voting.diskStores() ? diskVotes() : -1, true, stateful, false,
                epoch, 1, members.stream().map(ModelNode::start).toList(), 1, new TreeMap<>(), List.of(), 0,
                nodes.stream().map(ModelNode::goodbyes).toList(), NodeReport.RULES, has("WAIT_FOR_ALL"), voting);
    }
}
