package org.quorate.cman.core.decision;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.NodeName;
import org.quorate.votes.PredictionVotes;
import org.quorate.votes.Voters;

/** A supposed cluster, each of whose steps is a {@link Decision}. */
record SupposedCluster(SupposedReports reports, PredictionVotes votes, boolean takingOver) implements Voters {
    static SupposedCluster decided(SupposedReports reports) {
        var agreement = Decision.of(Admission.of(reports.all()));
        var quorum = agreement.tally().quorum();
        return new SupposedCluster(agreement.record().map(reports::keeping).orElse(reports),
                new PredictionVotes(agreement.quorate(), quorum.present(), quorum.needed()),
                agreement.progress().underWay());
    }

    @Override
    public List<String> members() {
        var table = reports.history().last().map(VotingRecord::votes);
        return reports.members().stream().map(NodeConfig::name)
                .sorted(Comparator.comparingInt(name -> -table.map(one -> one.of(new NodeName(name))).orElse(0)))
                .toList();
    }

    @Override
    public List<String> withoutWatchdog() {
        return members().stream().filter(name -> !reports.history().watchdogOf(new NodeName(name)).isPromised())
                .toList();
    }

    @Override
    public Voters updated(ClusterConfig next) {
        // ccsd refuses an update without quorum.
        return votes.quorate() ? then(reports.updated(next)).withoutVictims(victim ->
                next.node(victim.name().name()).isEmpty()) : this;
    }

    @Override
    public Optional<PredictionVotes> proposed(ClusterConfig next) {
        return reports.history().last().filter(_ -> votes.quorate()).map(last -> {
            var partition = new Partition(reports.reading(next).all());
            var quorum = Tallies.quorate(partition, NextVotes.wanted(last, partition)).quorum();
            return new PredictionVotes(quorum.present() >= quorum.needed(), quorum.present(), quorum.needed());
        });
    }

    @Override
    public Voters without(List<String> nodes, boolean disk) {
        return then(reports.without(nodes, disk));
    }

    /** A node whose votes a member with a watchdog needs takes them along in the end, as {@code leave remove} does. */
    @Override
    public Voters left(String node) {
        var plain = without(List.of(node), false).fenced();
        var leaving = reports.leavingWithVotes(node);
        boolean needed = votes.quorate() && !plain.votes().quorate()
                && leaving.stream().anyMatch(other -> !other.name().name().equals(node) && other.risksReset());
        return !needed ? plain : Decision.of(Admission.of(leaving)).record()
                .map(handedOver -> then(reports.keeping(handedOver).without(List.of(node), false)).fenced())
                .orElse(plain);
    }

    @Override
    public Voters fenced() {
        return withoutVictims(_ -> true);
    }

    private SupposedCluster withoutVictims(Predicate<Holder> gone) {
        return reports.history().last().map(last -> then(reports.keeping(new VotingRecord(last.number(), last.votes(),
                last.members(), last.victims().stream().filter(gone.negate()).toList(), last.watchdogs()))))
                .orElse(this);
    }

    /** Members may have enough votes and still wait, as for nodes that may be running. No failure ends that. */
    private SupposedCluster then(SupposedReports next) {
        if (next.members().isEmpty()) {
            return new SupposedCluster(next, new PredictionVotes(false, 0, votes.needed()), false);
        }
        var decided = decided(next);
        return votes.quorate() ? decided : new SupposedCluster(next,
                new PredictionVotes(false, decided.votes.present(), votes.needed()), false);
    }
}
