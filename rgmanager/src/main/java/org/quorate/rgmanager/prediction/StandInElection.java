package org.quorate.rgmanager.prediction;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.postgres.CommitHolders;
import org.quorate.config.postgres.InstanceOrder;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/** The stand-in for the agents of a database: the scores that they write when its rules or its nodes change. */
record StandInElection(Database database, ServiceConfiguration configuration) {
    static final String LOWEST = "0";
    private static final String NEVER = "-INFINITY";
    private static final String UNFIT = "-1";

    static Stream<StandInElection> allIn(ServiceConfiguration configuration) {
        return Database.allIn(configuration).stream().map(database -> new StandInElection(database, configuration));
    }

    /** For the nodes among these that cluster.conf bars. */
    Stream<NodeAttribute> ofBarred(Collection<Integer> nodes) {
        return nodes.stream().filter(this::isBarred).map(node -> score(node, NEVER));
    }

    /** After an update. A primary keeps its score until it is demoted. */
    Stream<NodeAttribute> afterUpdate(ServiceConfiguration old, ManagerSnapshot state) {
        var replicas = state.managers().stream().filter(node -> node != database.primary(state)).toList();
        var freed = allIn(old).filter(former -> former.database.name().equals(database.name()))
                .flatMap(former -> replicas.stream().filter(node -> former.isBarred(node) && !isBarred(node)));
        return Stream.concat(ofBarred(replicas), freed.map(node -> score(node, LOWEST)));
    }

    /** The scores after these nodes are lost. All survivors become unfit, unless together they have every commit. */
    Stream<NodeAttribute> afterLossOf(List<Integer> lost, ManagerSnapshot state) {
        var left = state.managers().stream().filter(node -> !lost.contains(node) && hasInstance(node, state)).toList();
        var names = left.stream().map(configuration::nameOf).toList();
        return holders(state).filter(holders -> !holders.suffice(names::contains)).stream()
                .flatMap(_ -> left.stream().map(node -> score(node, UNFIT)));
    }

    /**
     * A prediction writes no record. So the stored one counts only while it names the primary, and then without the
     * instances that have stopped, and with those that have become candidates.
     */
    private Optional<CommitHolders> holders(ManagerSnapshot state) {
        var stored = value(0, InstanceOrder.recordAttribute(database.name()), state).flatMap(CommitHolders::inRecord);
        int primary = database.primary(state);
        if (primary == 0) {
            return stored;
        }
        var named = stored.filter(one -> one.primary().equals(configuration.nameOf(primary)))
                .map(CommitHolders::members);
        return Optional.of(new CommitHolders(configuration.nameOf(primary), configuration.nodes().keySet().stream()
                .filter(node -> node != primary && hasInstance(node, state)
                        && !database.barred().neverSynchronous().contains(configuration.nameOf(node))
                        && (named.map(members -> members.contains(configuration.nameOf(node))).orElse(true)
                                || isCandidate(node, state))).map(configuration::nameOf).toList()));
    }

    private boolean isCandidate(int node, ManagerSnapshot state) {
        return value(node, AttributeNames.score(database.name()), state).filter(score -> !score.startsWith("-"))
                .isPresent();
    }

    /** That of a failed node counts until the node is fenced. */
    private boolean hasInstance(int node, ManagerSnapshot state) {
        return Stream.of(state.managers(), state.victims(), state.silent()).anyMatch(some -> some.contains(node))
                && Database.recordOf(ReplicatedServices.instance(database.service(), node), state)
                        .filter(record -> record.holder() == node).isPresent();
    }

    private boolean isBarred(int node) {
        return database.barred().fromPromotion(configuration.nameOf(node));
    }

    private NodeAttribute score(int node, String value) {
        return NodeAttribute.of(node, AttributeNames.score(database.name()), false, Optional.of(value));
    }

    private static Optional<String> value(int node, String name, ManagerSnapshot state) {
        return state.attributes().stream().filter(one -> one.node() == node && one.name().equals(name))
                .map(NodeAttribute::value).findFirst();
    }
}
